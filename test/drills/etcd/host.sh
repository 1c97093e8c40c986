#!/bin/sh
# The first process of a host of the etcd lab, in namespaces of its own. It ends as systemd with PID 1, which sees only the
# units below and those that the lab writes. Arguments: the folder of the host, with bin/ and sshd_config, and its name.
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
mkdir -p /etc/systemd/system /etc/etcd /run/units /run/sshd /var/lib/root /var/lib/etcd
: >/etc/fstab
echo "$name" >/etc/hostname
echo 'nameserver 127.0.0.1' >/etc/resolv.conf
echo "$name" | md5sum | cut -c 1-32 >/etc/machine-id
printf '%s\n' root:x:0:0::/var/lib/root:/bin/sh etcd:x:61010:61010::/var/lib/etcd:/bin/false sshd:x:61011:65534::/run/sshd:/bin/false >/etc/passwd
printf '%s\n' root:x:0: etcd:x:61010: >/etc/group
echo 'root:*:20000::::::' >/etc/shadow
mount -t tmpfs -o mode=700,uid=61010,gid=61010,size=1g,nr_inodes=2000 tmpfs /var/lib/etcd

printf '[Journal]\nStorage=volatile\nReadKMsg=no\nAudit=\n' >/etc/systemd/journald.conf
cd /run/units
for each in sysinit basic multi-user; do echo '[Unit]' >$each.target; done
printf '[Unit]\nWants=systemd-journald.service ssh.service\n' >default.target
printf '[Unit]\nDefaultDependencies=no\n[Socket]\nListenStream=/run/systemd/journal/stdout\nListenDatagram=/run/systemd/journal/socket\nPassCredentials=yes\nSocketMode=0666\n' >systemd-journald.socket
printf '[Unit]\nDefaultDependencies=no\nRequires=systemd-journald.socket\n[Service]\nType=notify\nExecStart=/lib/systemd/systemd-journald\nStandardOutput=null\n' >systemd-journald.service
# A real host has cores of its own. Here, the diagnoses of all hosts would take those of etcd.
printf '[Service]\nNice=15\nExecStart=/usr/sbin/sshd -D -f %s/sshd_config\n' "$folder" >ssh.service
cd /
exec env -i container=other SYSTEMD_UNIT_PATH=/etc/systemd/system:/run/systemd/system:/run/units SYSTEMD_GENERATOR_PATH=/run/none \
	SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/run/none /lib/systemd/systemd --system --unit=default.target --log-target=journal
