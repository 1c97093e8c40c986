/** A fault of one node. Shell commands run there, in `/etc/kubernetes`, with the functions of `lab/node/recipes.sh`. */
export interface NodeFault {
	readonly name: string;
	readonly title: string;
	/** The cause in the first sentence of the report: the part after "because". */
	readonly because: RegExp;
	/** The file at fault, and a pattern of `grep` for the line. Over ssh, the other nodes can show a more exact one. */
	readonly at?: readonly [file: string, line: string, lineOverSsh?: string];
	/** Runs while the kubelet and all pods are off, as before a boot. */
	readonly make: string;
	/** `make` runs on the running node instead. */
	readonly isLive?: true;
	/** Runs after the kubelet was started. */
	readonly later?: string;
	/** Succeeds once the fault shows. */
	readonly until: string;
	/** What a person does in the first manual step. `$FILE` and `$LINE` are the printed location. */
	readonly byHand?: string;
	/** Removes what is left after the repair, or after a failed one. */
	readonly cleanUp?: string;
	/** Undoes what is not in a configuration file, if the repair failed. */
	readonly undo?: string;
	readonly isOnAllNodes?: true;
	/** The address of cp3 during the fault, if it is another one. */
	readonly address?: string;
	/** The same for its name. */
	readonly nodeName?: string;
}

const apiServer = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const kubeletConfig = '/var/lib/kubelet/config.yaml';
const containerdConfig = '/etc/containerd/config.toml';
const deleteLine = 'sed -i "${LINE}d" "$FILE"';
const editLine = (from: string, to: string): string => `sed -i "\${LINE}s|${from}|${to}|" "$FILE"`;
const kubeletExits = "kubelet_logged 'command failed'";
const pause = 'registry.k8s.io/pause:3.10.2';

const host: readonly NodeFault[] = [
	{
		name: 'address',
		title: 'a node with a new address',
		because: /10\.77\.0\.13/,
		make: 'readdress 10.77.0.53',
		address: '10.77.0.53',
		until: "logged etcd 'cannot assign requested address'",
		byHand: 'readdress 10.77.0.13',
		undo: 'readdress 10.77.0.13',
	},
	// Reports of control planes whose disks were filled by backups or audit logs.
	{
		name: 'disk-full',
		title: 'a full disk of etcd',
		because: /(disk|file system).* full|no (free )?space/,
		make: `rm -f /var/lib/etcd/member/wal/*.tmp; own_disk /var/lib/etcd size=400m
			cat /dev/zero >/var/lib/etcd/backups.tar || true`,
		until: "logged etcd 'no space left' && sleep 3",
		byHand: 'rm /var/lib/etcd/backups.tar',
		cleanUp: 'shared_disk /var/lib/etcd',
	},
	// Reports of "no space left on device" while df shows free space.
	{
		name: 'inodes',
		title: 'a log partition without free inodes',
		because: /inodes/,
		make: `own_disk /var/log size=100m,nr_inodes=400; rm -rf /var/log/{pods,containers}/*
			touch /var/log/kubelet.log; mkdir /var/log/sessions
			touch /var/log/sessions/{1..400} 2>/dev/null || true`,
		until: "kubelet_logged 'no space left' && sleep 3",
		byHand: 'rm -r /var/log/sessions',
		cleanUp: 'shared_disk /var/log',
	},
	// Reports of virtual machines whose file system became read-only after a storage outage.
	{
		name: 'read-only',
		title: 'a read-only file system of etcd',
		because: /read-only/,
		make: 'own_disk /var/lib/etcd size=600m; mount -o remount,ro /var/lib/etcd',
		until: "logged etcd 'read-only file system'",
		byHand: 'mount -o remount,rw /var/lib/etcd',
		cleanUp: 'shared_disk /var/lib/etcd',
	},
	// Reports of a load balancer that was installed on a control plane node, with the port of the API server.
	{
		name: 'port-taken',
		title: 'another program on the port of the API server',
		because: /socat.*6443|6443.*socat/,
		make: 'setsid socat TCP-LISTEN:6443,fork,reuseaddr TCP:10.77.0.11:6443 >/dev/null 2>&1 &',
		until: "logged kube-apiserver 'address already in use'",
		byHand: 'pkill -x socat',
		undo: 'pkill -x socat || true',
	},
	// Reports of a control plane endpoint that was only in /etc/hosts, which cloud-init rewrote at the boot.
	{
		name: 'name-resolution',
		title: 'a name of the API server that does not resolve',
		because: /resolve.*kubernetes\.default|kubernetes\.default.*resolve/,
		make: `echo 'nameserver 127.0.0.1' >/etc/resolv.conf
			sed -i 's|server: .*|server: https://kubernetes.default:6443|' admin.conf kubelet.conf`,
		until: "kubelet_logged 'lookup kubernetes.default' && k get --raw /readyz",
		byHand: "echo '10.77.0.1 kubernetes.default' >>/etc/hosts",
		cleanUp: 'from_backup admin.conf kubelet.conf /etc/hosts /etc/resolv.conf; systemctl stop kubelet',
	},
	// Reports of a VPN or a firewall that cuts one node off after its boot.
	{
		name: 'no-route',
		title: 'missing routes to the other members',
		because: /cannot connect to its peers.*no route/,
		make: 'for n in 11 12; do ip route add unreachable 10.77.0.$n; done',
		until: "logged etcd 'prober detected.*no route'",
		byHand: 'for n in 11 12; do ip route del unreachable 10.77.0.$n; done',
		undo: 'for n in 11 12; do ip route del unreachable 10.77.0.$n || true; done',
	},
];

