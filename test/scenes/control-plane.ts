import administratorDenied from '../../src/kubernetes/checks/control-plane/administrator-denied.ts';
import apiAccessFails from '../../src/kubernetes/checks/control-plane/api-access-fails.ts';
import apiServerLosesEtcd from '../../src/kubernetes/checks/control-plane/api-server-loses-etcd.ts';
import apiServerMissing from '../../src/kubernetes/checks/control-plane/api-server-missing.ts';
import apiServerNotReady from '../../src/kubernetes/checks/control-plane/api-server-not-ready.ts';
import apiServiceUnavailable from '../../src/kubernetes/checks/extensions/api-service-unavailable.ts';
import controlPlaneNodeCount from '../../src/kubernetes/checks/control-plane/control-plane-node-count.ts';
import controlPlaneNodeMissing from '../../src/kubernetes/checks/control-plane/control-plane-node-missing.ts';
import controlPlanePodCrashing from '../../src/kubernetes/checks/control-plane/control-plane-pod-crashing.ts';
import controlPlanePodMissing from '../../src/kubernetes/checks/control-plane/control-plane-pod-missing.ts';
import controlPlanePodNotReady from '../../src/kubernetes/checks/control-plane/control-plane-pod-not-ready.ts';
import controlPlanePodsDiffer from '../../src/kubernetes/checks/control-plane/control-plane-pods-differ.ts';
import conversionWebhookBroken from '../../src/kubernetes/checks/extensions/conversion-webhook-broken.ts';
import deprecatedApiRequested from '../../src/kubernetes/checks/control-plane/deprecated-api-requested.ts';
import etcdAccessBroad from '../../src/kubernetes/checks/etcd/etcd-access-broad.ts';
import etcdCallsSlow from '../../src/kubernetes/checks/etcd/etcd-calls-slow.ts';
import eventsFillStorage from '../../src/kubernetes/checks/etcd/events-fill-storage.ts';
import kubeletAccessDenied from '../../src/kubernetes/checks/nodes/kubelet-access-denied.ts';
import leaderFlaps from '../../src/kubernetes/checks/control-plane/leader-flaps.ts';
import leaderLost from '../../src/kubernetes/checks/control-plane/leader-lost.ts';
import cacheNewerThanEtcd from '../../src/kubernetes/checks/etcd/cache-newer-than-etcd.ts';
import manyObjects from '../../src/kubernetes/checks/etcd/many-objects.ts';
import namespaceStuck from '../../src/kubernetes/checks/workloads/namespace-stuck.ts';
import objectsUndecodable from '../../src/kubernetes/checks/etcd/objects-undecodable.ts';
import requestsRejected from '../../src/kubernetes/checks/control-plane/requests-rejected.ts';
import requestsThrottled from '../../src/kubernetes/checks/control-plane/requests-throttled.ts';
import storageNearQuota from '../../src/kubernetes/checks/etcd/storage-near-quota.ts';
import storedVersionOld from '../../src/kubernetes/checks/control-plane/stored-version-old.ts';
import webhookCallsFail from '../../src/kubernetes/checks/extensions/webhook-calls-fail.ts';
import webhookGuardsControlPlane from '../../src/kubernetes/checks/extensions/webhook-guards-control-plane.ts';
import webhookWithoutEndpoints from '../../src/kubernetes/checks/extensions/webhook-without-endpoints.ts';
import { scene, type Scene } from './scene.ts';
import type { Sample } from '../../src/model/facts.ts';
import type { Json, KubeObject, VerboseHealth } from '../../src/model/kubernetes.ts';
import {
	addressOf,
	ago,
	conditionsAs,
	controlPlaneNodeOf,
	controlPlaneOf,
	crashing,
	kubeEventOf,
	leaseOf,
	objectOf,
	podOf,
	restarted,
	serviceOfName,
	sliceOf,
	staticPodOf,
} from '../support/kubernetes-objects.ts';

const nodes = [controlPlaneNodeOf('cp-1'), controlPlaneNodeOf('cp-2'), controlPlaneNodeOf('cp-3')];
const pods = controlPlaneOf('cp-1', 'cp-2', 'cp-3');

