import type { ConfigDocument } from '../../model/facts.ts';
import { shapeOf } from './config-fields.ts';
import type { FieldShape, FieldShapes } from './field-shape.ts';
import { k3sFields, kubesprayFields } from './descriptions/distributions.ts';
import { recoveryFields } from './descriptions/recovery.ts';
import { unitFields } from './descriptions/systemd.ts';
import { containerdShape, registryHostsShape } from './runtime/containerd-fields.ts';

const flags: FieldShapes = { '*': 'string' };

function textsOf(table: Readonly<Record<string, string>>): FieldShapes {
	return Object.fromEntries(Object.keys(table).map(name => [name, 'string']));
}

/** K3s settings that are a list or a boolean. */
const k3s: FieldShapes = Object.fromEntries(
	Object.keys(k3sFields).map(name => [
		name,
		/-arg$|^tls-san$/.test(name)
			? ['string']
			: /^(?:cluster-init|cluster-reset|etcd-(?:disable-snapshots|expose-metrics|snapshot-compress|s3))$/.test(name)
				? 'bool'
				: 'string',
	]),
);

const kubespray: FieldShapes = {
	...textsOf(kubesprayFields),
	...textsOf({ etcd_heartbeat_interval: '', etcd_election_timeout: '', etcd_quota_backend_bytes: '' }),
	...textsOf({ etcd_compaction_retention: '', etcd_snapshot_count: '', etcd_max_request_bytes: '' }),
	...textsOf({ etcd_listen_metrics_urls: '', etcd_metrics: '' }),
};

/** Fields whose content is not described here. */
function opaque(names: string): FieldShapes {
	return Object.fromEntries(names.split(' ').map(name => [name, 'any']));
}

const talosComponent: FieldShapes = {
	image: 'string',
	extraArgs: flags,
	extraVolumes: [{ hostPath: 'string', mountPath: 'string', readonly: 'bool' }],
	...opaque('env resources'),
};

/** Source: `v1alpha1_types.go` of Talos 1.12. */
export const talos: FieldShapes = {
	version: 'string',
	...opaque('debug persist'),
	machine: {
		type: 'string',
		...opaque(
			'token ca acceptedCAs certSANs controlPlane pods disks install files env time sysctls sysfs registries ' +
				'systemDiskEncryption features udev logging kernel seccompProfiles baseRuntimeSpecOverrides nodeLabels ' +
				'nodeAnnotations nodeTaints',
		),
		kubelet: { extraConfig: shapeOf('kubelet.config.k8s.io/v1beta1', 'KubeletConfiguration') ?? 'any', '*': 'any' },
		network: opaque('hostname interfaces nameservers searchDomains extraHostEntries kubespan disableSearchDomain'),
	},
	cluster: {
		controlPlane: { endpoint: 'string', localAPIServerPort: 'int32' },
		etcd: {
			...{ image: 'string', ca: 'any', extraArgs: flags, subnet: 'string' },
			...{ advertisedSubnets: ['string'], listenSubnets: ['string'] },
		},
		apiServer: {
			...talosComponent,
			...opaque('certSANs disablePodSecurityPolicy admissionControl auditPolicy authorizationConfig'),
		},
		controllerManager: talosComponent,
		scheduler: { ...talosComponent, config: 'any' },
		proxy: { image: 'string', extraArgs: flags, ...opaque('disabled mode') },
		...opaque(
			'id secret clusterName network token aescbcEncryptionSecret secretboxEncryptionSecret ca acceptedCAs aggregatorCA ' +
				'serviceAccount discovery coreDNS externalCloudProvider extraManifests extraManifestHeaders inlineManifests ' +
				'adminKubeconfig allowSchedulingOnMasters allowSchedulingOnControlPlanes',
		),
	},
};

const patches: FieldShapes = { kubeadmConfigPatches: ['string'], kubeadmConfigPatchesJSON6902: ['any'] };

const kind: FieldShapes = {
	apiVersion: 'string',
	kind: 'string',
	name: 'string',
	nodes: [{ role: 'string', image: 'string', extraMounts: ['any'], extraPortMappings: ['any'], ...patches }],
	networking: 'any',
	featureGates: { '*': 'bool' },
	runtimeConfig: flags,
	...patches,
};

const cluster: FieldShapes = {
	apiVersion: 'string',
	kind: 'string',
	metadata: 'any',
	spec: {
		paused: 'bool',
		clusterNetwork: { pods: { cidrBlocks: ['string'] }, services: { cidrBlocks: ['string'] }, serviceDomain: 'string' },
		controlPlaneEndpoint: { host: 'string', port: 'int32' },
		controlPlaneRef: 'any',
		infrastructureRef: 'any',
		topology: {
			class: 'string',
			classRef: { name: 'string', namespace: 'string' },
			version: 'string',
			controlPlane: { replicas: 'int32', metadata: 'any' },
			workers: 'any',
			variables: ['any'],
		},
	},
};

const podSpec: FieldShapes = {
	hostUsers: 'bool',
	hostNetwork: 'bool',
	resourceClaims: [{ name: 'string', resourceClaimName: 'string', resourceClaimTemplateName: 'string' }],
};

const service = Object.fromEntries(
	Object.keys(unitFields).map(name => [name.replace('Service.', ''), name.endsWith('.Environment') ? flags : 'string']),
);

const login: FieldShapes = { username: 'string', password: 'string', private_key: 'string', passphrase: 'string' };

/** Shapes of documents without a complete table, with the described fields. */
const known: Readonly<Record<string, FieldShape>> = {
	'recovery-hosts': [{ ...textsOf(recoveryFields), port: 'int', lost: 'bool', ssh: login }],
	'cluster-api/Cluster': cluster,
	'etcd-unit': { Service: service },
	'etcd-config': { 'client-transport-security': 'map', 'peer-transport-security': 'map' },
	'containerd/hosts': registryHostsShape,
	'kind/Cluster': kind,
	k3s,
	kubespray,
	pod: { spec: { ...podSpec, template: { spec: podSpec } } },
	talos,
};

/** The shape of a document by API version and kind, or by kind alone. */
export function shapeOfDocument({
	kind: name,
	apiVersion,
}: Pick<ConfigDocument, 'kind' | 'apiVersion'>): FieldShape | undefined {
	return name === 'containerd'
		? containerdShape(Number(apiVersion))
		: (known[name] ?? shapeOf(apiVersion, name.split('/')[1] ?? ''));
}
