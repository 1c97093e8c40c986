import { areKubesprayGroups } from '../../analysis/relevance.ts';
import { argumentPlaces } from '../../schema/argument-places.ts';
import { areHosts } from '../../schema/host-entry.ts';
import { isEtcd } from '../etcd-settings.ts';
import type { YamlValue } from '../yaml/yaml-value.ts';

/** Group name of a document by its API group; the kind follows after a slash. */
export const groups: readonly (readonly [group: RegExp, name: string])[] = [
	// Also in capitals or without a version, which kubeadm rejects.
	[/^kubeadm\.k8s\.io(?:\/|$)/i, 'kubeadm'],
	[/^kubelet\.config\.k8s\.io\//, 'kubelet'],
	[/^kubeproxy\.config\.k8s\.io\//, 'kubeproxy'],
	[/^(?:apiserver\.config|audit|pod-security\.admission\.config)\.k8s\.io\//, 'apiserver'],
	[/^kubescheduler\.config\.k8s\.io\//, 'kubescheduler'],
	[/^kind\.x-k8s\.io\//, 'kind'],
	[/^(?:[\w-]+\.)?cluster\.x-k8s\.io\//, 'cluster-api'],
];

/** Documents without kind and apiVersion, recognized by unique keys. */
const shapes: readonly {
	readonly name: string;
	readonly fits: (root: YamlValue, keys: readonly string[]) => boolean;
}[] = [
	{
		name: 'etcd-config',
		// In a table about the flags of etcd, each of them has fields.
		fits: (root, keys) =>
			!keys.includes('services') && isEtcd(keys) && root.entries().some(([, value]) => value.entries().length === 0),
	},
	{
		name: 'compose',
		fits: root =>
			(root.get('services')?.entries() ?? []).some(([, service]) =>
				['image', 'command', 'entrypoint'].some(key =>
					/(?:^|[/}]|:-)etcd\b|^\$\{?\w{0,40}ETCD/.test(service.get(key)?.text() ?? ''),
				),
			),
	},
	{
		// Values of the etcd chart of Bitnami.
		name: 'helm-values',
		fits: root => (root.get('extraEnvVars')?.items() ?? []).some(item => /^ETCD_/.test(item.get('name')?.text() ?? '')),
	},
	{
		name: 'talos',
		fits: (root, keys) =>
			(keys.includes('machine') || keys.includes('cluster')) &&
			(root.get('version')?.text() === 'v1alpha1' ||
				(keys.includes('machine') && keys.includes('cluster')) ||
				(keys.length === 1 && hasTalosArguments(root))),
	},
	{
		name: 'k3s',
		fits: (root, keys) =>
			(keys.some(key => distinctiveKeys.test(key)) || isJoining(root, keys) || disablesAddon(root)) &&
			// A line such as `token=x` is a mistake in a K3s file.
			keys.every(key => /^[a-z][a-z0-9-]*\+?(?:=.*)?$/.test(key)),
	},
	{
		name: 'kubespray',
		fits: (_root, keys) => new Set(keys.filter(key => kubespray.test(key))).size >= 2 || keys.some(isKubesprayArgument),
	},
	{ name: 'recovery-hosts', fits: root => areHosts(root.items().map(item => item.entries().map(([key]) => key))) },
	{ name: 'kubespray-inventory', fits: isInventory },
];

/** A patch for a machine configuration contains only the changed fields. */
function hasTalosArguments(root: YamlValue): boolean {
	return (argumentPlaces['talos'] ?? []).some(({ fields }) =>
		fields.some(field => root.at(...field.split('.')) !== undefined),
	);
}

/** Names that only K3s and RKE2 use. */
export const distinctiveKeys =
	/^(?:cluster-init|cluster-reset(?:-restore-path)?|datastore-endpoint|write-kubeconfig(?:-mode)?|flannel-backend|flannel-iface|disable-(?:etcd|apiserver|cloud-controller|helm-controller|network-policy)|etcd-(?:arg|snapshot-[a-z-]+|expose-metrics|disable-snapshots|s3(?:-[a-z-]+)?|image|extra-(?:mount|env))|kube(?:let|-apiserver|-scheduler|-controller-manager)-arg|(?:cluster|service)-cidr|secrets-encryption|agent-token|tls-san|node-(?:label|taint|external-ip)|system-default-registry)\+?$/;

/** Components that only K3s and RKE2 install. */
function disablesAddon(root: YamlValue): boolean {
	const disabled = root.get('disable');
	return [disabled, ...(disabled?.items() ?? [])].some(each => /\b(?:servicelb|rke2-\w+)\b/.test(each?.text() ?? ''));
}

export function isKubesprayArgument(key: string): boolean {
	return /^kube_(?:kubeadm_\w+_extra_args|\w*feature_gates|apiserver_(?:en|dis)able_admission_plugins)$|^kubelet_(?:node_)?custom_flags$/.test(
		key,
	);
}

/** A joining node needs only an address and a token, and the first server of RKE2 only a token. */
function isJoining(root: YamlValue, keys: readonly string[]): boolean {
	const isFirst = keys.includes('cni') || keys.includes('profile');
	return keys.includes('token') && (isFirst || /^https:\/\//.test(root.get('server')?.text() ?? ''));
}

export const kubespray =
	/^etcd_(?:deployment_type|heartbeat_interval|election_timeout|quota_backend_bytes|compaction_retention|snapshot_count|metrics(?:_port)?|secure_client|peer_client_auth|kubeadm_enabled|data_dir|version|memory_limit|max_request_bytes|listen_metrics_urls|experimental_\w+|extra_vars|events_cluster_enabled|config_dir|cert_dir|backup_\w+|retries|ionice|blkio_weight|script_dir|log_package_levels|log_level|unsupported_arch)$/;

/** An Ansible inventory with current or former group names of Kubespray. */
function isInventory(root: YamlValue): boolean {
	const groups = root.at('all', 'children')?.entries() ?? root.entries();
	const children = groups.flatMap(([, group]) => group.get('children')?.entries() ?? []);
	return groups.some(([name]) => name === 'etcd') && areKubesprayGroups([...groups, ...children].map(([name]) => name));
}

/** Detects the kind of a document by its content; `other/…` if it has no rules. Pods with components follow later. */
export function recognize(root: YamlValue, apiVersion: string, kind: string): string {
	// Since Talos 1.14, each component has its own document.
	if (apiVersion === 'v1alpha1' && Object.hasOwn(argumentPlaces, `talos/${kind}`)) {
		return `talos/${kind}`;
	}
	const group = groups.find(([pattern]) => pattern.test(apiVersion));
	if (group) {
		return `${group[1]}/${kind}`;
	}
	// Other programs that pass flags to the components, such as `kamaji/TenantControlPlane`.
	const hosted = `${apiVersion.split('.')[0]}/${kind}`;
	if (Object.hasOwn(argumentPlaces, hosted)) {
		return hosted;
	}
	if (kind === 'EncryptionConfig' && apiVersion === 'v1') {
		return 'apiserver/EncryptionConfiguration';
	}
	return apiVersion === '' && kind === '' ? byKeys(root) : hasPod(root, kind) ? 'pod' : `other/${kind}`;
}

function byKeys(root: YamlValue): string {
	const keys = root.entries().map(([key]) => key);
	return shapes.find(({ fits }) => fits(root, keys))?.name ?? 'other/';
}

/** Pods with rules: those with user namespaces, devices, or kubeadm's kubeconfig. */
function hasPod(root: YamlValue, kind: string): boolean {
	const spec = podSpecOf(root, kind);
	const volumes = spec?.get('volumes')?.items() ?? [];
	if (volumes.some(volume => /\/(?:super-)?admin\.conf$/.test(volume.at('hostPath', 'path')?.text() ?? ''))) {
		return true;
	}
	const limits = (spec?.get('containers')?.items() ?? []).flatMap(
		container => container.at('resources', 'limits')?.entries() ?? [],
	);
	return (
		spec?.get('hostUsers') !== undefined ||
		spec?.get('resourceClaims') !== undefined ||
		limits.some(([name]) => name.includes('/'))
	);
}

function podSpecOf(root: YamlValue, kind: string): YamlValue | undefined {
	switch (kind) {
		case 'Pod':
			return root.get('spec');
		case 'CronJob':
			return root.at('spec', 'jobTemplate', 'spec', 'template', 'spec');
		default:
			return root.at('spec', 'template', 'spec');
	}
}
