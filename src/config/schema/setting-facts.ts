import type { YamlPath } from '../../model/finding.ts';
import { fieldNames } from './describe.ts';
import { shapeOfDocument } from './document-shape.ts';
import { etcdFlag, featureGates } from './etcd/etcd-flags.ts';
import { kubernetesFlag, newestMinor } from './flags/kubernetes-flags.ts';
import { keyAlgorithms } from './kubernetes-versions.ts';
import { hasGate, kubernetesGateNames } from './flags/kubernetes-gates.ts';
import { allowedValues } from './flags/kubernetes-values.ts';
import { phasesOf, preflightErrors } from './kubeadm-phases.ts';
import { capabilities } from './runtime/containerd-fields.ts';
import { cacheTypes, pluginApiVersions } from './runtime/credential-provider-fields.ts';

export type Unit = 'bytes' | 'megabytes' | 'milliseconds' | 'nanoseconds' | 'seconds' | 'years';

/** Facts about the value of a field or flag, except its type. */
export interface SettingFacts {
	readonly default?: string;
	/** Allowed values; for lists, the allowed items. */
	readonly values?: readonly string[];
	readonly unit?: Unit;
	/** The value is the path of a file or folder. */
	readonly holds?: 'certificate' | 'key' | 'file' | 'folder';
}

const bools = ['true', 'false'];
const tlsVersions = ['TLS1.2', 'TLS1.3'];
const file: SettingFacts = { holds: 'file' };
const folder: SettingFacts = { holds: 'folder' };
const certificate: SettingFacts = { holds: 'certificate' };
const key: SettingFacts = { holds: 'key' };

/** By flag; types and defaults are in the table of flags. */
const etcdFacts: Readonly<Record<string, SettingFacts>> = {
	'auth-token': { values: ['simple'] },
	'auth-token-ttl': { unit: 'seconds' },
	'auto-compaction-mode': { values: ['periodic', 'revision'] },
	'backend-bbolt-freelist-type': { values: ['map', 'array'] },
	'bootstrap-defrag-threshold-megabytes': { unit: 'megabytes' },
	'cert-file': certificate,
	'client-cert-file': certificate,
	'client-crl-file': file,
	'client-key-file': key,
	'config-file': file,
	'data-dir': folder,
	'discovery-cacert': certificate,
	'discovery-cert': certificate,
	'discovery-fallback': { values: ['exit', 'proxy'] },
	'discovery-key': key,
	'election-timeout': { unit: 'milliseconds' },
	'experimental-bootstrap-defrag-threshold-megabytes': { unit: 'megabytes' },
	'heartbeat-interval': { unit: 'milliseconds' },
	'initial-cluster-state': { values: ['new', 'existing'] },
	'key-file': key,
	'log-format': { values: ['json', 'console'] },
	'log-level': { values: ['debug', 'info', 'warn', 'error', 'panic', 'fatal'] },
	'log-outputs': { values: ['default', 'stderr', 'stdout', 'systemd/journal'] },
	logger: { values: ['zap'] },
	'max-request-bytes': { unit: 'bytes' },
	metrics: { values: ['basic', 'extensive'] },
	'peer-cert-file': certificate,
	'peer-client-cert-file': certificate,
	'peer-client-key-file': key,
	'peer-crl-file': file,
	'peer-key-file': key,
	'peer-trusted-ca-file': certificate,
	'proxy-dial-timeout': { unit: 'milliseconds' },
	'proxy-failure-wait': { unit: 'milliseconds' },
	'proxy-read-timeout': { unit: 'milliseconds' },
	'proxy-refresh-interval': { unit: 'milliseconds' },
	'proxy-write-timeout': { unit: 'milliseconds' },
	'quota-backend-bytes': { unit: 'bytes' },
	'self-signed-cert-validity': { unit: 'years' },
	'tls-max-version': { values: tlsVersions },
	'tls-min-version': { values: tlsVersions },
	'trusted-ca-file': certificate,
	'wal-dir': folder,
};

/** Where `etcd --help` of an older version differs from the table of flags. */
const formerEtcdDefaults: ReadonlyMap<string, string> = new Map([
	['3.4:discovery-fallback', 'proxy'],
	['3.4:logger', 'capnslog'],
	['3.4:pre-vote', 'false'],
	['3.4:snapshot-count', '100000'],
	['3.5:discovery-fallback', 'proxy'],
	['3.5:snapshot-count', '100000'],
]);

