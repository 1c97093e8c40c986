#!/bin/bash
# A kubeadm cluster of three control planes on one machine, without Docker, systemd or virtual machines. Each node has its own
# namespaces, cgroups and file system in memory. The network of the machine and ~/.kube do not change. As root:
#
#   cluster.sh up               start a new cluster (about a minute); `npm run test:lab` prepares what it needs
#   cluster.sh down             stop it and delete its data
#   cluster.sh on cp1 COMMAND   run a command on a node
#   cluster.sh halt cp1         power off a node; its disk stays
#   cluster.sh boot cp1         power it on
#   cluster.sh net COMMAND      run a command in the network of the cluster, for example: quorum diagnose --kubeconfig …/admin.conf
#   cluster.sh laptop COMMAND   run a command on a machine that reaches only the load balancer of the API servers
#
# Real: kubeadm, kubelet, the control plane, containerd, runc, sshd. Stand-ins: systemctl, the load balancer, kernel parameters.
set -e
here=$(cd "$(dirname "$0")" && pwd)
cache=${QUORUM_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorum}
export ROOT=${QUORUM_NODE_ROOT:-$(ls -dt "$cache"/cluster/*/root | head -1)} DIR=/run/quorum-cluster
ip_of() { echo "10.77.0.1${1#cp}"; } # cp1: 10.77.0.11
on() {
	nsenter -t "$(cat "$DIR/$1/pid")" -m -u -i -n -p -C -r -w \
		env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root "${@:2}"
}
net() { ip netns exec quorum-hub "$@"; }
laptop() { ip netns exec quorum-laptop "$@"; }
cgroups() { # The folder of this process in each hierarchy, where a container shows it
	while IFS=: read -r _ name path; do
		name=/sys/fs/cgroup/${name#name=}
		[ "$name" = /sys/fs/cgroup/ ] || if [ -d "$name$path" ]; then echo "$name$path"; else echo "$name"; fi
	done </proc/self/cgroup
}

boot() {
	local node=$DIR/$1 group
	mkdir -p "$node"/{upper,work,merged,kubelet,etcd}
	[ -d "$node/containerd" ] || cp -a "$ROOT/var/lib/containerd" "$node/"
	(
		for group in $(cgroups); do
			mkdir -p "$group/quorum-$1"
			[[ $group != */cpuset* ]] || for f in cpus mems; do cat "$group/cpuset.$f" >"$group/quorum-$1/cpuset.$f"; done
			# A machine has cores of its own. With the default share, each diagnosis that a test starts can stall etcd.
			[ ! -f "$group/quorum-$1/cpu.shares" ] || echo 51200 >"$group/quorum-$1/cpu.shares"
			[ ! -f "$group/quorum-$1/cpu.weight" ] || echo 5000 >"$group/quorum-$1/cpu.weight"
			echo $BASHPID >"$group/quorum-$1/cgroup.procs"
		done
		exec setsid nsenter --net="/run/netns/quorum-$1" \
			unshare --mount --pid --uts --ipc --cgroup --fork --kill-child "$here/node.sh" "$1"
	) >"$node/console.log" 2>&1 </dev/null &
	until pgrep -P $! -f 'node.sh|init.sh' >"$node/pid"; do sleep 0.1; done
	until on "$1" ctr version >/dev/null 2>&1; do
		kill -0 $! 2>/dev/null || { cat "$node/console.log"; exit 1; }
		sleep 0.2
	done
}

# A machine loses its cgroups with the power. Each one that a dead container left would delay every start of the kubelet by 6 s.
halt() {
	local group tries=0
	[ ! -s "$DIR/$1/pid" ] || kill -9 "$(cat "$DIR/$1/pid")" 2>/dev/null || true
	rm -f "$DIR/$1/pid"
	for group in $(cgroups); do
		while [ -d "$group/quorum-$1" ] && ! find "$group/quorum-$1" -depth -type d -exec rmdir {} + 2>/dev/null; do
			((++tries < 300)) || { echo "Processes still run in $group/quorum-$1" >&2; return 1; }
			sleep 0.1
		done
	done
}

