import autoscalerStuck from '../../src/kubernetes/checks/workloads/autoscaler-stuck.ts';
import containerOutOfMemory from '../../src/kubernetes/checks/workloads/container-out-of-memory.ts';
import containerRestartsOften from '../../src/kubernetes/checks/workloads/container-restarts-often.ts';
import containerWaiting from '../../src/kubernetes/checks/workloads/container-waiting.ts';
import disruptionBudgetAboveAutoscaler from '../../src/kubernetes/checks/workloads/disruption-budget-above-autoscaler.ts';
import disruptionBudgetBlocks from '../../src/kubernetes/checks/workloads/disruption-budget-blocks.ts';
import disruptionBudgetsOverlap from '../../src/kubernetes/checks/workloads/disruption-budgets-overlap.ts';
import failedPodsLeft from '../../src/kubernetes/checks/workloads/failed-pods-left.ts';
import jobFailed from '../../src/kubernetes/checks/workloads/job-failed.ts';
import podNotReady from '../../src/kubernetes/checks/workloads/pod-not-ready.ts';
import podStuckCreating from '../../src/kubernetes/checks/workloads/pod-stuck-creating.ts';
import podStuckTerminating from '../../src/kubernetes/checks/workloads/pod-stuck-terminating.ts';
import podUnschedulable from '../../src/kubernetes/checks/workloads/pod-unschedulable.ts';
import podsNotCreated from '../../src/kubernetes/checks/workloads/pods-not-created.ts';
import podsNotScheduled from '../../src/kubernetes/checks/workloads/pods-not-scheduled.ts';
import podsRefused from '../../src/kubernetes/checks/workloads/pods-refused.ts';
import configurationMissing from '../../src/kubernetes/checks/workloads/configuration-missing.ts';
import podNotHealthy from '../../src/kubernetes/checks/workloads/pod-not-healthy.ts';
import probeFails from '../../src/kubernetes/checks/workloads/probe-fails.ts';
import quotaUsedUp from '../../src/kubernetes/checks/workloads/quota-used-up.ts';
import referenceMissing from '../../src/kubernetes/checks/workloads/reference-missing.ts';
import rolloutStuck from '../../src/kubernetes/checks/workloads/rollout-stuck.ts';
import type { Json, KubeObject } from '../../src/model/kubernetes.ts';
import {
	ago,
	conditionsAs,
	crashing,
	kubeEventOf,
	namespacedOf,
	nodeOf,
	podOf,
	type PodParts,
	restarted,
	type States,
} from '../support/kubernetes-objects.ts';
import { scene, type Scene } from './scene.ts';

const w1 = nodeOf('w-1');
const labels = { app: 'web' };
const deploymentOwner = {
	apiVersion: 'apps/v1',
	kind: 'ReplicaSet',
	name: 'web-6d5f7c8b9d',
	uid: 'u',
	controller: true,
};
const web = podOf('web-6d5f7c8b9d-x2kvq', {
	meta: { labels: { ...labels, 'pod-template-hash': '6d5f7c8b9d' }, ownerReferences: [deploymentOwner] },
});

function waitingFor(reason: string, message: string): PodParts {
	return {
		running: { ready: false, state: { waiting: { reason, message } } },
		states: { Ready: ['False', 'ContainersNotReady', 'containers with unready status: [main]'] },
	};
}

function pending(message: string, minutes: number): KubeObject {
	return podOf('lonely', {
		node: '',
		phase: 'Pending',
		status: {
			conditions: conditionsAs({ PodScheduled: ['False', 'Unschedulable', message] }, minutes),
			containerStatuses: [],
		},
	});
}

function failedPod(reason: string, message: string): KubeObject {
	return podOf('left', { phase: 'Failed', status: { reason, message, containerStatuses: [] } });
}

const template = (spec: Readonly<Record<string, Json>> = {}) => ({
	metadata: { labels },
	spec: { containers: [{ name: 'main', image: 'app:1' }], ...spec },
});

