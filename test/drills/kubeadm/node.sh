#!/bin/sh
# The first process of a node of the kubeadm lab, in namespaces of its own. Its disk is in memory and ends with it. Arguments:
# the folder of the host, with bin/ and sshd_config, its name, the root file system, and paths of this machine that it needs.
set -e
folder=$1 name=$2 lower=$3
shift 3
hostname "$name"
disk=$folder/disk
mkdir "$disk"
mount -t tmpfs -o mode=755,size=3g tmpfs "$disk"
mkdir "$disk/upper" "$disk/work" "$disk/root" "$disk/kubelet" "$disk/containerd"
mount -t overlay overlay -o "lowerdir=$lower,upperdir=$disk/upper,workdir=$disk/work" "$disk/root"
bind() { # FROM TO OPTIONS
	if [ -d "$1" ]; then mkdir -p "$2"; else install -D /dev/null "$2"; fi
	mount --bind -o "${3:-rw}" "$1" "$2"
}

# Overlays do not work on an overlay. The layers of the images are shared with all nodes, and the rest is copied.
cd "$lower/var/lib/containerd"
tar -c --exclude='snapshots/*' --exclude='blobs/*' . | tar -x -C "$disk/containerd"
for each in containerd kubelet; do bind "$disk/$each" "$disk/root/var/lib/$each"; done
for each in */blobs */snapshots/*; do bind "$each" "$disk/root/var/lib/containerd/$each" ro; done

cd "$disk/root"
mkdir -p var/lib/etcd lib/modules etc/kubernetes/manifests
mount -t tmpfs -o mode=700,size=400m,nr_inodes=2000 tmpfs var/lib/etcd
mount -t tmpfs -o mode=755 tmpfs run
cp -a "$folder/bin/." usr/local/bin

# Only the settings of the node's own network can change. The kubelet writes those of the machine to these files instead.
mount -t proc proc proc
bind proc/sys proc/sys
mount --bind proc/sys/net proc/sys/net
mount -o remount,bind,ro proc/sys
for each in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 kernel/keys/root_maxkeys=1000000 \
	kernel/keys/root_maxbytes=25000000; do
	echo "${each#*=}" >"$disk/$(basename "${each%=*}")"
	mount --bind "$disk/$(basename "${each%=*}")" "proc/sys/${each%=*}"
done
mount -t sysfs -o ro sysfs sys
mount -t tmpfs -o mode=755 tmpfs sys/fs/cgroup
for each in $(awk -F: '$2 {print $2}' /proc/self/cgroup); do
	mkdir "sys/fs/cgroup/${each#name=}"
	mount -t cgroup -o "$([ "$each" = "${each#name=}" ] || echo none,)$each" cgroup "sys/fs/cgroup/${each#name=}"
done
mkdir sys/fs/cgroup/unified
mount -t cgroup2 cgroup2 sys/fs/cgroup/unified

mount -t tmpfs -o mode=755 tmpfs dev
for each in null zero full random urandom tty kmsg; do cp -a "/dev/$each" dev; done
mkdir dev/pts dev/shm
mount -t tmpfs tmpfs dev/shm
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
ln -s pts/ptmx dev/ptmx
ln -s /proc/self/fd dev/fd
for each in "$(dirname "$folder")" "$@"; do bind "$each" ".$each"; done

rm -rf etc/systemd/system/* etc/resolv.conf
echo "$name" >etc/hostname
echo "$name" | md5sum | cut -c 1-32 >etc/machine-id
cp "$(dirname "$0")/../systemd.sh" run
mkdir .old
pivot_root . .old
exec chroot . sh -ec 'umount -l /.old; rmdir /.old; mount --make-rshared /; exec sh /run/systemd.sh "$0"' "$folder"