function metric(name: string, value: number, labels: Readonly<Record<string, string>> = {}): Sample {
	return { name, labels, value };
}

const someMetrics = [metric('apiserver_resource_objects', 40, { group: '', resource: 'pods' })];

function page(ok: boolean, ...failing: readonly string[]): VerboseHealth {
	const checks = ['ping', 'log', 'etcd', 'informer-sync'].map(name => ({
		name,
		ok: !failing.includes(name),
		reason: '',
	}));
	return { ok, checks };
}

function identityLeases(...seconds: readonly number[]): KubeObject[] {
	return seconds.map((each, index) => {
		const labels = {
			'apiserver.kubernetes.io/identity': 'kube-apiserver',
			'kubernetes.io/hostname': `cp-${index + 1}`,
		};
		return leaseOf('kube-system', `apiserver-${index}`, each, {}, { labels });
	});
}

const decodeErrors = [metric('apiserver_storage_decode_errors_total', 2, { group: '', resource: 'secrets' })];

/** Of 1000 calls, 100 take longer than `slow`. Of `more` calls afterwards, `fast` take less than 5 ms. */
function latencyOf(slow: number, more = 0, fast = 0): Sample[] {
	const bounds = [0.005, 0.025, 0.1, 0.25, 1, 2.5, Infinity];
	return bounds.map(bound =>
		metric('etcd_request_duration_seconds_bucket', bound <= slow ? 900 + fast : 1000 + more, {
			operation: 'get',
			le: bound === Infinity ? '+Inf' : String(bound),
		}),
	);
}

function webhookOf(failurePolicy: string, more: Readonly<Record<string, Json>> = {}): KubeObject {
	const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }];
	const clientConfig = { service: { namespace: 'default', name: 'hook', path: '/v' } };
	return objectOf('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'guard', {
		webhooks: [
			{
				name: 'pods.guard.example',
				rules,
				clientConfig,
				failurePolicy,
				sideEffects: 'None',
				admissionReviewVersions: ['v1'],
				...more,
			},
		],
	});
}

const noSystem = {
	namespaceSelector: {
		matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['kube-system', 'default'] }],
	},
};

function definitionOf(
	more: Readonly<Record<string, Json>>,
	storedVersions: readonly string[],
	conditions: Json = [],
): KubeObject {
	const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
	const names = { plural: 'things', singular: 'thing', kind: 'Thing', listKind: 'ThingList' };
	return objectOf('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'things.example.org', {
		spec: {
			group: 'example.org',
			scope: 'Namespaced',
			names,
			versions: [
				{ name: 'v1', served: true, storage: true, schema },
				{ name: 'v1alpha1', served: false, storage: false, schema },
			],
			...more,
		},
		status: { storedVersions, conditions, acceptedNames: names },
	});
}

const converted = {
	conversion: {
		strategy: 'Webhook',
		webhook: {
			conversionReviewVersions: ['v1'],
			clientConfig: { service: { namespace: 'default', name: 'hook', path: '/c' } },
		},
	},
};

function apiServiceOf(status: string): KubeObject {
	return objectOf('apiregistration.k8s.io/v1', 'APIService', 'v1beta1.metrics.example.org', {
		spec: {
			group: 'metrics.example.org',
			version: 'v1beta1',
			groupPriorityMinimum: 100,
			versionPriority: 100,
			insecureSkipTLSVerify: true,
			service: { namespace: 'default', name: 'metrics' },
		},
		status: { conditions: conditionsAs({ Available: [status, 'MissingEndpoints', 'no endpoints'] }) },
	});
}

function bindingOf(name: string, role: string, subject: string, kind = 'User'): KubeObject {
	return objectOf('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', name, {
		roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
		subjects: [
			{
				kind,
				name: subject,
				...(kind === 'ServiceAccount' ? { namespace: 'default' } : { apiGroup: 'rbac.authorization.k8s.io' }),
			},
		],
	});
}