/** Facts that are not in the tables of flags, with the name of the component as prefix. */
const componentFacts: Readonly<Record<string, SettingFacts>> = {
	'kube-apiserver:client-ca-file': certificate,
	'kube-apiserver:etcd-cafile': certificate,
	'kube-apiserver:etcd-certfile': certificate,
	'kube-apiserver:etcd-keyfile': key,
	'kube-apiserver:kubelet-client-certificate': certificate,
	'kube-apiserver:kubelet-client-key': key,
	'kube-apiserver:proxy-client-cert-file': certificate,
	'kube-apiserver:proxy-client-key-file': key,
	'kube-apiserver:requestheader-client-ca-file': certificate,
	'kube-apiserver:service-account-signing-key-file': key,
	'kube-apiserver:tls-cert-file': certificate,
	'kube-apiserver:tls-private-key-file': key,
	'kube-controller-manager:cluster-signing-cert-file': certificate,
	'kube-controller-manager:cluster-signing-key-file': key,
	'kube-apiserver:lease-reuse-duration-seconds': { unit: 'seconds' },
	'kube-apiserver:min-request-timeout': { unit: 'seconds' },
};

const pullPolicies = ['Always', 'IfNotPresent', 'Never'];
const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const pathTypes = ['File', 'FileOrCreate', 'Directory', 'DirectoryOrCreate', 'Socket', 'CharDevice', 'BlockDevice'];

