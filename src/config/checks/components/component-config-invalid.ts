import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, setFix, sitesAt, textsAt, type Site } from '../../analysis/config-tree.ts';
import { notOneOf } from '../../analysis/not-one-of.ts';
import { judgeReservedMemory } from '../../schema/flags/reserved-memory.ts';
import { typeProblem } from '../../schema/flags/value-types.ts';
import { nearest } from '../../../base/nearest.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { asRemoved, asUnknown, isTypo, schemaGapOf, type Gap } from '../../schema/coverage.ts';
import { kubernetesOf } from '../../schema/targets.ts';

const stages = 'RequestReceived ResponseStarted ResponseComplete Panic';
const levels = 'privileged baseline restricted';
/** `v1.N` stands for every minor version. */
const versions = 'latest v1.N';

/** Allowed values by kind and field. Source: the validation of Kubernetes 1.38. */
const allowed: Readonly<Record<string, Readonly<Record<string, string>>>> = {
	'apiserver/Policy': {
		'rules.*.level': 'None Metadata Request RequestResponse',
		'omitStages.*': stages,
		'rules.*.omitStages.*': stages,
	},
	'apiserver/PodSecurityConfiguration': {
		...{ 'defaults.enforce': levels, 'defaults.audit': levels, 'defaults.warn': levels },
		...{ 'defaults.enforce-version': versions, 'defaults.audit-version': versions, 'defaults.warn-version': versions },
	},
	'apiserver/AuthorizationConfiguration': {
		'authorizers.*.type': 'Webhook Node RBAC ABAC AlwaysAllow AlwaysDeny',
		'authorizers.*.webhook.failurePolicy': 'NoOpinion Deny',
		'authorizers.*.webhook.connectionInfo.type': 'KubeConfigFile InClusterConfig',
	},
	'kubelet/KubeletConfiguration': {
		'memorySwap.swapBehavior': 'NoSwap LimitedSwap UnlimitedSwap WorkloadControlledSwap',
		configMapAndSecretChangeDetectionStrategy: 'Get Cache Watch',
	},
	'kubescheduler/KubeSchedulerConfiguration': { 'leaderElection.resourceLock': 'leases' },
};

/** Plugins of Kubernetes. Others can be in a scheduler of the user. */
const schedulerPlugins = (
	'PrioritySort DefaultBinder DefaultPreemption DeferredPodScheduling DynamicResources GangScheduling ImageLocality InterPodAffinity NodeAffinity ' +
	'NodeDeclaredFeatures NodeName NodePorts NodeResourcesBalancedAllocation NodeResourcesFit NodeUnschedulable NodeVolumeLimits ' +
	'PodTopologySpread SchedulingGates TaintToleration VolumeBinding VolumeRestrictions VolumeZone'
).split(' ');
const removedPlugins =
	/^(?:NodeResources(?:Least|Most)Allocated|RequestedToCapacityRatio|NodeLabel|ServiceAffinity|NodePreferAvoidPods|(?:AzureDisk|Cinder|EBS|GCEPD)Limits)$/;

/** The API server, the scheduler and the kubelet validate their configuration files at startup, and exit if one is invalid. */
export default configCheck({
	id: 'config/component-config-invalid',
	title: 'Configuration file of a component is invalid',
	remedy: 'Correct the value. The component does not start with it.',
	severity: 'error',
	kinds: [...Object.keys(allowed), 'apiserver/AdmissionConfiguration'],
	*each(root, around) {
		const gap = schemaGapOf(around);
		// The last scheduler that read these versions still had other locks.
		const isOld = /^kubescheduler\.config\.k8s\.io\/v1(?:alpha\d|beta1)$/.test(root.document.apiVersion);
		for (const [pattern, words] of Object.entries((!isOld && allowed[root.document.kind]) || {})) {
			const values = words.split(' ');
			for (const site of textsAt(root, pattern)) {
				if (!values.includes(site.text.replace(/^v1\.\d+$/, 'v1.N'))) {
					const isMistyped = isTypo(site.text, nearest(site.text, values));
					yield asUnknown(notOneOf(site, values), gap?.kind === 'unversioned' ? undefined : gap, isMistyped);
				}
			}
		}
		for (const site of textsAt(root, 'memorySwap.swapBehavior').filter(({ text }) => text === 'UnlimitedSwap')) {
			const problem = problemAt(site, t('"{0}" was removed in Kubernetes {1}.', site.text, '1.30'));
			yield* kubernetesOf(around.bundle, around.targets).version.minor < 30
				? []
				: [asRemoved(problem, gap, site.text, 30)];
		}
		yield* judgeRules(root);
		yield* judgeScheduler(root, gap, kubernetesOf(around.bundle, around.targets).version.minor);
		yield* judgeKubelet(root);
		yield* judgeReservedMemory(root, around);
	},
});