const execRole = objectOf('rbac.authorization.k8s.io/v1', 'ClusterRole', 'debugger', {
	rules: [{ apiGroups: [''], resources: ['pods/exec'], verbs: ['create'] }],
});
const readRole = objectOf('rbac.authorization.k8s.io/v1', 'ClusterRole', 'reader', {
	rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] }],
});

const lease = leaseOf('kube-system', 'kube-scheduler', 3);
const dying = { deletionTimestamp: ago(90), finalizers: ['example.org/wait'] };

const servedWebhook = {
	validatingWebhookConfigurations: [webhookOf('Fail', noSystem)],
	services: [serviceOfName('hook')],
	endpointSlices: [sliceOf('hook', true)],
};
const webhookAnchor = 'ValidatingWebhookConfiguration.admissionregistration.k8s.io/guard webhooks.0.clientConfig';

function webhookCalls(failed: number, all: number): Sample[] {
	const name = 'pods.guard.example';
	return [
		metric('apiserver_admission_webhook_rejection_count', failed, { name, error_type: 'calling_webhook_error' }),
		metric('apiserver_admission_webhook_request_total', all, { name }),
	];
}

function refusedBy(error: string): KubeObject {
	const message = `Internal error occurred: failed calling webhook "pods.guard.example": ${error}`;
	const labels = { app: 'web' };
	const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web:1' }] } };
	return objectOf(
		'apps/v1',
		'Deployment',
		'web',
		{
			spec: { selector: { matchLabels: labels }, template },
			status: { conditions: [{ type: 'ReplicaFailure', status: 'True', message }] },
		},
		{ namespace: 'default' },
	);
}

const ofAdministrator = {
	server: 'https://10.0.0.1:6443',
	authorities: [],
	client: {
		subject: 'O=kubeadm:cluster-admins, CN=kubernetes-admin',
		issuer: 'CN=kubernetes',
		names: [],
		notBefore: ago(60),
		notAfter: ago(-60),
		serverAuth: false,
		clientAuth: true,
	},
};

function deniedController(minutesAgo: number) {
	const container = 'kube-controller-manager';
	const error = 'User "system:serviceaccount:kube-system:job-controller" cannot create resource "pods" in API group ""';
	const lines = [1, 0.5, 0].map(earlier => `${ago(minutesAgo + earlier)} [ERROR] pods is forbidden: ${error}`);
	return {
		pods: [staticPodOf(container, 'cp-1')],
		systemLogs: [{ namespace: 'kube-system', pod: `${container}-cp-1`, container, previous: false, lines }],
	};
}

