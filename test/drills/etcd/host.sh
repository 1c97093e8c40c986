#!/bin/sh
# The first process of a host of the etcd lab, in namespaces of its own.
# Arguments: the folder of the host, with bin/ and sshd_config, and its name.
set -e
folder=$1 name=$2
hostname "$name"
# Nothing on a host can change a setting of the kernel.
mount --bind -o ro /proc/sys /proc/sys
mount -t sysfs -o ro sysfs /sys
mount -t cgroup2 cgroup2 /sys/fs/cgroup

mkdir "$folder/dev" "$folder/empty"
mount -t tmpfs -o mode=755 tmpfs "$folder/dev"
for device in null zero random urandom tty fuse; do
	: >"$folder/dev/$device"
	mount --bind "/dev/$device" "$folder/dev/$device"
done
mkdir "$folder/dev/pts" "$folder/dev/shm"
mount -t devpts -o newinstance,ptmxmode=666 devpts "$folder/dev/pts"
ln -s pts/ptmx "$folder/dev/ptmx"
ln -s /proc/self/fd "$folder/dev/fd"
mount --bind /dev/shm "$folder/dev/shm"
mount --move "$folder/dev" /dev

overlay() { # MOUNT_POINT LOWER NAME
	mkdir "$folder/$3" "$folder/$3.work"
	mount -t overlay overlay -o "lowerdir=$2,upperdir=$folder/$3,workdir=$folder/$3.work" "$1"
}
overlay /etc /etc etc
overlay /var/lib "$folder/empty" lib
for each in /run /var/log /var/tmp; do mount -t tmpfs -o mode=755 tmpfs $each; done
mount --bind "$folder/bin" /usr/local/bin

rm -rf /etc/systemd/system /etc/kubernetes /etc/default/etcd /etc/etcd /etc/environment /etc/hosts /etc/resolv.conf /etc/machine-id
mkdir -p /etc/systemd/system /etc/etcd /var/lib/root /var/lib/etcd
: >/etc/fstab
echo "$name" >/etc/hostname
echo 'nameserver 127.0.0.1' >/etc/resolv.conf
echo "$name" | md5sum | cut -c 1-32 >/etc/machine-id
printf '%s\n' root:x:0:0::/var/lib/root:/bin/sh etcd:x:61010:61010::/var/lib/etcd:/bin/false sshd:x:61011:65534::/run/sshd:/bin/false >/etc/passwd
printf '%s\n' root:x:0: etcd:x:61010: >/etc/group
echo 'root:*:20000::::::' >/etc/shadow
mount -t tmpfs -o mode=700,uid=61010,gid=61010,size=1g,nr_inodes=2000 tmpfs /var/lib/etcd

exec sh "$(dirname "$0")/../systemd.sh" "$folder"
