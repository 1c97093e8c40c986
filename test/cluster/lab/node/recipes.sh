# Functions for the recipes of ../../node-fault-recipes.ts. They run on a node, in /etc/kubernetes.
API=manifests/kube-apiserver.yaml KUBELET=/var/lib/kubelet/config.yaml CONTAINERD=/etc/containerd/config.toml

# Like a reboot, but faster. The kubelet stays off.
off() {
	systemctl stop kubelet
	for id in $(timeout 5 ctr -n k8s.io tasks ls -q); do ctr -n k8s.io tasks kill -s KILL "$id" 2>/dev/null & done
	wait
	sleep 1
	rm -f /var/log/pods/*/*/*.log /var/log/kubelet.log
}
within() { # SECONDS COMMANDS
	local end=$((SECONDS + $1))
	until eval "$2" >/dev/null 2>&1; do
		((SECONDS < end)) || { echo "Not true after $1 s: $2" >&2 && return 1; }
		sleep 1
	done
}
logged() { grep -qE "$2" /var/log/pods/kube-system_"$1"-*/*/*.log; } # POD PATTERN
kubelet_logged() { grep -qE "$1" /var/log/kubelet.log; }
k() { kubectl --kubeconfig admin.conf --server "https://$(own_address):6443" --request-timeout 3s "$@"; }
own_address() { echo "10.77.0.1${HOSTNAME#cp}"; }

# All components are ready, and the kubelet has renewed its lease since it started.
works() {
	local url renewed
	for url in http://127.0.0.1:{2381/readyz,10248/healthz} https://127.0.0.1:{6443/readyz,10257/healthz,10259/healthz}; do
		curl -fsk -m 2 -o /dev/null "$url" || return 1
	done
	timeout 3 ctr version >/dev/null || return 1
	renewed=$(k -n kube-node-lease get lease "$HOSTNAME" -o 'jsonpath={.spec.renewTime}') || return 1
	(($(date -d "$renewed" +%s) >= $(stat -c %Y /run/services/kubelet.pid)))
}

all_ready() { [ "$(k -n kube-system get pod -l tier=control-plane --no-headers | grep -c ' 1/1 ')" = 12 ]; }
leases_held() {
	local name renewed
	for name in kube-scheduler kube-controller-manager; do
		renewed=$(k -n kube-system get lease $name -o 'jsonpath={.spec.renewTime}') || return 1
		(($(date +%s) - $(date -d "$renewed" +%s) < 5)) || return 1
	done
}

save() {
	tar -C / -cf /root/before-fault.tar etc/{kubernetes,containerd,hosts,resolv.conf} var/lib/kubelet/{config.yaml,kubeadm-flags.env,pki}
}
from_backup() { for file; do tar -C / -xf /root/before-fault.tar "$(realpath -ms --relative-to=/ "$file")"; done; }
restore() {
	from_backup $CONTAINERD
	restart_containerd
	off
	rm -f manifests/*
	tar -C / -xf /root/before-fault.tar
}
restart_containerd() { systemctl restart containerd && within 20 'ctr version'; }

add_flag() { sed -i "s|^    - $1\$|&\n    - $2|" "manifests/$1.yaml"; } # POD FLAG
recreate_pod() { mv "manifests/$1.yaml" . && within 40 "! pgrep -x ${1:0:15}" && mv "$1.yaml" manifests/; }
readdress() { ip -4 addr flush dev eth0 && ip addr add "$1/24" dev eth0 && ip route add default via 10.77.0.1; }

# Moves a folder to a small file system of its own, and back.
own_disk() { # FOLDER OPTIONS
	mkdir -p /root/disk && mount -t tmpfs -o "$2" tmpfs /root/disk
	cp -a --sparse=always "$1/." /root/disk
	mount --move /root/disk "$1"
	touch /root/own-disk
}
shared_disk() { # FOLDER
	[ -e /root/own-disk ] || return 0
	off
	cp -a "$1" /root/content && umount -l "$1" && rm /root/own-disk
	[ "$1" != /var/lib/etcd ] || { rm -rf "$1/member" && mv /root/content/member "$1/"; }
	rm -r /root/content
}

expire() { # CERTIFICATE KEY CA
	openssl x509 -x509toreq -copy_extensions copyall -in "$1" -signkey "$2" |
		openssl x509 -req -CA "$3.crt" -CAkey "$3.key" -copy_extensions copyall -days -1 -out /root/expired 2>/dev/null
	[ "$1" != "$2" ] || openssl pkey -in "$2" >>/root/expired
	cat /root/expired >"$1"
}
expire_all() {
	local c
	for c in apiserver apiserver-kubelet-client; do expire pki/$c.{crt,key} pki/ca; done
	for c in apiserver-etcd-client etcd/{server,peer,healthcheck-client}; do expire pki/$c.{crt,key} pki/etcd/ca; done
	expire pki/front-proxy-client.{crt,key} pki/front-proxy-ca
	for c in {admin,controller-manager,scheduler}.conf; do expire_kubeconfig $c; done
}
expire_kubeconfig() {
	awk '/client-certificate-data/ {print $2}' "$1" | base64 -d >/root/client.crt
	awk '/client-key-data/ {print $2}' "$1" | base64 -d >/root/client.key
	expire /root/client.{crt,key} pki/ca
	sed -i "s|client-certificate-data: .*|client-certificate-data: $(base64 -w0 /root/client.crt)|" "$1"
}