function workloadOfKind(
	kind: string,
	status: Readonly<Record<string, Json>> = {},
	spec: Readonly<Record<string, Json>> = {},
	name = 'web',
): KubeObject {
	const own = kind === 'StatefulSet' ? { serviceName: 'web' } : {};
	return namespacedOf(
		'apps/v1',
		kind,
		name,
		{
			spec: {
				selector: { matchLabels: labels },
				template: template(),
				...(kind !== 'DaemonSet' && { replicas: 3 }),
				...own,
				...spec,
			},
			status: { observedGeneration: 1, ...status },
		},
		{ generation: 1 },
	);
}

function availableSince(minutes: number, replicas = 3): KubeObject {
	const conditions = ['Progressing', 'Available'].map(type => ({
		type,
		status: 'True',
		lastUpdateTime: ago(minutes),
		lastTransitionTime: ago(minutes),
	}));
	return workloadOfKind('Deployment', { conditions }, { replicas });
}

const jobSpec = { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'app:1' }] } } };

function budgetOf(name: string, spec: Readonly<Record<string, Json>>, allowed: number, healthy = 1): KubeObject {
	return namespacedOf('policy/v1', 'PodDisruptionBudget', name, {
		spec: { selector: { matchLabels: labels }, ...spec },
		status: {
			disruptionsAllowed: allowed,
			expectedPods: 2,
			currentHealthy: healthy,
			desiredHealthy: Number(spec['minAvailable'] ?? 1),
			observedGeneration: 1,
		},
	});
}

function autoscalerOf(states: States = {}, minReplicas = 1): KubeObject {
	return namespacedOf('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
		spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, minReplicas, maxReplicas: 5 },
		status: { desiredReplicas: 1, currentReplicas: 1, conditions: conditionsAs(states) },
	});
}

const doomed = { deletionTimestamp: ago(30), finalizers: ['example.org/hold'] };
const starting = podOf('slow', {
	phase: 'Pending',
	...waitingFor('ContainerCreating', ''),
	status: { startTime: ago(30) },
});

const unseenPod = (minutes: number) =>
	podOf('new', {
		node: '',
		phase: 'Pending',
		meta: { creationTimestamp: ago(minutes) },
		status: { conditions: [], containerStatuses: [] },
	});

const unreadyAt = (port: number): KubeObject =>
	podOf('web', {
		container: { ports: [{ containerPort: 8080 }], readinessProbe: { tcpSocket: { port } } },
		running: { ready: false },
		states: { Ready: 'False' },
	});

const quotaWith = (hard: Json, used: Json): KubeObject =>
	namespacedOf('v1', 'ResourceQuota', 'team', { spec: { hard }, status: { hard, used } });

function rowOf(ready: string, status: string): KubeObject {
	const conditions = [{ type: 'Ready', status: status === 'Running' ? 'True' : 'False' }];
	const printed = { ready, status, restarts: '1' };
	return {
		...web,
		metadata: { ...web.metadata, rebuiltFrom: 'row' },
		status: { phase: 'Running', conditions, printed },
	};
}