const runtime: readonly NodeFault[] = [
	{
		name: 'runtime',
		title: 'a stopped containerd',
		because: /containerd is not running/,
		make: 'systemctl stop containerd',
		until: kubeletExits,
	},
	// Reports after the installation of Docker's containerd package, whose configuration disables the CRI.
	{
		name: 'cri-disabled',
		title: 'a disabled CRI',
		because: /\bCRI\b|"cri"/,
		at: [containerdConfig, 'disabled_plugins'],
		make: `sed -i '1a disabled_plugins = ["io.containerd.grpc.v1.cri"]' $CONTAINERD; restart_containerd`,
		until: "kubelet_logged 'unknown service'",
		byHand: deleteLine,
	},
	// Reports after a registry was added to the configuration by hand.
	{
		name: 'runtime-config',
		title: 'invalid TOML in the configuration of containerd',
		because: /containerd.*(config|TOML)/,
		at: [containerdConfig, 'config_path'],
		make: `printf '  [plugins."io.containerd.grpc.v1.cri".registry]\\n    config_path = /etc/containerd/certs.d\\n' >>$CONTAINERD
			systemctl restart containerd`,
		until: kubeletExits,
		byHand: editLine('= \\(.*\\)', "= '\\1'"),
	},
	// Reports after a migration from Docker that left the old socket in the settings of the kubelet.
	{
		name: 'runtime-socket',
		title: 'the socket of another runtime',
		because: /cri-dockerd\.sock/,
		at: [kubeletConfig, 'containerRuntimeEndpoint'],
		make: "sed -i 's|containerd/containerd.sock|cri-dockerd.sock|' $KUBELET",
		until: kubeletExits,
		byHand: editLine('cri-dockerd.sock', 'containerd/containerd.sock'),
	},
	// Reports of a containerd that is active and does not respond until it is restarted.
	{
		name: 'runtime-hung',
		title: 'a containerd that hangs',
		because: /containerd.*(not respond|hangs|stopped|suspended)/,
		make: 'pkill -STOP -x containerd',
		until: 'sleep 10',
	},
	// Reports after the toolkit for graphics cards was removed.
	{
		name: 'runtime-program',
		title: 'a missing program of the runtime',
		because: /nvidia-container-runtime: no such file/,
		at: [containerdConfig, 'BinaryName'],
		make: `runc='[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc'
			printf '%s\\n' "$runc]" 'runtime_type = "io.containerd.runc.v2"' "$runc.options]" \\
				'BinaryName = "/usr/bin/nvidia-container-runtime"' >>$CONTAINERD; restart_containerd`,
		until: `[ "$(grep -c 'Error syncing pod.*nvidia.*/etcd-cp3' /var/log/kubelet.log)" -ge 3 ]`,
		byHand: 'from_backup $CONTAINERD; restart_containerd',
	},
];

