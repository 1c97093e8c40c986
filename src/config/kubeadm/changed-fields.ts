import { goDuration } from '../../base/formats/go-duration.ts';
import { isMasked } from '../../base/masks.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import { readConfiguration } from './configuration.ts';
import { sections } from './static-pods.ts';

/** The values of a ClusterConfiguration by their paths, such as `apiServer.extraArgs.event-ttl`. */
type Fields = Readonly<Record<string, string>>;

/** Why a setting is fixed. `lasting`: it leaves data that the old value cannot read. `tokens`: it can only get further values. */
export type FixedTopic =
	'identity' | 'data' | 'endpoint' | 'etcd' | 'subnets' | 'certificates' | 'drain' | 'lasting' | 'tokens';

/** Flags, and fields of the kubelet. */
const fixedSettings: Readonly<Record<string, readonly (readonly [RegExp, FixedTopic])[]>> = {
	etcd: [
		[/^(?:name|initial-cluster(?:-state|-token)?|initial-advertise-peer-urls|advertise-client-urls)$/, 'identity'],
		[/^(?:data|wal)-dir$/, 'data'],
		[/^force-new-cluster$/, 'lasting'],
	],
	'kube-apiserver': [
		[/^advertise-address$/, 'identity'],
		[/^secure-port$/, 'endpoint'],
		[/^etcd-servers(?:-overrides)?$/, 'etcd'],
		[/^service-cluster-ip-range$/, 'subnets'],
		[/^(?:etcd-prefix|encryption-provider-config|service-account-signing-key-file|client-ca-file)$/, 'lasting'],
		[/^(?:service-account-(?:issuer|key-file)|api-audiences)$/, 'tokens'],
	],
	'kube-controller-manager': [
		[/^(?:cluster-cidr|service-cluster-ip-range|node-cidr-mask-size.*)$/, 'subnets'],
		[/^(?:service-account-private-key-file|cluster-signing-(?:cert|key)-file|root-ca-file)$/, 'lasting'],
	],
	kubelet: [
		[/^clusterDomain$/, 'subnets'],
		[/^(?:providerID|containerRuntimeEndpoint)$/, 'identity'],
		[/^authentication\.x509\.clientCAFile$/, 'certificates'],
		[/^(?:cgroup(?:Driver|Root|sPerQOS)|(?:cpu|memory)ManagerPolicy|staticPodPath)$/, 'drain'],
	],
};

/** Why a rollout refuses to change a flag, named without dashes, or a field of the kubelet. Undefined if it does not. */
export function findFixedTopic(component: string, name: string): FixedTopic | undefined {
	return fixedSettings[component]?.find(([names]) => names.test(name))?.[1];
}

export function isFixedSetting(component: string, name: string): boolean {
	return findFixedTopic(component, name) !== undefined;
}

/** Whether a rollout refuses to change a field of a ClusterConfiguration. */
export function isFixedField(path: string): boolean {
	const extra = parseExtraPath(path);
	if (!extra) {
		return path !== 'apiServer.certSANs';
	}
	const topic = findFixedTopic(extra.component, extra.rest);
	return extra.list === 'Args' && topic !== undefined && topic !== 'tokens';
}

interface ExtraPath {
	readonly component: string;
	readonly list: string;
	/** The name of the item, and its field if it has several. */
	readonly rest: string;
}

/** For a field in `extraArgs`, `extraEnvs` or `extraVolumes`. `list` is the end of that name. */
export function parseExtraPath(path: string): ExtraPath | undefined {
	const [, section, list = '', rest = ''] = /^(.+?)\.extra(Args|Envs|Volumes)\.(.+)$/.exec(path) ?? [];
	const [component] = Object.entries(sections).find(([, each]) => each === section) ?? [];
	return component === undefined ? undefined : { component, list, rest };
}

/** What kubeadm fills in. A file without a version keeps that of the cluster. */
export function listDefaultFields(versionOfCluster: string): Fields {
	const usual = readConfiguration([], {});
	return {
		kubernetesVersion: versionOfCluster,
		clusterName: usual.clusterName.text,
		imageRepository: usual.imageRepository.text,
		certificatesDir: usual.certificatesDir.text,
		'networking.serviceSubnet': usual.serviceSubnet.text,
		'networking.dnsDomain': usual.dnsDomain.text,
		'etcd.local.dataDir': usual.dataDir.text,
		encryptionAlgorithm: 'RSA-2048',
		certificateValidityPeriod: '8760h',
		caCertificateValidityPeriod: '87600h',
		'apiServer.timeoutForControlPlane': '4m',
		'dns.disabled': 'false',
		'proxy.disabled': 'false',
	};
}

/** The fixed fields that differ between a file and the ConfigMap. */
export function listFixedChanges(inFile: Fields, inCluster: Fields): string[] {
	const defaults = listDefaultFields(inCluster['kubernetesVersion'] ?? '');
	return Object.keys({ ...inFile, ...inCluster }).filter(path => {
		const [wanted = '', present = ''] = [inFile, inCluster].map(fields => fields[path] ?? defaults[path]);
		const isKnown = !isPlaceholder(wanted) && !isVersionLabel(wanted) && !isMasked(wanted) && !isMasked(present);
		return isFixedField(path) && isKnown && !isEqualField(path, wanted, present);
	});
}

/** kubeadm looks up the release of a label such as `stable-1`. */
export function isVersionLabel(value: string): boolean {
	return /^(?:stable|latest|ci\/|release\/)/.test(value);
}

/** Compares values after kubeadm's normalization: `v` prefix, full durations, port of the API server. */
export function isEqualField(path: string, inFile: string, running: string | undefined): boolean {
	if (running === undefined) {
		// kubeadm leaves out such a switch if it is off.
		return inFile === 'false' && /\.extraVolumes\..+\.readOnly$|^(?:dns|proxy)\.disabled$/.test(path);
	}
	const duration = goDuration(inFile);
	return (
		inFile === running ||
		(path === 'kubernetesVersion' && `v${inFile}` === running) ||
		(path === 'controlPlaneEndpoint' && running.startsWith(`${inFile}:`)) ||
		(duration !== undefined && duration === goDuration(running))
	);
}
