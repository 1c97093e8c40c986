import type { Cause } from '../../engine/cause.ts';
import { clusterApiCauses } from '../cluster-api/causes/index.ts';
import accessExpired from './access-expired.ts';
import apiServerSilent from './api-server-silent.ts';
import apiServiceDown from './api-service-down.ts';
import applicationEtcdDown from './application-etcd-down.ts';
import componentExits from './component-exits.ts';
import controlPlaneDown from './control-plane-down.ts';
import controllerIdle from './controller-idle.ts';
import controllerStopped from './controller-stopped.ts';
import conversionWebhookDown from './conversion-webhook-down.ts';
import dnsDown from './dns-down.ts';
import etcdExits from './etcd-exits.ts';
import etcdPodFails from './etcd-pod-fails.ts';
import etcdRestored from './etcd-restored.ts';
import etcdUnreachable from './etcd-unreachable.ts';
import imagePullFails from './image-pull-fails.ts';
import kubeletStopped from './kubelet-stopped.ts';
import noNodeFits from './no-node-fits.ts';
import nodeUnfit from './node-unfit.ts';
import objectMissing from './object-missing.ts';
import objectsUnreadable from './objects-unreadable.ts';
import podNetworkDown from './pod-network-down.ts';
import podsFailAlike from './pods-fail-alike.ts';
import podsRejected from './pods-rejected.ts';
import storageFails from './storage-fails.ts';
import webhookDown from './webhook-down.ts';
import providerLimit from './provider-limit.ts';

/** Causes found from Kubernetes facts. If several explain the same number of findings, the first is shown. */
export const clusterCauses: readonly Cause[] = [
	accessExpired,
	apiServerSilent,
	etcdRestored,
	objectsUnreadable,
	providerLimit,
	etcdPodFails,
	kubeletStopped,
	etcdExits,
	componentExits,
	controlPlaneDown,
	etcdUnreachable,
	...clusterApiCauses,
	imagePullFails,
	nodeUnfit,
	podNetworkDown,
	controllerStopped,
	noNodeFits,
	storageFails,
	objectMissing,
	podsRejected,
	webhookDown,
	conversionWebhookDown,
	apiServiceDown,
	dnsDown,
	controllerIdle,
	applicationEtcdDown,
	podsFailAlike,
];