up() {
	mkdir "$DIR"
	mount -t tmpfs -o size=8g,mode=755 tmpfs "$DIR" # etcd needs a fast disk
	ip netns add quorum-hub
	ip -n quorum-hub link add br0 type bridge
	ip -n quorum-hub addr add 10.77.0.1/24 dev br0
	ip -n quorum-hub link set lo up
	ip -n quorum-hub link set br0 up
	ip netns add quorum-laptop
	ip link add laptop netns quorum-hub type veth peer name eth0 netns quorum-laptop
	ip -n quorum-hub link set laptop master br0 up
	ip -n quorum-laptop addr add 10.77.0.100 peer 10.77.0.1 dev eth0
	ip -n quorum-laptop link set eth0 up
	ssh-keygen -q -t ed25519 -N '' -C quorum -f "$DIR/ssh-key"
	local n
	for n in cp1 cp2 cp3; do
		ip netns add quorum-$n
		ip link add $n netns quorum-hub type veth peer name eth0 netns quorum-$n
		ip -n quorum-hub link set $n master br0 up
		ip -n quorum-$n addr add "$(ip_of $n)/24" dev eth0
		ip -n quorum-$n link set lo up
		ip -n quorum-$n link set eth0 up
		ip -n quorum-$n route add default via 10.77.0.1
		boot $n &
	done
	net setsid "${NODE:-node}" "$here/balancer.ts" 10.77.0.1 10.77.0.11 10.77.0.12 10.77.0.13 >"$DIR/balancer.log" 2>&1 </dev/null &
	for n in cp1 cp2 cp3; do until on $n ctr version >/dev/null 2>&1; do sleep 0.2; done; done
	for n in cp1 cp2 cp3; do
		local log=$DIR/$n/kubeadm.log checks=SystemVerification,NumCPU,Mem,Swap,FileContent--proc-sys-net-ipv4-ip_forward
		if [ $n = cp1 ]; then
			on cp1 tee /root/kubeadm.yaml <"$here/kubeadm.yaml" >/dev/null
			[ -z "${QUOTA_BYTES:-}" ] ||
				on cp1 sed -i "s/^  local:$/&\\n    extraArgs: [{ name: quota-backend-bytes, value: '$QUOTA_BYTES' }]/" /root/kubeadm.yaml
			set -- init --config /root/kubeadm.yaml --upload-certs
		else
			set -- $(on cp1 kubeadm token create --print-join-command --certificate-key "$(printf '%064d' 1)" 2>/dev/null)
			set -- "${@:2}" --apiserver-advertise-address "$(ip_of $n)" --node-name $n
		fi
		on $n kubeadm "$@" --ignore-preflight-errors=$checks >"$log" 2>&1 || { tail -20 "$log"; exit 1; }
		echo "$(date +%T) $n is a control plane"
	done
	# A kubelet registers its static pods up to a minute after the node has joined.
	until [ "$(on cp1 kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system get pods \
		--selector component=etcd --no-headers 2>/dev/null | grep -c Running)" = 3 ]; do sleep 0.5; done
	files
}

# What an administrator has: admin.conf, client certificates of etcd, a copy of the configuration of the nodes, and hosts.json for
# `quorum recover`
files() {
	local n f hosts=() known=
	umask 077
	rm -rf "$DIR/nodes"
	mkdir -p "$DIR"/{pki,nodes}
	on cp1 cat /etc/kubernetes/admin.conf >"$DIR/admin.conf"
	for f in ca.crt healthcheck-client.crt healthcheck-client.key; do
		on cp1 cat /etc/kubernetes/pki/etcd/$f >"$DIR/pki/${f#healthcheck-}"
	done
	for n in cp1 cp2 cp3; do
		mkdir -p "$DIR/nodes/$n/etc"
		cp -r "$DIR/$n/upper/etc/kubernetes" "$DIR/nodes/$n/etc/"
		[ -s "$DIR/$n/pid" ] || continue
		known+="$(ip_of $n) $(on $n cat /etc/ssh/ssh_host_ed25519_key.pub)"$'\n'
		hosts+=("{\"name\":\"$n\",\"host\":\"$(ip_of $n)\",\"username\":\"root\",\"private_key\":\"$DIR/ssh-key\",\"backedup_manifest\":\"/root/etcd.yaml\",\"ssh_config\":\"$DIR/ssh-config\"}")
	done
	echo -n "$known" >"$DIR/known-hosts"
	printf 'Host 10.77.0.*\n  UserKnownHostsFile %s\n  IdentitiesOnly yes\n' "$DIR/known-hosts" >"$DIR/ssh-config"
	(IFS=, && echo "[${hosts[*]}]" >"$DIR/hosts.json")
}

down() {
	[ -d "$DIR" ] || return 0
	local n
	for n in cp1 cp2 cp3; do halt $n || true; done
	# Also the load balancer: a process that stays keeps the file systems of all nodes in memory.
	kill $(ip netns pids quorum-hub) 2>/dev/null || true
	for n in hub laptop cp1 cp2 cp3; do ip netns del quorum-$n 2>/dev/null || true; done
	umount -l "$DIR" && rmdir "$DIR"
}

"$@"
