import { inOrder, type Cause } from '../../engine/cause.ts';
import * as clusterApi from '../cluster-api/causes/all.ts';
import * as kubernetes from './all.ts';

const all = [...Object.values(kubernetes), ...Object.values(clusterApi)].flat();

/** Causes found from Kubernetes facts. */
export const clusterCauses: readonly Cause[] = inOrder(all, [
	'kubernetes/node-not-a-member',
	'host/node-wiped',
	'host/component-fails',
	'kubernetes/access-expired',
	'kubernetes/api-server-silent',
	'kubernetes/etcd-restored',
	'kubernetes/objects-unreadable',
	'kubernetes/provider-limit',
	'kubernetes/etcd-pod-fails',
	'kubernetes/kubelet-stopped',
	'kubernetes/component-exits',
	'kubernetes/control-plane-down',
	'kubernetes/etcd-unreachable',
	'cluster-api/controller-stopped',
	'cluster-api/object-missing',
	'cluster-api/pause-holds-back',
	'cluster-api/worker-version',
	'cluster-api/too-many-unhealthy',
	'cluster-api/machines-replaced',
	'cluster-api/deletion-waits',
	'cluster-api/object-not-ready',
	'kubernetes/image-pull-fails',
	'kubernetes/node-unfit',
	'kubernetes/pod-network-down',
	'kubernetes/controller-stopped',
	'kubernetes/no-node-fits',
	'kubernetes/storage-fails',
	'kubernetes/object-missing',
	'kubernetes/pods-rejected',
	'kubernetes/webhook-down',
	'kubernetes/conversion-webhook-down',
	'kubernetes/api-service-down',
	'kubernetes/dns-down',
	'kubernetes/controller-idle',
	'kubernetes/component-without-access',
	'kubernetes/application-etcd-down',
	'kubernetes/pods-fail-alike',
	'kubernetes/container-fails',
	'kubernetes/service-misses-pods',
	'kubernetes/reason-not-saved',
]);