/** By the end of the path, like descriptions. */
const fieldFacts: Readonly<Record<string, Readonly<Record<string, SettingFacts>>>> = {
	kubeadm: {
		bindPort: { default: '6443' },
		'bootstrapTokens.ttl': { default: '24h0m0s' },
		'bootstrapTokens.usages': { values: ['signing', 'authentication'] },
		'bootstrapTokens.groups': { default: 'system:bootstrappers:kubeadm:default-node-token' },
		'taints.effect': { values: taintEffects },
		imagePullPolicy: { values: pullPolicies, default: 'IfNotPresent' },
		imagePullSerial: { default: 'true' },
		ignorePreflightErrors: { values: preflightErrors },
		'timeouts.controlPlaneComponentHealthCheck': { default: '4m0s' },
		'timeouts.kubeletHealthCheck': { default: '4m0s' },
		'timeouts.kubernetesAPICall': { default: '1m0s' },
		'timeouts.etcdAPICall': { default: '2m0s' },
		'timeouts.tlsBootstrap': { default: '5m0s' },
		'timeouts.discovery': { default: '5m0s' },
		'timeouts.upgradeManifests': { default: '5m0s' },
		'apiServer.timeoutForControlPlane': { default: '4m0s' },
		'discovery.timeout': { default: '5m0s' },
		'external.caFile': certificate,
		'external.certFile': certificate,
		'external.keyFile': key,
		'local.dataDir': { default: '/var/lib/etcd', holds: 'folder' },
		'networking.serviceSubnet': { default: '10.96.0.0/12' },
		'networking.dnsDomain': { default: 'cluster.local' },
		kubernetesVersion: { default: 'stable-1' },
		'apply.kubernetesVersion': {},
		'diff.kubernetesVersion': {},
		'plan.kubernetesVersion': {},
		'extraVolumes.pathType': { values: pathTypes },
		'extraVolumes.hostPath': file,
		'dns.type': { values: ['CoreDNS', 'kube-dns'] },
		certificatesDir: { default: '/etc/kubernetes/pki', holds: 'folder' },
		imageRepository: { default: 'registry.k8s.io' },
		'dns.imageRepository': {},
		'local.imageRepository': {},
		clusterName: { default: 'kubernetes' },
		encryptionAlgorithm: { values: keyAlgorithms, default: 'RSA-2048' },
		certificateValidityPeriod: { default: '8760h0m0s' },
		caCertificateValidityPeriod: { default: '87600h0m0s' },
		caCertPath: { default: '/etc/kubernetes/pki/ca.crt', holds: 'certificate' },
		'file.kubeConfigPath': file,
		'patches.directory': folder,
		unmountFlags: { values: ['MNT_FORCE', 'MNT_DETACH', 'MNT_EXPIRE', 'UMOUNT_NOFOLLOW'] },
		certificateRenewal: { default: 'true' },
		etcdUpgrade: { default: 'true' },
		'diff.contextLines': { default: '3' },
	},
	kubelet: {
		'anonymous.enabled': { default: 'false' },
		'webhook.enabled': { default: 'true' },
		'webhook.cacheTTL': { default: '2m0s' },
		'x509.clientCAFile': certificate,
		'authorization.mode': { values: ['Webhook', 'AlwaysAllow'], default: 'Webhook' },
		'webhook.cacheAuthorizedTTL': { default: '5m0s' },
		'webhook.cacheUnauthorizedTTL': { default: '30s' },
		cgroupDriver: { values: ['systemd', 'cgroupfs'] },
		configMapAndSecretChangeDetectionStrategy: { values: ['Watch', 'Cache', 'Get'], default: 'Watch' },
		containerLogMaxFiles: { default: '5' },
		containerLogMaxSize: { default: '10Mi' },
		cpuManagerPolicy: { values: ['none', 'static'], default: 'none' },
		enforceNodeAllocatable: { values: ['pods', 'system-reserved', 'kube-reserved', 'none'], default: 'pods' },
		evictionPressureTransitionPeriod: { default: '5m0s' },
		failSwapOn: { default: 'true' },
		fileCheckFrequency: { default: '20s' },
		hairpinMode: { values: ['promiscuous-bridge', 'hairpin-veth', 'none'], default: 'promiscuous-bridge' },
		healthzBindAddress: { default: '127.0.0.1' },
		healthzPort: { default: '10248' },
		imageGCHighThresholdPercent: { default: '85' },
		imageGCLowThresholdPercent: { default: '80' },
		imageMinimumGCAge: { default: '2m0s' },
		maxPods: { default: '110' },
		memoryManagerPolicy: { values: ['None', 'Static'], default: 'None' },
		clientCertificateKeyAlgorithm: { values: keyAlgorithms, default: 'ECDSA-P256' },
		serverCertificateKeyAlgorithm: { values: keyAlgorithms, default: 'ECDSA-P256' },
		'memorySwap.swapBehavior': { values: ['NoSwap', 'LimitedSwap'] },
		nodeLeaseDurationSeconds: { default: '40', unit: 'seconds' },
		nodeStatusReportFrequency: { default: '5m0s' },
		nodeStatusUpdateFrequency: { default: '10s' },
		oomScoreAdj: { default: '-999' },
		podPidsLimit: { default: '-1' },
		port: { default: '10250' },
		readOnlyPort: { default: '0' },
		'registerWithTaints.effect': { values: taintEffects },
		resolvConf: { default: '/etc/resolv.conf', holds: 'file' },
		runtimeRequestTimeout: { default: '2m0s' },
		serializeImagePulls: { default: 'true' },
		staticPodPath: folder,
		streamingConnectionIdleTimeout: { default: '4h0m0s' },
		syncFrequency: { default: '1m0s' },
		tlsCertFile: certificate,
		tlsMinVersion: { values: ['VersionTLS12', 'VersionTLS13'] },
		tlsPrivateKeyFile: key,
		topologyManagerPolicy: {
			values: ['none', 'best-effort', 'restricted', 'single-numa-node'],
			default: 'none',
		},
		topologyManagerScope: { values: ['container', 'pod'], default: 'container' },
	},
	'kubelet/CredentialProviderConfig': {
		'providers.apiVersion': { values: pluginApiVersions },
		cacheType: { values: cacheTypes },
	},
	containerd: {
		version: { values: ['2', '3'] },
		root: { default: '/var/lib/containerd' },
		state: { default: '/run/containerd' },
		'grpc.address': { default: '/run/containerd/containerd.sock' },
		default_runtime_name: { default: 'runc' },
		runtime_type: { default: 'io.containerd.runc.v2' },
		SystemdCgroup: { default: 'false' },
		snapshotter: { default: 'overlayfs' },
		max_concurrent_downloads: { default: '3' },
		max_container_log_line_size: { default: '16384', unit: 'bytes' },
		bin_dir: { default: '/opt/cni/bin' },
		conf_dir: { default: '/etc/cni/net.d' },
		capabilities: { values: capabilities },
	},
	apiserver: { 'kms.apiVersion': { values: ['v2', 'v1'] }, 'kms.timeout': { default: '3s' } },
	'cluster-api': {
		format: { values: ['cloud-config', 'ignition'], default: 'cloud-config' },
		'files.encoding': { values: ['base64', 'gzip', 'gzip+base64'] },
		'rollingUpdate.maxSurge': { values: ['1', '0'], default: '1' },
		'strategy.type': { values: ['RollingUpdate'], default: 'RollingUpdate' },
		'rolloutStrategy.type': { values: ['RollingUpdate'], default: 'RollingUpdate' },
		nodeDrainTimeoutSeconds: { unit: 'seconds' },
		nodeVolumeDetachTimeoutSeconds: { unit: 'seconds' },
		nodeDeletionTimeoutSeconds: { unit: 'seconds', default: '10' },
		retryPeriodSeconds: { unit: 'seconds' },
		minHealthyPeriodSeconds: { unit: 'seconds', default: '3600' },
	},
	k3s: {
		'etcd-snapshot-retention': { default: '5' },
		'etcd-snapshot-schedule-cron': { default: '0 */12 * * *' },
		'cluster-cidr': { default: '10.42.0.0/16' },
		'service-cidr': { default: '10.43.0.0/16' },
	},
	'etcd-unit': {
		Type: { values: ['notify', 'simple', 'exec', 'forking'], default: 'simple' },
		Restart: { values: ['always', 'on-failure', 'on-abnormal', 'no'], default: 'no' },
		EnvironmentFile: file,
		IOSchedulingClass: { values: ['realtime', 'best-effort', 'idle'] },
	},
	'recovery-hosts': { private_key: key },
	kind: { 'nodes.role': { values: ['control-plane', 'worker'], default: 'control-plane' } },
	kubespray: { etcd_deployment_type: { values: ['host', 'kubeadm', 'docker'], default: 'host' } },
	talos: { 'machine.type': { values: ['controlplane', 'worker'] } },
	kubeproxy: {
		bindAddress: { default: '0.0.0.0' },
		'clientConnection.kubeconfig': file,
		'conntrack.maxPerCore': { default: '32768' },
		'conntrack.min': { default: '131072' },
		detectLocalMode: { values: ['ClusterCIDR', 'NodeCIDR', 'BridgeInterface', 'InterfaceNamePrefix'] },
		healthzBindAddress: { default: '0.0.0.0:10256' },
		metricsBindAddress: { default: '127.0.0.1:10249' },
		mode: { values: ['iptables', 'ipvs', 'nftables'], default: 'iptables' },
		oomScoreAdj: { default: '-999' },
	},
};