export const controlPlaneScenes: readonly Scene[] = [
	scene(administratorDenied, [{ kubernetesCertificates: ofAdministrator, listAccess: { isDenied: false } }], {
		name: 'admin.conf may list nothing',
		given: { kubernetesCertificates: ofAdministrator, listAccess: { isDenied: true } },
		findings: [{ severity: 'error', message: /CN=kubernetes-admin" may not list/ }],
	}),
	scene(apiAccessFails, [deniedController(30)], {
		name: 'a controller is denied its work',
		given: deniedController(0),
		findings: [{ severity: 'error', data: { component: 'kube-controller-manager' } }],
	}),
	scene(cacheNewerThanEtcd, [{ cacheSample: [{ name: 'a', cached: 90, stored: 90 }] }], {
		name: 'etcd is behind the cache',
		given: { cacheSample: [{ name: 'a', cached: 90, stored: 70 }] },
		findings: [{ severity: 'error', message: /revision 90 in the cache of the API server, but 70 in etcd/ }],
	}),
	scene(
		apiServerNotReady,
		[
			{ apiServerHealth: { livez: page(true), readyz: page(true) } },
			{ apiServerHealth: { livez: page(false, 'etcd'), readyz: page(false, 'etcd') } },
		],
		{
			name: 'readyz fails',
			given: { apiServerHealth: { livez: page(true), readyz: page(false, 'informer-sync') } },
			findings: [{ severity: 'error', message: /not ready: informer-sync/ }],
		},
		{
			name: 'livez fails too',
			given: { apiServerHealth: { livez: page(false, 'ping'), readyz: page(false, 'ping') } },
			findings: [{ severity: 'error', message: /neither ready nor/ }],
		},
	),
	scene(
		apiServerLosesEtcd,
		[{ apiServerHealth: { livez: page(true), readyz: page(true) } }],
		{
			name: 'the etcd check fails',
			given: { apiServerHealth: { livez: page(false, 'etcd'), readyz: page(false, 'etcd') }, cacheSample: [] },
			findings: [{ severity: 'error', message: /"etcd" fails/ }],
		},
		{
			name: 'the etcd check times out, but reads work',
			given: { apiServerHealth: { livez: page(true), readyz: page(false, 'etcd') } },
			findings: [{ severity: 'warning', message: /failed once, but reads from etcd work/ }],
		},
	),
	scene(
		webhookCallsFail,
		[
			{ ...servedWebhook, apiServerMetrics: webhookCalls(4, 5) },
			{ ...servedWebhook, apiServerMetrics: webhookCalls(2, 2) },
			{ ...servedWebhook, deployments: [refusedBy('no endpoints available for service "hook"')] },
		],
		{
			name: 'a workload waits for it',
			given: { ...servedWebhook, deployments: [refusedBy('context deadline exceeded')] },
			findings: [
				{ severity: 'error', message: /pods\.guard\.example fail: .*deadline exceeded$/, anchor: webhookAnchor },
			],
		},
		{
			name: 'no call has succeeded',
			given: { ...servedWebhook, apiServerMetrics: webhookCalls(4, 4) },
			findings: [{ severity: 'warning', message: /^All 4 calls/, anchor: webhookAnchor }],
		},
	),
	scene(
		apiServerMissing,
		[
			{ nodes, leases: identityLeases(5, 6, 7) },
			{ nodes, leases: [] },
		],
		{
			name: 'one lease is stale',
			given: { nodes, leases: identityLeases(5, 6, 900) },
			findings: [{ severity: 'error', message: /2 of 3 API servers/ }],
		},
	),
	scene(
		controlPlaneNodeMissing,
		[
			{ nodes, pods, leases: identityLeases(5, 6, 7) },
			{ nodes, pods, leases: identityLeases(5, 6, 7, 900) },
			{
				nodes: [controlPlaneNodeOf('cp-1.example.com')],
				pods: controlPlaneOf('cp-1.example.com'),
				leases: identityLeases(5),
			},
		],
		{
			name: 'the Node of a running API server was deleted',
			given: { nodes, pods, leases: identityLeases(5, 6, 7, 8) },
			findings: [{ severity: 'error', message: /An API server runs on cp-4/ }],
		},
	),
	scene(leaderLost, [{ leases: [lease] }], {
		name: 'the scheduler lease is stale',
		given: { leases: [leaseOf('kube-system', 'kube-scheduler', 300)] },
		findings: [{ severity: 'error', message: /kube-scheduler has no leader.*5 min/ }],
	}),
	scene(
		leaderFlaps,
		[{ leases: [lease], kubeEvents: [kubeEventOf('LeaderElection', lease, 'x became leader')] }],
		{
			name: 'a lease changes its holder often',
			given: { leases: [lease], kubeEvents: [kubeEventOf('LeaderElection', lease, 'x became leader', { count: 4 })] },
			findings: [{ severity: 'warning', message: /changed.*4 times/ }],
		},
		{
			name: 'an event counts etcd elections',
			given: {
				pods: [staticPodOf('etcd', 'cp-1')],
				kubeEvents: [
					kubeEventOf('EtcdLeaderChangeMetrics', staticPodOf('etcd', 'cp-1'), 'Detected leader change increase of 3'),
				],
			},
			findings: [{ severity: 'warning', message: /etcd.*Detected leader change increase of 3/ }],
		},
	),
	scene(
		controlPlanePodCrashing,
		[{ pods }, { pods: [staticPodOf('kube-scheduler', 'cp-1', { running: restarted({}, 1) })] }],
		{
			name: 'it is in a crash loop',
			given: { pods: [staticPodOf('kube-apiserver', 'cp-1', { running: crashing({ exitCode: 127 }) })] },
			findings: [{ severity: 'error', message: /127/, anchor: 'kube-apiserver' }],
		},
		{
			name: 'it runs again after a crash',
			given: { pods: [staticPodOf('kube-scheduler', 'cp-1', { running: restarted({}, 4) })] },
			findings: [{ severity: 'warning', message: /restarted 4 times/, anchor: 'kube-scheduler' }],
		},
	),
	scene(
		controlPlanePodNotReady,
		[
			{ pods },
			{
				pods: [
					podOf('kube-scheduler-cp-1', {
						namespace: 'kube-system',
						states: { Ready: 'False' },
						meta: { creationTimestamp: ago(0.2), labels: { component: 'kube-scheduler', tier: 'control-plane' } },
					}),
				],
			},
			{ pods: [staticPodOf('etcd', 'cp-1', { states: { Ready: 'False' }, running: crashing() })] },
			...[{ ready: false, started: false }, { state: { waiting: { reason: 'ContainerCreating' } } }].map(running => ({
				pods: [staticPodOf('etcd', 'cp-1', { status: { conditions: conditionsAs({ Ready: 'False' }, 0.5) }, running })],
			})),
		],
		{
			name: 'its node is lost',
			given: { pods: [staticPodOf('etcd', 'cp-1', { states: { Ready: 'False' } })] },
			findings: [{ severity: 'error', message: /etcd-cp-1 is not ready\.$/, anchor: 'etcd' }],
		},
		{
			name: 'its first run has not started for an hour',
			given: {
				pods: [
					staticPodOf('kube-apiserver', 'cp-1', {
						states: { Ready: 'False' },
						running: { ready: false, started: false },
					}),
				],
			},
			findings: [{ severity: 'error', message: /kube-apiserver-cp-1 is not ready\.$/, anchor: 'kube-apiserver' }],
		},
		{
			name: 'its image is missing',
			given: {
				pods: [
					staticPodOf('kube-scheduler', 'cp-1', {
						states: { Ready: 'False' },
						running: { started: false, state: { waiting: { reason: 'ImagePullBackOff' } } },
					}),
				],
			},
			findings: [{ severity: 'error', message: /ImagePullBackOff/, anchor: 'kube-scheduler' }],
		},
	),
	scene(
		controlPlanePodMissing,
		[
			{ nodes, pods },
			{ nodes, pods: [] },
			{ nodes, pods: pods.filter(pod => pod.metadata.labels?.['component'] !== 'etcd') },
		],
		{
			name: 'a node has no scheduler',
			given: { nodes, pods: pods.filter(pod => pod.metadata.name !== 'kube-scheduler-cp-2') },
			findings: [{ severity: 'error', message: /Node\/cp-2.*kube-scheduler/, anchor: 'kube-scheduler' }],
		},
	),
	scene(
		controlPlanePodsDiffer,
		[
			{
				pods: ['cp-1', 'cp-2'].map(node =>
					staticPodOf('kube-apiserver', node, {
						flags: { 'advertise-address': addressOf(node), 'etcd-servers': `https://${addressOf(node)}:2379` },
					}),
				),
			},
		],
		{
			name: 'a flag differs',
			given: {
				pods: [
					staticPodOf('kube-apiserver', 'cp-1'),
					staticPodOf('kube-apiserver', 'cp-2', { flags: { 'event-ttl': '3h' } }),
				],
			},
			findings: [
				{
					severity: 'warning',
					message: /--event-ttl of kube-apiserver differs.*–.*3h/,
					anchor: 'kube-apiserver --event-ttl',
				},
			],
		},
		{
			name: 'the images differ',
			given: {
				pods: [
					staticPodOf('kube-scheduler', 'cp-1'),
					staticPodOf('kube-scheduler', 'cp-2', { image: 'registry.k8s.io/kube-scheduler:v1.35.0' }),
				],
			},
			findings: [
				{ severity: 'warning', message: /different images.*v1.35.0 \(cp-2\)/, anchor: 'kube-scheduler image' },
			],
		},
	),
	scene(apiServiceUnavailable, [{ apiServices: [apiServiceOf('True')] }], {
		name: 'it has no endpoints',
		given: { apiServices: [apiServiceOf('False')] },
		findings: [{ severity: 'error', message: /v1beta1.metrics.example.org is not available: MissingEndpoints/ }],
	}),
	scene(
		webhookWithoutEndpoints,
		[
			{
				validatingWebhookConfigurations: [webhookOf('Fail', noSystem)],
				services: [serviceOfName('hook')],
				endpointSlices: [sliceOf('hook', true)],
			},
		],
		{
			name: 'its Service is missing',
			given: { validatingWebhookConfigurations: [webhookOf('Fail', noSystem)] },
			findings: [
				{
					severity: 'error',
					message: /pods\.guard\.example is.*Service default\/hook/,
					anchor: 'ValidatingWebhookConfiguration.admissionregistration.k8s.io/guard webhooks.0.failurePolicy',
				},
			],
		},
		{
			name: 'its Service has no ready endpoints',
			given: {
				validatingWebhookConfigurations: [webhookOf('Ignore', noSystem)],
				services: [serviceOfName('hook')],
				endpointSlices: [sliceOf('hook', false)],
			},
			findings: [
				{
					severity: 'warning',
					message: /no ready endpoint/,
					anchor: 'ValidatingWebhookConfiguration.admissionregistration.k8s.io/guard webhooks.0.failurePolicy',
				},
			],
		},
	),
	scene(
		webhookGuardsControlPlane,
		[
			{ validatingWebhookConfigurations: [webhookOf('Fail', noSystem)] },
			{ validatingWebhookConfigurations: [webhookOf('Ignore')] },
		],
		{
			name: 'it covers kube-system',
			given: { validatingWebhookConfigurations: [webhookOf('Fail')] },
			findings: [
				{
					severity: 'warning',
					message: /pods in kube-system, default/,
					anchor: 'ValidatingWebhookConfiguration.admissionregistration.k8s.io/guard webhooks.0.namespaceSelector',
				},
			],
		},
	),
	scene(namespaceStuck, [{ namespaces: [objectOf('v1', 'Namespace', 'team-a')] }], {
		name: 'a finalizer remains',
		given: {
			namespaces: [
				objectOf(
					'v1',
					'Namespace',
					'team-a',
					{
						status: {
							phase: 'Terminating',
							conditions: conditionsAs({
								NamespaceFinalizersRemaining: ['True', 'SomeFinalizersRemain', 'example.org/x in 1 resource'],
							}),
						},
					},
					dying,
				),
			],
		},
		findings: [{ severity: 'warning', message: /team-a.*since.*example\.org\/x in 1 resource/ }],
	}),
	scene(
		requestsThrottled,
		[{ throttledRequests: { delayed: 0, refused: 0 } }],
		{
			name: 'retries help',
			given: { throttledRequests: { delayed: 2, refused: 0 } },
			findings: [{ severity: 'warning', message: /after a retry: 2/ }],
		},
		{
			name: 'a request stays refused',
			given: { throttledRequests: { delayed: 2, refused: 1 } },
			findings: [{ severity: 'error', message: /: 1\. This diagnosis is incomplete/ }],
		},
	),
	scene(
		requestsRejected,
		[{ apiServerMetrics: someMetrics }],
		{
			name: 'a FlowSchema rejects requests',
			given: { apiServerMetrics: listRejections(30), apiServerMetricsLater: listRejections(31) },
			findings: [{ severity: 'warning', message: /30 requests of the.*catch-all/ }],
		},
		{
			name: 'the rejections have ended',
			given: { apiServerMetrics: listRejections(30), apiServerMetricsLater: listRejections(30) },
			findings: [{ severity: 'info', message: /30 requests/ }],
		},
	),
	scene(
		etcdCallsSlow,
		[
			{ apiServerMetrics: latencyOf(0.025) },
			...[latencyOf(0.1), latencyOf(0.1, 8, 7)].map(later => ({
				apiServerMetrics: latencyOf(0.1),
				apiServerMetricsLater: later,
			})),
		],
		{
			name: 'requests took over 100 ms at an unknown time',
			given: { apiServerMetrics: latencyOf(0.1) },
			findings: [{ severity: 'info', message: /"get".*100 ms/ }],
		},
		{
			name: 'requests take over 1 s',
			given: { apiServerMetrics: latencyOf(1), apiServerMetricsLater: latencyOf(1, 50) },
			findings: [{ severity: 'error', message: /^50 of the last 50 .* 1 s/ }],
		},
		{
			name: 'old requests took over 1 s, and recent ones less',
			given: {
				apiServerMetrics: latencyOf(1),
				apiServerMetricsLater: latencyOf(1, 50).map(each =>
					each.labels['le'] === '1' ? { ...each, value: each.value + 50 } : each,
				),
			},
			findings: [{ severity: 'warning', message: /^50 of the last 50 .* 100 ms/ }],
		},
		{
			name: 'only old requests were slow',
			given: { apiServerMetrics: latencyOf(1), apiServerMetricsLater: latencyOf(1, 50, 50) },
			findings: [{ severity: 'info', message: /recent requests are not slow/ }],
		},
	),
	scene(
		storageNearQuota,
		[{ pods, apiServerMetrics: [metric('apiserver_storage_size_bytes', 5e8, { storage_cluster_id: 'etcd-0' })] }],
		{
			name: 'the quota is nearly exhausted',
			given: {
				pods,
				apiServerMetrics: [metric('apiserver_storage_size_bytes', 2.1e9, { storage_cluster_id: 'etcd-0' })],
			},
			findings: [{ severity: 'error', message: /9\d % of its/, anchor: 'etcd --quota-backend-bytes' }],
		},
		{
			name: 'most of the quota is used',
			given: {
				pods,
				apiServerMetrics: [metric('apiserver_storage_size_bytes', 1.7e9, { storage_cluster_id: 'etcd-0' })],
			},
			findings: [
				{
					severity: 'warning',
					message: /etcd-0.*79 % of its.*quota.*of 2/,
					anchor: 'etcd --quota-backend-bytes',
				},
			],
		},
	),
	scene(
		manyObjects,
		[
			{
				apiServerMetrics: [
					...someMetrics,
					metric('apiserver_resource_objects', 50_000, { group: '', resource: 'events' }),
				],
			},
		],
		{
			name: 'one type has many objects',
			given: {
				apiServerMetrics: [metric('apiserver_resource_objects', 20_000, { group: 'example.org', resource: 'reports' })],
			},
			findings: [{ severity: 'warning', message: /20000 objects/ }],
		},
		{
			name: 'one type has very many objects',
			given: {
				apiServerMetrics: [
					metric('apiserver_resource_objects', 160_000, { group: 'example.org', resource: 'reports' }),
				],
			},
			findings: [{ severity: 'error', message: /160000 objects of.*reports\.example\.org/ }],
		},
	),
	scene(eventsFillStorage, [{ apiServerMetrics: someMetrics }], {
		name: 'nearly all objects are events',
		given: {
			apiServerMetrics: [
				...someMetrics,
				metric('apiserver_resource_objects', 60_000, { group: '', resource: 'events' }),
			],
		},
		findings: [
			{
				severity: 'warning',
				message: /60000 stored objects are events/,
				anchor: 'kube-apiserver --event-ttl --etcd-servers-overrides',
			},
		],
	}),
	scene(
		objectsUndecodable,
		[
			{ apiServerMetrics: someMetrics },
			{ apiServerMetrics: decodeErrors, storageReads: [{ resource: 'secrets' }] },
			...['etcdserver: request timed out', 'conversion webhook for shop.example/v1, Kind=Order failed: EOF'].map(
				text => ({
					apiServerMetrics: someMetrics,
					storageReads: [{ resource: 'orders.shop.example', error: `The API server returned HTTP 500: ${text}` }],
				}),
			),
		],
		{
			name: 'Secrets cannot be decoded',
			given: { apiServerMetrics: decodeErrors },
			findings: [
				{
					severity: 'error',
					message: /2 times.*objects of.*secrets/,
					anchor: 'kube-apiserver --encryption-provider-config',
				},
			],
		},
		{
			name: 'Secrets cannot be decrypted',
			given: {
				apiServerMetrics: someMetrics,
				storageReads: [
					{ resource: 'secrets', error: 'unable to transform key "/registry/secrets/a/b": no matching prefix found' },
				],
			},
			findings: [
				{
					severity: 'error',
					message: /list of secrets fail.*no matching prefix/,
					anchor: 'kube-apiserver --encryption-provider-config',
				},
			],
		},
	),
	scene(deprecatedApiRequested, [{ apiServerMetrics: someMetrics }], {
		name: 'a client uses a beta API',
		given: {
			apiServerMetrics: [
				metric('apiserver_requested_deprecated_apis', 1, {
					group: 'policy',
					version: 'v1beta1',
					resource: 'poddisruptionbudgets',
					removed_release: '1.25',
				}),
			],
		},
		findings: [{ severity: 'warning', message: /poddisruptionbudgets.*policy\/v1beta1.*1\.25/ }],
	}),
	scene(storedVersionOld, [{ customResourceDefinitions: [definitionOf({}, ['v1'])] }], {
		name: 'a stored version is not served',
		given: { customResourceDefinitions: [definitionOf({}, ['v1alpha1', 'v1'])] },
		findings: [{ severity: 'warning', message: /may.*stored as v1alpha1, which is.*served/ }],
	}),
	scene(
		conversionWebhookBroken,
		[
			{
				customResourceDefinitions: [definitionOf(converted, ['v1'])],
				services: [serviceOfName('hook')],
				endpointSlices: [sliceOf('hook', true)],
			},
		],
		{
			name: 'its Service is missing',
			given: { customResourceDefinitions: [definitionOf(converted, ['v1'])] },
			findings: [{ severity: 'error', message: /things\.example\.org cannot be converted.*Service/ }],
		},
	),
	scene(
		controlPlaneNodeCount,
		[{ nodes, pods }],
		{
			name: 'there are two nodes',
			given: { nodes: nodes.slice(0, 2), pods },
			findings: [{ severity: 'warning', message: /on 2 nodes/ }],
		},
		{
			name: 'there is one node',
			given: { nodes: nodes.slice(0, 1), pods },
			findings: [{ severity: 'info', message: /single node/ }],
		},
	),
	scene(
		kubeletAccessDenied,
		[
			{
				clusterRoleBindings: [
					bindingOf('kubeadm:apiserver-kubelet-client', 'system:kubelet-api-admin', 'kube-apiserver-kubelet-client'),
				],
			},
		],
		{
			name: 'the binding is missing',
			given: { clusterRoleBindings: [] },
			findings: [{ severity: 'error', message: /kubeadm:apiserver-kubelet-client is missing/ }],
		},
	),
	scene(
		etcdAccessBroad,
		[
			{
				clusterRoles: [execRole, readRole],
				clusterRoleBindings: [
					bindingOf('read', 'reader', 'ann'),
					bindingOf('admins', 'debugger', 'system:masters', 'Group'),
				],
			},
		],
		{
			name: 'one user has access',
			given: { clusterRoles: [execRole, readRole], clusterRoleBindings: [bindingOf('debug', 'debugger', 'ann')] },
			findings: [{ severity: 'info', message: /gives ann access to the pods or/ }],
		},
		{
			name: 'every user has access',
			given: {
				clusterRoles: [execRole, readRole],
				clusterRoleBindings: [bindingOf('all', 'debugger', 'system:authenticated', 'Group')],
			},
			findings: [{ severity: 'error', message: /system:authenticated/ }],
		},
	),
];

function listRejections(count) {
	return [
		metric('apiserver_flowcontrol_rejected_requests_total', count, { flow_schema: 'catch-all', reason: 'queue-full' }),
	];
}