export const workloadScenes: readonly Scene[] = [
	scene(podNotHealthy, [{ pods: [rowOf('1/1', 'Running')] }], {
		name: 'a table shows a crash loop',
		given: { pods: [rowOf('0/1', 'CrashLoopBackOff')] },
		findings: [{ severity: 'error', data: { state: '0/1 CrashLoopBackOff' } }],
	}),
	scene(probeFails, [{ pods: [web, unreadyAt(8080)] }], {
		name: 'the probe has a port that the container does not declare',
		given: { pods: [unreadyAt(9090)] },
		findings: [{ severity: 'error', data: { container: 'main', probe: 'readinessProbe' } }],
	}),
	scene(
		quotaUsedUp,
		[
			{
				resourceQuotas: [
					quotaWith({ services: '3', secrets: '0', pods: '2' }, { services: '2', secrets: '0', pods: '2' }),
				],
			},
		],
		{
			name: 'no further Service is allowed',
			given: { resourceQuotas: [quotaWith({ services: '3' }, { services: '3' })] },
			findings: [
				{
					severity: 'warning',
					message: /used up \(services: 3\)/,
					anchor: 'ResourceQuota/default/team spec.hard.services',
				},
			],
		},
	),
	scene(
		containerWaiting,
		[{ pods: [web, podOf('new', waitingFor('ContainerCreating', ''))] }],
		{
			name: 'a container keeps crashing',
			given: { pods: [podOf('web', { running: crashing({ exitCode: 127 }) })] },
			findings: [
				{
					severity: 'error',
					data: { container: 'main', image: undefined, reason: 'CrashLoopBackOff' },
					message: /with code 127.*command was not/,
				},
			],
		},
		{
			name: 'an image cannot be pulled',
			given: {
				pods: ['b7zsp', 'x2kvq'].map(suffix =>
					podOf(`web-6d5f7c8b9d-${suffix}`, {
						...waitingFor('ImagePullBackOff', 'manifest unknown'),
						meta: { labels: { ...labels, 'pod-template-hash': '6d5f7c8b9d' }, ownerReferences: [deploymentOwner] },
					}),
				),
			},
			findings: [
				{
					severity: 'error',
					message:
						/Deployment\/default\/web \(web-6d5f7c8b9d-b7zsp, web-6d5f7c8b9d-x2kvq\): .*cannot be pulled.*manifest unknown/,
					anchor: 'Deployment.apps/default/web spec.template.spec.containers.0.image',
				},
			],
		},
	),
	scene(containerOutOfMemory, [{ pods: [web] }], {
		name: 'a container was killed',
		given: { pods: [podOf('web', { running: restarted({ reason: 'OOMKilled', exitCode: 137 }) })] },
		findings: [{ severity: 'warning', message: /container main.*of memory/ }],
	}),
	scene(
		podStuckCreating,
		[
			{
				pods: [
					podOf('new', { phase: 'Pending', ...waitingFor('ContainerCreating', ''), status: { startTime: ago(1) } }),
				],
			},
		],
		{
			name: 'a mount fails',
			given: {
				pods: [starting],
				kubeEvents: [kubeEventOf('FailedMount', starting, 'no such share'), kubeEventOf('Pulled', starting, 'x')],
			},
			findings: [{ severity: 'error', message: /slow does not start: FailedMount: no such share/ }],
		},
		{
			name: 'no event has the cause',
			given: { pods: [starting] },
			findings: [{ severity: 'error', message: /does not start: no event shows the/ }],
		},
	),
	scene(podUnschedulable, [{ pods: [web, pending('0/1 nodes are available', 1)] }], {
		name: 'no node has enough CPU',
		given: { pods: [pending('0/1 nodes are available: 1 Insufficient cpu.', 20)] },
		findings: [{ severity: 'warning', message: /scheduled: 0\/1 nodes are available: 1 Insufficient cpu/ }],
	}),
	scene(podNotReady, [{ pods: [web] }], {
		name: 'a running pod is unready',
		given: { pods: [podOf('web', { states: { Ready: ['False', 'ContainersNotReady', 'unready'] } })] },
		findings: [{ severity: 'warning', message: /not ready: unready/ }],
	}),
	scene(podStuckTerminating, [{ pods: [web], nodes: [w1] }], {
		name: 'a finalizer remains',
		given: { pods: [podOf('web', { meta: doomed })], nodes: [w1] },
		findings: [{ severity: 'warning', message: /for the finalizers example\.org\/hold/ }],
	}),
	scene(failedPodsLeft, [{ pods: [web] }], {
		name: 'a pod was evicted',
		given: { pods: [failedPod('Evicted', 'The node was low on resource: memory.')] },
		findings: [{ severity: 'warning', message: /left failed: Evicted: The node was low/ }],
	}),
	scene(containerRestartsOften, [{ pods: [podOf('web', { running: restarted({}, 3) })] }], {
		name: 'a container restarted nine times',
		given: { pods: [podOf('web', { running: restarted({}, 9) })] },
		findings: [{ severity: 'warning', message: /restarted 9 times; it.*with code 1/ }],
	}),
	scene(
		rolloutStuck,
		[
			{
				deployments: [
					workloadOfKind('Deployment', { conditions: conditionsAs({ Progressing: 'True', Available: 'True' }) }),
				],
				daemonSets: [workloadOfKind('DaemonSet', daemonStatus(2, 2))],
			},
		],
		{
			name: 'a Deployment missed its deadline',
			given: {
				deployments: [
					workloadOfKind('Deployment', {
						conditions: conditionsAs({ Progressing: ['False', 'ProgressDeadlineExceeded', 'timed out progressing'] }),
					}),
				],
			},
			findings: [{ severity: 'error', message: /Deployment\/default\/web.*timed out/ }],
		},
		{
			name: 'a StatefulSet is partly ready',
			given: { statefulSets: [workloadOfKind('StatefulSet', { replicas: 3, readyReplicas: 1 })] },
			findings: [{ severity: 'warning', message: /StatefulSet\/default\/web has 1 of 3 pods ready/ }],
		},
	),
	scene(podsRefused, [{ kubeEvents: [kubeEventOf('FailedCreate', w1, 'x')] }], {
		name: 'a quota is exceeded',
		given: {
			kubeEvents: [
				kubeEventOf(
					'FailedCreate',
					namespacedOf('apps/v1', 'ReplicaSet', 'web-1'),
					'pods "web-1-x" is forbidden: exceeded quota: small',
				),
			],
		},
		findings: [{ severity: 'error', message: /ReplicaSet\/default\/web-1 cannot.*pods/ }],
	}),
	scene(
		podsNotCreated,
		[
			{ deployments: [availableSince(10)], pods: [web] },
			{ deployments: [availableSince(0)] },
			{ deployments: [availableSince(10, 0)] },
		],
		{
			name: 'the controller does not replace deleted pods',
			given: { deployments: [availableSince(10)] },
			findings: [{ severity: 'error', message: /Deployment\/default\/web has no pods/ }],
		},
	),
	scene(jobFailed, [{ jobs: [namespacedOf('batch/v1', 'Job', 'backup', { spec: jobSpec, status: {} })] }], {
		name: 'the backoff limit is reached',
		given: { jobs: [namespacedOf('batch/v1', 'Job', 'backup', { spec: jobSpec, status: failedJob() })] },
		findings: [{ severity: 'error', message: /backup failed: BackoffLimitExceeded/ }],
	}),
	scene(
		autoscalerStuck,
		[{ horizontalPodAutoscalers: [autoscalerOf({ AbleToScale: 'True', ScalingActive: 'True' })] }],
		{
			name: 'metrics are missing',
			given: {
				horizontalPodAutoscalers: [
					autoscalerOf({ AbleToScale: 'True', ScalingActive: ['False', 'FailedGetResourceMetric', 'no metrics'] }),
				],
			},
			findings: [{ severity: 'warning', data: { condition: 'ScalingActive' }, message: /no metrics/ }],
		},
	),
	scene(
		disruptionBudgetBlocks,
		[{ podDisruptionBudgets: [budgetOf('web', { minAvailable: 1 }, 1, 2)], pods: [web] }],
		{
			name: 'it requires every pod',
			given: { podDisruptionBudgets: [budgetOf('web', { minAvailable: 2 }, 0, 2)], pods: [web] },
			findings: [
				{
					severity: 'warning',
					message: /all of its 2 pods/,
					anchor: 'PodDisruptionBudget.policy/default/web spec.minAvailable',
				},
			],
		},
		{
			name: 'a node is being drained',
			given: {
				podDisruptionBudgets: [budgetOf('web', { maxUnavailable: 1 }, 0)],
				pods: [web],
				nodes: [nodeOf('w-1', { spec: { unschedulable: true } })],
			},
			findings: [
				{
					severity: 'error',
					message: /none can be evicted now/,
					anchor: 'PodDisruptionBudget.policy/default/web spec.maxUnavailable',
				},
			],
		},
		{
			name: 'no healthy pod is spare',
			given: { podDisruptionBudgets: [budgetOf('web', { minAvailable: 1 }, 0)], pods: [web] },
			findings: [
				{
					severity: 'warning',
					message: /has 1 healthy pod and.*1/,
					anchor: 'PodDisruptionBudget.policy/default/web spec.minAvailable',
				},
			],
		},
	),
	scene(disruptionBudgetsOverlap, [{ podDisruptionBudgets: [budgetOf('web', { minAvailable: 1 }, 1)], pods: [web] }], {
		name: 'two budgets select one pod',
		given: {
			podDisruptionBudgets: [budgetOf('a', { minAvailable: 1 }, 1), budgetOf('b', { minAvailable: 1 }, 1)],
			pods: [web],
		},
		findings: [{ severity: 'warning', message: /is selected by several PodDisruptionBudgets \(a, b\)/ }],
	}),
	scene(
		disruptionBudgetAboveAutoscaler,
		[
			{
				podDisruptionBudgets: [budgetOf('web', { minAvailable: 1 }, 1)],
				horizontalPodAutoscalers: [autoscalerOf({}, 2)],
				deployments: [workloadOfKind('Deployment')],
			},
		],
		{
			name: 'it requires the minimum of replicas',
			given: {
				podDisruptionBudgets: [budgetOf('web', { minAvailable: 2 }, 1)],
				horizontalPodAutoscalers: [autoscalerOf({}, 2)],
				deployments: [workloadOfKind('Deployment')],
			},
			findings: [
				{
					severity: 'warning',
					message: /2.*pods.*scales down to 2/,
					anchor: 'PodDisruptionBudget.policy/default/web spec.minAvailable',
				},
			],
		},
	),
	scene(
		referenceMissing,
		[
			{
				deployments: [
					workloadOfKind(
						'Deployment',
						{},
						{ template: template({ volumes: [{ name: 'v', secret: { secretName: 'there' } }] }) },
					),
				],
				secrets: [namespacedOf('v1', 'Secret', 'there')],
			},
		],
		{
			name: 'a Secret is missing',
			given: {
				deployments: [
					workloadOfKind(
						'Deployment',
						{},
						{
							template: template({
								volumes: [
									{ name: 'v', secret: { secretName: 'gone' } },
									{ name: 'o', secret: { secretName: 'maybe', optional: true } },
								],
							}),
						},
					),
				],
			},
			findings: [{ severity: 'error', data: { kind: 'Secret', name: 'gone' } }],
		},
	),
	scene(
		configurationMissing,
		[
			{
				deployments: [
					workloadOfKind(
						'Deployment',
						{},
						{
							template: template({
								serviceAccountName: 'robot',
								volumes: [
									{ name: 'v', configMap: { name: 'there' } },
									{ name: 'o', configMap: { name: 'maybe', optional: true } },
								],
							}),
						},
					),
				],
				configMapNames: [namespacedOf('v1', 'ConfigMap', 'there')],
				serviceAccounts: [namespacedOf('v1', 'ServiceAccount', 'robot')],
			},
		],
		{
			name: 'three objects are missing',
			given: {
				deployments: [
					workloadOfKind(
						'Deployment',
						{},
						{
							template: template({
								serviceAccountName: 'robot',
								volumes: [{ name: 'p', projected: { sources: [{ configMap: { name: 'gone' } }] } }],
								resourceClaims: [{ name: 'gpu', resourceClaimTemplateName: 'one-gpu' }],
							}),
						},
					),
				],
			},
			findings: [
				{ severity: 'error', message: /ConfigMap gone, which/ },
				{ severity: 'error', message: /ServiceAccount robot, which/ },
				{ severity: 'error', message: /ResourceClaimTemplate one-gpu, which.*not/ },
			],
		},
	),
	scene(podsNotScheduled, [{ pods: [podOf('web'), unseenPod(1)] }], {
		name: 'no scheduler has seen the pod',
		given: { pods: [unseenPod(3)] },
		findings: [{ severity: 'error', message: /new is still waiting for default-scheduler/ }],
	}),
];

function daemonStatus(wanted: number, ready: number): Readonly<Record<string, Json>> {
	return {
		desiredNumberScheduled: wanted,
		currentNumberScheduled: wanted,
		numberMisscheduled: 0,
		numberReady: ready,
		observedGeneration: 1,
	};
}

function failedJob(): Readonly<Record<string, Json>> {
	const [failed] = ['Failed'].map(type => ({
		type,
		status: 'True',
		reason: 'BackoffLimitExceeded',
		message: 'Job has reached the specified backoff limit',
		lastTransitionTime: ago(30),
	}));
	return {
		startTime: ago(60),
		failed: 1,
		conditions: [{ type: 'FailureTarget', status: 'True', lastTransitionTime: ago(30) }, failed ?? {}],
	};
}
