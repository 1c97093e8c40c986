import type { TieRule } from '../engine/ties.ts';

/** Which cause of Kubernetes, its hosts or Cluster API is shown if two explain the same. */
export const clusterTies: readonly TieRule[] = [
	// The node must not simply be repaired and started: its data is gone, or is not that of the cluster.
	{
		winners: ['kubernetes/split-brain', 'kubernetes/node-not-a-member', 'host/node-wiped'],
		losers: ['host/component-fails'],
	},
	// A test of the connection, or the log of a peer, shows why a member that runs does not work.
	{ winners: ['host/peer-connections-fail', 'kubernetes/etcd-peer-lost'], losers: ['host/component-fails'] },
	// The host shows what the cluster only infers.
	{
		winners: ['host/component-fails'],
		losers: [
			'kubernetes/access-expired',
			'kubernetes/etcd-restored',
			'kubernetes/objects-unreadable',
			'kubernetes/etcd-pod-fails',
		],
	},
	// If the API server cannot write or read its objects, kubelets and controllers seem to have stopped.
	{
		winners: [
			'etcd/space-used-up',
			'kubernetes/etcd-restored',
			'kubernetes/objects-unreadable',
			'kubernetes/etcd-pod-fails',
		],
		losers: ['kubernetes/kubelet-stopped'],
	},
	// Without a kubelet, the state of its pods is old.
	{ winners: ['kubernetes/kubelet-stopped'], losers: ['kubernetes/component-exits'] },
	// It says why the component does not run.
	{ winners: ['kubernetes/component-exits'], losers: ['kubernetes/control-plane-down'] },
	// Pods and nodes depend on the control plane.
	{
		winners: ['kubernetes/control-plane-down'],
		losers: ['kubernetes/image-pull-fails', 'cluster-api/controller-stopped'],
	},
	// The agent of a node cannot run without its image.
	{ winners: ['kubernetes/image-pull-fails'], losers: ['kubernetes/node-unfit'] },
	// An unfit node also loses its network and its controllers.
	{ winners: ['kubernetes/node-unfit'], losers: ['kubernetes/pod-network-down', 'kubernetes/controller-stopped'] },
	// Pods wait for these, whatever their own settings are.
	{
		winners: ['kubernetes/pod-network-down', 'kubernetes/controller-stopped'],
		losers: [
			'kubernetes/no-node-fits',
			'kubernetes/storage-fails',
			'kubernetes/object-missing',
			'kubernetes/pods-rejected',
		],
	},
	// These say why the pods of a server do not run.
	{
		winners: [
			'kubernetes/no-node-fits',
			'kubernetes/storage-fails',
			'kubernetes/object-missing',
			'kubernetes/pods-rejected',
		],
		losers: [
			'kubernetes/webhook-down',
			'kubernetes/conversion-webhook-down',
			'kubernetes/api-service-down',
			'kubernetes/dns-down',
		],
	},
	// A webhook that is down also rejects the pods that would cure DNS.
	{ winners: ['kubernetes/webhook-down'], losers: ['kubernetes/dns-down'] },
	// It says which work is not done, and quotes the same denial.
	{ winners: ['kubernetes/controller-idle'], losers: ['kubernetes/component-without-access'] },
	// What many depend on says more than one of its pods or Services, or one of its clients.
	{
		winners: [
			'kubernetes/webhook-down',
			'kubernetes/conversion-webhook-down',
			'kubernetes/api-service-down',
			'kubernetes/dns-down',
			'kubernetes/dns-address-wrong',
			'kubernetes/dns-service-missing',
			'kubernetes/component-without-access',
			'kubernetes/application-etcd-down',
			'kubernetes/volume-not-mounted',
		],
		losers: ['kubernetes/pods-fail-alike'],
	},
	// What several workloads have in common is more likely the fault than each of them.
	{ winners: ['kubernetes/pods-fail-alike'], losers: ['kubernetes/container-fails'] },
	// A Service has no endpoints while its containers fail, and a quoted event says less than their state.
	{
		winners: ['kubernetes/container-fails'],
		losers: ['kubernetes/service-misses-pods', 'kubernetes/reason-not-saved'],
	},
	// The operator says why the Secret is missing, or what it knows about its pods.
	{
		winners: ['kubernetes/custom-resource-fails'],
		losers: ['kubernetes/object-missing', 'kubernetes/reason-not-saved'],
	},
	// Without its controller, the status of each object is old.
	{ winners: ['cluster-api/controller-stopped'], losers: ['cluster-api/object-missing'] },
	// Nothing else can go on until the object exists.
	{
		winners: ['cluster-api/object-missing'],
		losers: [
			'cluster-api/pause-holds-back',
			'cluster-api/worker-version',
			'cluster-api/too-many-unhealthy',
			'cluster-api/machines-replaced',
		],
	},
	// These say why a deletion waits.
	{
		winners: ['cluster-api/pause-holds-back', 'cluster-api/too-many-unhealthy', 'cluster-api/machines-replaced'],
		losers: ['cluster-api/deletion-waits'],
	},
	// These say why an object is not ready.
	{ winners: ['cluster-api/worker-version', 'cluster-api/deletion-waits'], losers: ['cluster-api/object-not-ready'] },
];
