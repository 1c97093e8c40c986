import { mayBePatch } from './patch-names.ts';

const keywords = [
	// Programs and API groups of their configurations.
	'etcd|kube[-_](?:apiserver|controller[-_]manager|scheduler|proxy)|cloud-controller-manager|KUBELET_|bin/(?:kubelet|k3s|rke2)|extraArgs',
	'(?:kubeadm|audit)\\.k\\w*\\.io\\/|config\\.k8s\\.io\\/|(?:kind|cluster)\\.x-k8s\\.io\\/',
	`kind["']?: *["']?(?:Init|Cluster|Join|Reset|Upgrade|Kubelet|KubeProxy|KubeScheduler)Configuration|EncryptionConfig`,
	'kind: (?:PodDisruptionBudget|(?:Validating|Mutating)WebhookConfiguration)',
	// Keys of files without a kind.
	'listen-(?:client|peer)-urls|initial-cluster|quota-backend-bytes|\\bmachine:',
	'(?:cluster|service)-cidr|server: *["\']?https:|tls-san|node-(?:label|taint)|\\bcni:|serviceSubnets|admin\\.conf|write-kubeconfig|kubelet-arg|cluster-(?:init|reset)|datastore-endpoint|backedup_?manifest|private_?key',
	'disable-(?:cloud-|helm-|network-policy)|servicelb|flannel-(?:backend|iface)|rke2-ingress|kube_kubeadm_|kube_feature_gates',
	'"(?:lost|member_name|ssh_config)" *:',
	// Pods with user namespaces or devices.
	'hostUsers|resourceClaims|podFailurePolicy|(?:nvidia|amd|intel|google)\\.com\\/',
	'quorum-ignore',
];

const pattern = new RegExp(keywords.join('|'), 'i');

/** Fast test whether a YAML file is worth parsing: folders contain many others. */
export function isRelevant(text: string, path = ''): boolean {
	return (
		pattern.test(text) ||
		isContainerd(text, path) ||
		isRancherConfig(path) ||
		mayBePatch(path) ||
		isStaticPodPath(path) ||
		isHostsFile(path)
	);
}

export function isHostsFile(path: string): boolean {
	return /(?:^|[/\\])hosts\.json$/.test(path);
}

/** Whether a file has objects that a finding of a running cluster can be about. */
export function describesApplication(text: string): boolean {
	return /\bkind"?: {0,9}["']?(?:Deployment|(?:Stateful|Daemon)Set|(?:Cron)?Job|Pod|Service|PersistentVolumeClaim|ResourceQuota)\b/.test(
		text,
	);
}

/** Whether the path ends like the manifest folder of a node, also below a mount. */
export function isInNodeFolder(path: string): boolean {
	return /(?:^|\/)(?:etc\/kubernetes\/manifests|etc\/kubelet\.d|agent\/pod-manifests)\/[^/.][^/]*$/.test(path);
}

/** Whether a Pod in this file is a static pod. Any other folder `manifests` can have ordinary pods. */
export function isStaticPodPath(path: string): boolean {
	const withSlashes = path.replaceAll('\\', '/');
	return isInNodeFolder(withSlashes) || /(?:^|\/)static[-_]?pods?\/[^/.][^/]*$/i.test(withSlashes);
}

/** The configuration of K3s or RKE2 in its usual place. Its keys can all be common words. */
export function isRancherConfig(path: string): boolean {
	return /(?:^|[/\\])(?:k3s|rke2)[/\\]config\.yaml\.d[/\\][^/\\]+\.ya?ml$|rancher[/\\](?:k3s|rke2)[/\\]config\.yaml$/.test(
		path,
	);
}

/** Whether a line starts with the API group of a supported file, which tells what even invalid YAML was meant to be. */
export function hasKnownApi(text: string): boolean {
	return /^apiVersion:\s*["']?(?:[\w.-]*(?:kubeadm|audit|config)\.k8s|[\w.-]*(?:kind|cluster)\.x-k8s)\.io\//m.test(
		text,
	);
}

export function isUnit(text: string): boolean {
	return /^\[Service\][ \t]*$/m.test(text);
}