/** Facts about a field, by its kind such as `kubeadm/ClusterConfiguration`. */
export function factsOfField(kind: string, apiVersion: string, path: YamlPath): SettingFacts {
	const [group = '', name = ''] = kind.split('/');
	const names = fieldNames(shapeOfDocument({ kind, apiVersion }), path);
	const last = names?.at(-1);
	if (last === 'skipPhases') {
		return { values: phasesOf(name, names?.at(-2)) };
	}
	const table = fieldFacts[kind] ?? fieldFacts[group];
	return (table && names && lookUpFacts(table, names)) ?? {};
}

function lookUpFacts(table: Readonly<Record<string, SettingFacts>>, names: readonly string[]) {
	const ends = names.map((_name, start) => names.slice(start).join('.'));
	const found = ends.find(end => Object.hasOwn(table, end));
	return found === undefined ? undefined : table[found];
}

/** Facts about a flag; `minor` is the version of the component, such as `3.6`. */
export function factsOfFlag(component: string, flag: string, minor?: string): SettingFacts {
	if (component !== 'etcd') {
		return factsOfKubernetesFlag(component, flag, minor === undefined ? undefined : Number(minor.split('.')[1]));
	}
	const known = etcdFlag(flag);
	const own = Object.hasOwn(etcdFacts, flag) ? etcdFacts[flag] : {};
	const values = known?.type === 'bool' ? { values: bools } : flag === 'feature-gates' ? gatesOf(minor) : {};
	const usual = formerEtcdDefaults.get(`${minor}:${flag}`) ?? known?.default;
	return { ...(usual !== undefined && { default: usual }), ...values, ...own };
}

function factsOfKubernetesFlag(component: string, flag: string, minor: number | undefined): SettingFacts {
	const known = kubernetesFlag(component, flag);
	const name = `${component}:${flag}`;
	const gates = kubernetesGateNames.filter(gate => hasGate(gate, minor ?? newestMinor));
	const values =
		known?.type === 'bool'
			? bools
			: flag === 'feature-gates'
				? gates.flatMap(gate => [`${gate}=true`, `${gate}=false`])
				: allowedValues(component, flag, minor);
	const ofVersion = known?.defaultBy?.findLast(([since]) => since <= (minor ?? newestMinor))?.[1];
	const usual = ofVersion ?? known?.default ?? (known?.type === 'bool' ? 'false' : undefined);
	return {
		...(known?.path && { holds: known.path === 'dir' ? 'folder' : 'file' }),
		...(usual !== undefined && { default: usual }),
		...(values && { values }),
		...(Object.hasOwn(componentFacts, name) && componentFacts[name]),
	};
}

function gatesOf(minor: string | undefined): SettingFacts {
	const gates = featureGates[minor ?? ''] ?? Object.values(featureGates).at(-1) ?? [];
	return { values: gates.flatMap(gate => [`${gate}=true`, `${gate}=false`]) };
}