/** Each rule of an audit policy requires a level, and is for resources or for other URLs. */
function* judgeRules(root: Site): Generator<Outcome> {
	for (const rule of root.document.kind === 'apiserver/Policy' ? sitesAt(root, ['rules', '*']) : []) {
		const urls = fieldAt(rule, 'nonResourceURLs');
		if (rule.node.kind === 'map' && !fieldAt(rule, 'level')) {
			yield problemAt(rule, t('"{0}" is required.', 'level'), { part: 'key' });
		}
		if (urls && (fieldAt(rule, 'resources') ?? fieldAt(rule, 'namespaces'))) {
			yield problemAt(urls, t('"{0}" and "{1}" cannot be used together.', 'nonResourceURLs', 'resources'), {
				part: 'key',
			});
		}
	}
}

/** Rules that the tables of flags do not have. */
function* judgeKubelet(root: Site): Generator<Outcome> {
	for (const size of textsAt(root, 'containerLogMaxSize')) {
		const problem = typeProblem('quantity', size.text);
		if (problem !== undefined) {
			yield problemAt(size, problem);
		}
	}
}

function* judgeScheduler(root: Site, gap: Gap | undefined, minor: number): Generator<Outcome> {
	for (const path of ['percentageOfNodesToScore', 'profiles.*.percentageOfNodesToScore']) {
		for (const site of sitesAt(root, path.split('.')).flatMap(each => scalarOf(each) ?? [])) {
			if (site.node.type === 'int' && !(Number(site.text) >= 0 && Number(site.text) <= 100)) {
				yield problemAt(site, t('{0} is not between 0 and 100.', site.text));
			}
		}
	}
	const names = new Set<string>();
	for (const profile of sitesAt(root, ['profiles', '*'])) {
		const site = scalarOf(fieldAt(profile, 'schedulerName'));
		const name = site?.text ?? 'default-scheduler';
		if (names.has(name)) {
			yield problemAt(site ?? profile, t('"{0}" is already defined above.', name));
		}
		names.add(name);
	}
	yield* judgePlugins(root, gap, minor);
}

function* judgePlugins(root: Site, gap: Gap | undefined, minor: number): Generator<Outcome> {
	for (const site of textsAt(root, 'profiles.*.plugins.*.enabled.*.name', 'profiles.*.plugins.*.disabled.*.name')) {
		const meant = schedulerPlugins.includes(site.text) ? undefined : nearest(site.text, schedulerPlugins, 2);
		if (removedPlugins.test(site.text)) {
			// The scheduler ignores a disabled plugin that it does not have. The volume limits were removed last, in 1.32.
			const isInUse = site.path.includes('enabled') && root.document.apiVersion.endsWith('/v1');
			const problem = problemAt(site, t('The plugin "{0}" was removed from Kubernetes.', site.text));
			if (isInUse && !site.text.endsWith('Limits')) {
				yield problem;
			} else if (isInUse && (gap?.kind === 'unversioned' || minor >= 32)) {
				yield asRemoved(problem, gap, site.text, 32);
			}
		} else if (meant !== undefined) {
			yield problemAt(site, t('"{0}" does not exist. Did you mean "{1}"?', site.text, meant), {
				fix: setFix(t('Use "{0}"', meant), site, meant),
			});
		}
	}
}