/** Whether the file contains environment variables of etcd or a Kubernetes component. */
export function isEnvironment(text: string): boolean {
	return /^(?:export[ \t]+)?(?:ETCD_[A-Z0-9_]+|KUBE(?:LET)?_[A-Z_]*(?:ARGS|OPTS))=/m.test(text);
}

/** Whether the file is an Ansible inventory with the groups of Kubespray, such as `hosts.ini`. */
export function isIniInventory(text: string): boolean {
	return areKubesprayGroups([...text.matchAll(/^\[([\w-]+)(?::\w+)?\]/gm)].map(([, name = '']) => name));
}

/**
 * Other installers also have `etcd`, `kube-master` and `kube-node`, or `kube_master` and `kube_node`. Kubespray needed
 * `k8s-cluster` as long as it had the names with dashes, and never had `kube_master`.
 */
export function areKubesprayGroups(names: readonly string[]): boolean {
	const isOwn = names.some(name => /^(?:kube[-_]control[-_]plane|k8s[-_]cluster)$/.test(name));
	const hasRole = names.some(name => /^kube[-_](?:control[-_]plane|master|node)$/.test(name));
	return (
		names.includes('etcd') && hasRole && (isOwn || (names.includes('kube_node') && !names.includes('kube_master')))
	);
}

/** The top-level keys and tables of containerd's configuration. */
const containerdStart =
	/^(?:(?:version|root|state|temp|plugin_dir|(?:disabled|required)_plugins|oom_score|imports|subreaper)[ \t]*=|\[[ \t]*(?:plugins|proxy_plugins|stream_processors|grpc|ttrpc|debug|metrics|cgroup|timeouts)[ \t]*[.\]])/;
const containerdSigns = [
	/^[ \t]*\[(?:plugins\.)?(?:["']?io\.containerd\.|proxy_plugins[.\]])|^[ \t]*\[plugins\.["']?cri["']?[.\]]/m,
	/^[ \t]*(?:disabled|required)_plugins[ \t]*=[^\]=]{0,2000}(?:\bcri\b|io\.containerd\.)/m,
	/^[ \t]*imports[ \t]*=[^\]=]{0,2000}containerd/m,
	/^[ \t]*(?:root|state)[ \t]*=[ \t]*["'][^"'\n]{0,200}containerd[/\\]*["']/m,
	/^[ \t]*\[grpc\]\s+address[ \t]*=[^\n]{0,200}containerd\.sock/m,
];

const hostsStart = /^(?:(?:server|capabilities|ca|skip_verify)[ \t]*=|\[host[.\]])/;
const hostsSign = /^[ \t]*(?:\[host\.["']https?:|capabilities[ \t]*=[^\n]{0,80}["'](?:pull|resolve|push)["'])/m;

/** In a `.toml` file, a Markdown fence is a mistake to report. In others, it marks a quotation. */
function firstLineOf(text: string, path: string): string {
	const content = path.endsWith('.toml') ? text.replace(/^\s*(?:```|~~~)\w*/, '') : text;
	return /^[ \t\uFEFF]*([^\s#].{0,80})/m.exec(content)?.[1] ?? '';
}

/** Whether the file is the `hosts.toml` of a registry. */
export function isRegistryHosts(text: string, path = ''): boolean {
	const isStart = hostsStart.test(firstLineOf(text, path));
	return (
		/certs\.d[/\\][^/\\]+[/\\]hosts\.toml$/.test(path) ||
		(isStart &&
			(hostsSign.test(text) || (/(?:^|[/\\])hosts\.toml$/.test(path) && /^server[ \t]*=[ \t]*["']http/m.test(text))))
	);
}

/**
 * Whether the file is a TOML file of containerd. Scripts and YAML that only contain some start differently. In its usual
 * place, a file needs no further sign, so that a new one gets completion.
 */
export function isContainerd(text: string, path = ''): boolean {
	const first = firstLineOf(text, path);
	const isInPlace = /containerd[/\\](?:config|conf\.d[/\\][^/\\]+)\.toml$/.test(path);
	if (isRegistryHosts(text, path) || (isInPlace && (containerdStart.test(first) || !text.includes('=')))) {
		return true;
	}
	return containerdStart.test(first) && !text.startsWith('#!') && containerdSigns.some(sign => sign.test(text));
}