const kubelet: readonly NodeFault[] = [
	{
		name: 'kubelet-config',
		title: 'an invalid value in the configuration of the kubelet',
		because: /maxPods/,
		at: [kubeletConfig, 'maxPods'],
		make: `echo 'maxPods: "two hundred"' >>$KUBELET`,
		until: kubeletExits,
		byHand: editLine(':.*', ': 200'),
	},
	// Reports after a reboot of a node whose kubelet was never enabled.
	{
		name: 'kubelet-off',
		title: 'a stopped kubelet',
		because: /kubelet is not running/,
		make: 'true',
		later: 'systemctl stop kubelet',
		until: '! pgrep -x kubelet',
	},
	// Reports after upgrades to 1.24 and 1.27, which removed flags of the kubelet.
	{
		name: 'kubelet-flag',
		title: 'a removed flag of the kubelet',
		because: /network-plugin/,
		at: ['/var/lib/kubelet/kubeadm-flags.env', 'network-plugin'],
		make: `echo 'KUBELET_KUBEADM_ARGS="--network-plugin=cni"' >/var/lib/kubelet/kubeadm-flags.env`,
		until: "kubelet_logged 'unknown flag'",
		byHand: editLine('--network-plugin=cni', ''),
	},
	// Reports after /var/lib/kubelet was cleaned to free space.
	{
		name: 'kubelet-config-missing',
		title: 'a missing configuration of the kubelet',
		because: /config\.yaml.*(missing|not exist)|(missing|no).*config\.yaml/,
		make: 'rm $KUBELET',
		until: kubeletExits,
		byHand: 'from_backup $KUBELET',
	},
	// Reports after a renewal by hand that moved all kubeconfigs away.
	{
		name: 'kubelet-kubeconfig-missing',
		title: 'a missing kubeconfig of the kubelet',
		because: /(?<!bootstrap-)kubelet\.conf/,
		make: 'rm kubelet.conf',
		until: kubeletExits,
		byHand: 'from_backup kubelet.conf',
	},
	// Reports of nodes that were off when the rotation was due. The kubelet blames bootstrap-kubelet.conf.
	{
		name: 'kubelet-certificate',
		title: 'an expired client certificate of the kubelet',
		because: /kubelet.*expired|expired.*kubelet/,
		make: 'pem=/var/lib/kubelet/pki/kubelet-client-current.pem; expire $pem $pem pki/ca',
		until: kubeletExits,
	},
	// Questions about static pods that do not appear, while the kubelet runs.
	{
		name: 'static-pod-path',
		title: 'a wrong staticPodPath',
		because: /staticPodPath|\/etc\/kubernetes\/manifest\b/,
		at: [kubeletConfig, 'staticPodPath'],
		make: "sed -i 's|/etc/kubernetes/manifests|/etc/kubernetes/manifest|' $KUBELET",
		until: "kubelet_logged 'Unable to read config path' && sleep 5",
		byHand: editLine('manifest', 'manifests'),
	},
	// Reports of logs that were moved to a disk that is not mounted after the boot.
	{
		name: 'log-link',
		title: 'a broken link to the logs of pods',
		because: /\/var\/log\/pods/,
		make: 'rm -r /var/log/pods; ln -s /mnt/data/pods /var/log/pods',
		until: `[ "$(grep -c 'Failed to initialize internal modules' /var/log/kubelet.log)" -ge 3 ]`,
		byHand: 'rm /var/log/pods',
		undo: '[ ! -L /var/log/pods ] || rm /var/log/pods',
	},
	// Reports of machines whose host name was changed by cloud-init.
	{
		name: 'node-name',
		title: 'another name of the node',
		because: /named master-3.*certificate is for cp3/,
		make: `echo 'KUBELET_KUBEADM_ARGS="--hostname-override=master-3"' >/var/lib/kubelet/kubeadm-flags.env`,
		nodeName: 'master-3',
		until: `kubelet_logged 'node="master-3"'`,
		byHand: 'from_backup /var/lib/kubelet/kubeadm-flags.env',
	},
	// Reports of a kubelet.conf that was left from an earlier cluster.
	{
		name: 'kubelet-authority',
		title: 'a wrong CA in the kubeconfig of the kubelet',
		because: /kubelet does not trust the CA/,
		make: 'sed -i "s|authority-data: .*|authority-data: $(base64 -w0 pki/front-proxy-ca.crt)|" kubelet.conf',
		until: "k get --raw /readyz && kubelet_logged 'unknown authority'",
		byHand: 'from_backup kubelet.conf',
	},
];

