#!/bin/sh
# The first process of a test host, in its own namespaces. Mounts overlays over /etc and /var/lib, and a new /run, then starts
# systemd and sshd. The host stops with this process. Arguments: folder, disk size or empty, sshd, Node, test double of the
# kubelet, cgroup.
set -e
folder=$1 size=$2 sshd=$3 node=$4 kubelet=$5 cgroup=$6
[ -z "$size" ] || mount -t tmpfs -o "size=$size" tmpfs "$folder/disk"
for place in etc var/lib; do
	upper="$folder/disk/$(echo "$place" | tr / -)"
	mkdir -p "$upper" "$upper.work"
	mount -t overlay overlay -o "lowerdir=/$place,upperdir=$upper,workdir=$upper.work" "/$place"
done
mount -t tmpfs -o mode=755 tmpfs /run
mkdir -p /run/sshd /run/systemd/system /run/units /run/user/0 "$cgroup"
path=$folder/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

if [ ! -e /etc/ssh/authorized_keys ] || ! cmp -s "$folder/../key.pub" /etc/ssh/authorized_keys; then
	rm -rf /etc/systemd/system /etc/kubernetes
	mkdir -p /etc/systemd/system /etc/kubernetes/manifests /var/lib/etcd /var/lib/kubelet
	chmod 700 /var/lib/etcd
	: >/etc/fstab
	install -m 644 "$folder/../key.pub" /etc/ssh/authorized_keys
	install -m 644 "$folder/../bashrc" /etc/bash.bashrc
	# sshd rejects locked accounts, even with a key.
	hash=$(cat "$folder/password-hash")
	sed -i -e "s|^root:[^:]*:|root:$hash:|" -e '/^ops:/d' -e '/^guest:/d' /etc/shadow
	sed -i -e '/^ops:/d' -e '/^guest:/d' /etc/passwd
	printf '%s:x:%s:65534::/:/bin/bash\n' ops 61001 guest 61002 >>/etc/passwd
	printf '%s:%s:20000::::::\n' ops "$hash" guest "$hash" >>/etc/shadow
	cat >/etc/sudoers <<-END
		Defaults !fqdn, !syslog, secure_path="$path", env_keep+="http_proxy https_proxy"
		root ALL=(ALL) ALL
		ops ALL=(ALL) NOPASSWD: ALL
	END
	echo 'staticPodPath: /etc/kubernetes/manifests' >/var/lib/kubelet/config.yaml
	cat >/etc/systemd/system/kubelet.service <<-END
		[Unit]
		StartLimitIntervalSec=0
		[Service]
		ExecStart=$node $kubelet $folder --config=/var/lib/kubelet/config.yaml
		KillMode=process
	END
fi

# The manager of a user can run without being the init process. It reads the folders of the system, and systemctl finds it there.
echo '[Unit]' >/run/units/basic.target
printf '[Unit]\nWants=basic.target kubelet.service etcd.service\n' >/run/units/default.target
ln -s /run/user/0/systemd/private /run/systemd/private
env -i PATH="$path" XDG_RUNTIME_DIR=/run/user/0 HOME=/run/user/0 SYSTEMD_UNIT_PATH=/etc/systemd/system:/run/systemd/system:/run/units \
	SYSTEMD_GENERATOR_PATH=/run/none SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/run/none sh -ec '
	echo $$ >"$1/cgroup.procs"
	exec unshare --cgroup sh -ec "mount -t tmpfs tmpfs /sys/fs/cgroup; mount -t cgroup2 cgroup2 /sys/fs/cgroup
		exec /lib/systemd/systemd --user --log-target=null --default-standard-output=inherit"' sh "$cgroup" >>"$folder/etcd.log" 2>&1 &
manager=$!
until [ -S /run/systemd/private ]; do
	kill -0 $manager || { cat "$folder/etcd.log" >>"$folder/sshd.log"; exit 1; }
	sleep 0.05
done
"$sshd" -D -e -f "$folder/sshd_config" 2>>"$folder/sshd.log" &
wait