const pods: readonly NodeFault[] = [
	{
		name: 'copy',
		title: 'a backup copy in the manifest folder',
		because: /kube-apiserver\.yaml\.bak/,
		make: "sed -i.bak 's/^    - kube-apiserver$/&\\n    - --event-ttl=2h/' $API",
		until: 'works',
		byHand: 'mv $API.bak /root/',
		cleanUp: 'off; from_backup $API',
	},
	{
		name: 'etcd-client',
		title: 'a client certificate for etcd from another CA',
		because: /apiserver-etcd-client\.crt|client certificate.*(CA|signed)/,
		make: 'for e in crt key; do cp pki/apiserver-kubelet-client.$e pki/apiserver-etcd-client.$e; done',
		until: "logged etcd 'rejected connection' && sleep 5",
		byHand: 'from_backup pki/apiserver-etcd-client.{crt,key}',
	},
	// Questions after an edit of the manifest: no container appears, so there is no log.
	{
		name: 'invalid-yaml',
		title: 'a tab in a manifest',
		because: /YAML|[Tt]ab/,
		at: [apiServer, 'profiling'],
		make: "sed -i 's|^    - --allow-privileged=true|&\\n\\t- --profiling=false|' $API",
		until: "kubelet_logged 'Could not process manifest' && pgrep -x etcd",
		byHand: editLine('\\t', '    '),
	},
	// Reports of a manifest that was moved away to restart the pod, and not moved back.
	{
		name: 'manifest-moved',
		title: 'a manifest that was moved away',
		because: /etcd\.yaml|manifest.* etcd|etcd.* manifest/,
		make: 'mv manifests/etcd.yaml .',
		until: "logged kube-apiserver '2379.*connection refused'",
		byHand: 'mv etcd.yaml manifests/',
		undo: 'rm -f etcd.yaml',
	},
	// Reports after upgrades to 1.24, which removed the insecure port.
	{
		name: 'unknown-flag',
		title: 'a removed flag of the API server',
		because: /insecure-port/,
		at: [apiServer, 'insecure-port'],
		make: 'add_flag kube-apiserver --insecure-port=0',
		until: "logged kube-apiserver 'unknown flag'",
		byHand: deleteLine,
	},
	// Reports of upgrades on nodes without access to the registry.
	{
		name: 'image',
		title: 'a missing image',
		because: /kube-apiserver:v1\.36\.30/,
		at: [apiServer, 'image:'],
		make: "echo 'nameserver 127.0.0.1' >/etc/resolv.conf; sed -i 's|image: .*|&0|' $API",
		until: 'kubelet_logged ErrImagePull',
		byHand: editLine('0$', ''),
		cleanUp: 'from_backup /etc/resolv.conf',
	},
	// Reports of nodes without access to the registry, on which the garbage collection removed the pause image.
	{
		name: 'sandbox-image',
		title: 'a missing sandbox image',
		because: /pause:3\.10\.2|sandbox image/,
		make: `echo 'nameserver 127.0.0.1' >/etc/resolv.conf
			ctr -n k8s.io images tag --force ${pause} lab.invalid/kept:1; ctr -n k8s.io images rm ${pause}; restart_containerd`,
		until: "kubelet_logged 'failed to get sandbox image'",
		byHand: `ctr -n k8s.io images tag --force lab.invalid/kept:1 ${pause}`,
		cleanUp: `from_backup /etc/resolv.conf; ctr -n k8s.io images tag --force lab.invalid/kept:1 ${pause}`,
	},
	// Reports of an audit policy that exists on the node, while the API server says that it does not.
	{
		name: 'not-mounted',
		title: 'a file without a volume',
		because: /(audit-policy|audit\.yaml).*(mount|volume)|(mount|volume).*(audit-policy|audit\.yaml)/,
		at: [apiServer, 'audit-policy-file'],
		make: `echo '{"apiVersion":"audit.k8s.io/v1","kind":"Policy","rules":[{"level":"None"}]}' >audit.yaml
			add_flag kube-apiserver --audit-policy-file=/etc/kubernetes/audit.yaml`,
		until: "logged kube-apiserver 'no such file'",
		byHand: `sed -i -e 's|^    volumeMounts:|&\\n    - {name: audit, mountPath: /etc/kubernetes/audit.yaml}|' \\
			-e 's|^  volumes:|&\\n  - {name: audit, hostPath: {path: /etc/kubernetes/audit.yaml, type: File}}|' "$FILE"`,
		cleanUp: 'off; from_backup $API; rm audit.yaml',
	},
	// Reports after a certificate was replaced without its key.
	{
		name: 'key-mismatch',
		title: 'a key that does not match its certificate',
		because: /key.*(not match|not belong)/,
		make: 'openssl genrsa -out pki/apiserver.key 2048',
		until: "logged kube-apiserver 'does not match'",
		byHand: 'from_backup pki/apiserver.key',
	},
	// Reports of control plane nodes to which the shared keys were copied incompletely.
	{
		name: 'file-missing',
		title: 'a missing key for service accounts',
		because: /sa\.key/,
		make: 'rm pki/sa.key',
		until: "logged kube-apiserver 'no such file'",
		byHand: 'from_backup pki/sa.key',
	},
	// Questions about a pod that does not appear after its requests were edited.
	{
		name: 'cpu-request',
		title: 'a request of 250 processors',
		because: /does not admit.*cpu/,
		at: [apiServer, 'requests:', 'cpu: 250$'],
		make: "sed -i 's/cpu: 250m/cpu: 250/' $API",
		// By then, the kubelet has logged a thousand other lines.
		until: "kubelet_logged 'admission denied' && sleep 45",
		byHand: "sed -i 's/cpu: 250$/&m/' $API",
	},
	{
		name: 'command',
		title: 'a misspelled command',
		because: /kube-apiservre.*not found/,
		at: [apiServer, 'kube-apiservre'],
		make: "sed -i 's/^    - kube-apiserver$/    - kube-apiservre/' $API",
		until: "kubelet_logged 'CrashLoopBackOff.*container=kube-apiserver'",
		byHand: editLine('servre', 'server'),
	},
	// Reports after a node was hardened according to a benchmark.
	{
		name: 'bind-address',
		title: 'an API server that listens only on loopback',
		because: /listens on 127\.0\.0\.1:6443/,
		at: [apiServer, 'bind-address=127'],
		make: "sed -i '/--bind-address/d' $API; add_flag kube-apiserver --bind-address=127.0.0.1",
		until: 'curl -fk https://127.0.0.1:6443/readyz && sleep 10',
		byHand: deleteLine,
	},
];

const keepMember = 'rm -rf /root/member; cp -a /var/lib/etcd/member /root/';
const restoreMember = 'rm -rf /var/lib/etcd/member; mv /root/member /var/lib/etcd/';

const controlPlane: readonly NodeFault[] = [
	// Questions about an API server that exits every 20 seconds after an edit.
	{
		name: 'etcd-servers',
		title: 'a wrong port of etcd in the manifest of the API server',
		because: /etcd-servers|:2397/,
		at: [apiServer, 'etcd-servers'],
		make: "sed -i 's|127.0.0.1:2379|127.0.0.1:2397|' $API",
		until: "logged kube-apiserver '2397.*connection refused' && curl -f http://127.0.0.1:2381/readyz",
		byHand: editLine('2397', '2379'),
	},
	{
		name: 'etcd-scheme',
		title: 'an etcd that serves its clients without TLS',
		because: /--listen-client-urls has http:/,
		at: ['/etc/kubernetes/manifests/etcd.yaml', 'listen-client-urls'],
		make: "sed -i '/--listen-client-urls/s|https|http|g' manifests/etcd.yaml",
		until: "logged kube-apiserver 'handshake failed' && curl -f http://127.0.0.1:2381/readyz",
		byHand: 'sed -i "${LINE}s|http:|https:|g" "$FILE"',
	},
	{
		name: 'client-scheme',
		title: 'an API server that calls etcd without TLS',
		because: /--etcd-servers has http:/,
		at: [apiServer, 'etcd-servers'],
		make: "sed -i '/--etcd-servers/s|https|http|' $API",
		until: "logged kube-apiserver 'failed to connect' && curl -f http://127.0.0.1:2381/readyz",
		byHand: editLine('http:', 'https:'),
	},
	{
		name: 'etcd-listen',
		title: 'an etcd that no longer listens on loopback',
		because: /127\.0\.0\.1:2379, where nothing is listening/,
		at: ['/etc/kubernetes/manifests/etcd.yaml', 'listen-client-urls'],
		make: "sed -i '/--listen-client-urls/s|https://127.0.0.1:2379,||' manifests/etcd.yaml",
		until: "logged kube-apiserver '2379.*connection refused' && curl -f http://127.0.0.1:2381/readyz",
		byHand: editLine('urls=', 'urls=https://127.0.0.1:2379,'),
	},
	// Reports of a certificate that was issued again without the configuration of the cluster.
	{
		name: 'certificate-names',
		title: 'a certificate of the API server without the address of the node',
		because: /valid for 10\.96\.0\.1.*not for 10\.77\.0\.13/,
		make: `openssl req -new -key pki/apiserver.key -subj /CN=kube-apiserver -addext subjectAltName=IP:10.96.0.1 |
			openssl x509 -req -CA pki/ca.crt -CAkey pki/ca.key -copy_extensions copyall -days 300 -out pki/apiserver.crt`,
		until: "curl -fk https://127.0.0.1:6443/readyz && kubelet_logged 'certificate is valid for'",
		byHand: "from_backup pki/apiserver.crt; within 70 'k get --raw /readyz'",
	},
	{
		name: 'no-rbac',
		title: 'an API server without RBAC',
		because: /authorization-mode.*without RBAC/,
		at: [apiServer, 'authorization-mode'],
		make: "sed -i 's/authorization-mode=.*/authorization-mode=Node/' $API",
		until: 'logged kube-scheduler forbidden && sleep 40',
		byHand: editLine('$', ',RBAC'),
	},
	// Reports of an etcd that hangs at its start while a backup tool still runs.
	{
		name: 'database-locked',
		title: 'a database that another process has locked',
		because: /another process/,
		make: 'setsid flock /var/lib/etcd/member/snap/db sleep 600 >/dev/null 2>&1 & echo $! >/root/lock.pid',
		until: 'logged etcd flocked && sleep 28',
		byHand: 'kill -- -$(cat /root/lock.pid)',
		undo: 'kill -- -$(cat /root/lock.pid) || true',
	},
	// Reports after upgrades to 1.25, which removed this plugin.
	{
		name: 'admission-plugin',
		title: 'a removed admission plugin',
		because: /PodSecurityPolicy/,
		at: [apiServer, 'enable-admission-plugins'],
		make: "sed -i 's|plugins=NodeRestriction|&,PodSecurityPolicy|' $API",
		until: 'logged kube-apiserver PodSecurityPolicy',
		byHand: editLine(',PodSecurityPolicy', ''),
	},
	// Reports of a key for encryption at rest that has the wrong length.
	{
		name: 'encryption-key',
		title: 'an invalid key for encryption at rest',
		because: /encryption/i,
		make: `echo '{"apiVersion":"apiserver.config.k8s.io/v1","kind":"EncryptionConfiguration","resources":[{"resources":["secrets"],
			"providers":[{"identity":{}},{"aescbc":{"keys":[{"name":"one","secret":"c2hvcnQ="}]}}]}]}' | tr -d '\\t' >pki/encryption.yaml
			add_flag kube-apiserver --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml`,
		until: "logged kube-apiserver 'expected length'",
		byHand: 'sed -i "s|c2hvcnQ=|$(openssl rand -base64 32)|" pki/encryption.yaml',
		cleanUp: 'off; from_backup $API; rm pki/encryption.yaml',
	},
	{
		name: 'database',
		title: 'a damaged database',
		because: /(database|data).*(damaged|corrupt)/,
		make: `${keepMember}
			dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 seek=2 count=4000 conv=notrunc status=none`,
		until: "logged etcd 'panic|fatal'",
		undo: restoreMember,
	},
	// Reports of an etcd that does not start after a power failure.
	{
		name: 'wal',
		title: 'a damaged WAL',
		because: /(WAL|write-ahead log|data directory).*(damaged|corrupt)/,
		// Inside a record: etcd takes a damaged length for a torn write, and cuts the file there.
		make: `${keepMember}; wal=$(ls /var/lib/etcd/member/wal/*.wal | tail -1)
			at=0
			while size=$(($(od -An -tu4 -j$at -N4 $wal))); [ $size -gt 0 ] && [ $size -lt 200 ]; do
				at=$((at + 8 + (size + 7) / 8 * 8))
			done
			yes | head -c 64 | dd of=$wal bs=1 seek=$((at + 100)) conv=notrunc status=none`,
		until: "logged etcd 'panic|fatal'",
		undo: restoreMember,
	},
	{
		name: 'year',
		title: 'certificates that expired on all nodes',
		because: /certificates.*expired/,
		make: 'expire_all',
		until: "logged etcd 'expired|bad certificate' && sleep 5",
		isOnAllNodes: true,
	},
];

export const startFaults: readonly NodeFault[] = [...host, ...runtime, ...kubelet, ...pods, ...controlPlane];

/** Not a fault: the data is in another folder of the node, as after a restore by hand. The old folder stays. */
export const movedData = {
	make: `cp -a /var/lib/etcd /var/lib/etcd-restored
		sed -i 's|^      path: /var/lib/etcd$|&-restored|' manifests/etcd.yaml`,
	undo: `rm -r /var/lib/etcd/member; mv /var/lib/etcd-restored/member /var/lib/etcd/; rm -r /var/lib/etcd-restored
		from_backup manifests/etcd.yaml`,
};
