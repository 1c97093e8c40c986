import { t } from '../../../base/localize.ts';
import { manual, type Step } from '../../../model/action.ts';
import { groupOf } from '../../../model/anchor.ts';
import type { KubeObject } from '../../../model/kubernetes.ts';
import { fieldAnchor } from '../../analysis/problem.ts';
import { failing, reasonWords } from '../checks.ts';
import { resolve, type Family } from '../fleet.ts';
import { clusterApiCondition, clusterApiReference, nodeNameOfMachine } from '../objects.ts';
import { lastChangeOf } from '../progress.ts';
import { inWords, shortName, type Blocker } from './blocker.ts';
import { repeatedErrorOf } from './events.ts';
import { pauseOf } from './pause.ts';
import { errorIn, isError } from './reported.ts';
import { fixByHand, inspect, onObject, referenceTo } from './steps.ts';

const hookKey = /^pre-(?:drain|terminate)\.delete\.hook\.machine\.cluster\.x-k8s\.io/;
/** With this hook, the control plane removes the etcd member of a Machine. */
const etcdHook = 'pre-terminate.delete.hook.machine.cluster.x-k8s.io/kcp-cleanup';

const partPaths: readonly (readonly string[])[] = [
	['infrastructureRef'],
	['bootstrap', 'configRef'],
	['template', 'spec', 'infrastructureRef'],
];

/** Why an object that is being deleted still exists. */
export function deletionOf(family: Family, object: KubeObject, covers: readonly KubeObject[]): Blocker {
	const { cluster, facts } = family;
	const deleting = clusterApiCondition(object, 'Deleting');
	const hookStages = ['PreDrainDeleteHookSucceeded', 'PreTerminateDeleteHookSucceeded'];
	const stage =
		deleting?.status === 'True'
			? deleting
			: ['DrainingSucceeded', 'VolumeDetachSucceeded', ...hookStages].flatMap(type => failing(object, type) ?? [])[0];
	const stageName = stage ? `${stage.type} ${stage.reason}` : '';
	const hooks = Object.keys(object.metadata.annotations ?? {}).filter(
		key =>
			hookKey.test(key) &&
			key !== etcdHook &&
			stageName.includes(key.startsWith('pre-drain') ? 'PreDrain' : 'PreTerminate'),
	);
	const leaving = partPaths
		.map(path => resolve(facts, clusterApiReference(object, 'spec', ...path)))
		.find(part => part?.metadata.deletionTimestamp !== undefined);
	const pause = leaving && pauseOf(cluster, leaving, [leaving]);
	if (pause) {
		return { ...pause, covers: [...covers, object] };
	}
	const holder = leaving ?? object;
	const isProvided = groupOf(holder.apiVersion).startsWith('infrastructure.') || leaving !== undefined;
	const error = isProvided ? (errorIn(holder) ?? repeatedErrorOf(facts, holder)) : undefined;
	const isWait = !error && !(stage && !stageName.includes('Drain') && isError(stage));
	const foreign = foreignFinalizersOf(holder);
	const common = {
		kind: 'deletion',
		object,
		effect:
			cluster.metadata.deletionTimestamp === undefined
				? t('{0} still has a deleted Machine', inWords(cluster))
				: t('{0} is still being deleted', inWords(cluster)),
		evidence: [t('The deletion of {0} began at {1}.', shortName(object), object.metadata.deletionTimestamp ?? '')],
		covers,
		isOutage: false,
		isWait,
		since: error?.lastTransitionTime ?? lastChangeOf(leaving ? [object, leaving] : [object]),
	} as const;
	if (hooks[0] !== undefined) {
		const because = t('{0} waits for the deletion hook {1}', shortName(object), hooks.join(', '));
		const anchor = fieldAnchor(object, 'metadata', 'annotations', hooks[0]);
		return { ...common, because, heldBy: hooks.join(), anchor, action: hookSteps(object, hooks), isUnusual: true };
	}
	if (foreign.length > 0) {
		const because = t('{0} waits for its finalizers: {1}', shortName(holder), foreign.join(', '));
		const heldBy = `${shortName(holder)} ${foreign.join()}`;
		return { ...common, because, heldBy, action: finalizerSteps(holder, foreign), isWait: true, isUnusual: true };
	}
	const reason = error ?? stage;
	const finalizers = (object.metadata.finalizers ?? []).join(', ');
	return {
		...common,
		heldBy: reason ? `${shortName(error ? holder : object)} ${reasonWords(reason)}` : finalizers,
		because: reason
			? t('{0} reports {1}', shortName(error ? holder : object), reasonWords(reason))
			: t('{0} waits for its finalizers: {1}', shortName(object), finalizers),
		action: stageName.includes('Draining')
			? [inspect(family, referenceTo(object)), drainStep(object)]
			: [inspect(family, referenceTo(holder)), fixByHand()],
	};
}

/** The finalizers of other controllers, once Cluster API, the provider and the garbage collector have removed theirs. */
function foreignFinalizersOf({ apiVersion, metadata: { finalizers = [] } }: KubeObject): readonly string[] {
	const domain = groupOf(apiVersion).split('.').slice(-2).join('.');
	const isOwn = (name: string) => name.includes('x-k8s.io') || name.includes(domain) || !name.includes('.');
	return finalizers.some(isOwn) ? [] : finalizers;
}

function finalizerSteps(object: KubeObject, finalizers: readonly string[]): Step[] {
	const path = '/metadata/finalizers';
	const patch = JSON.stringify([
		{ op: 'test', path, value: finalizers },
		{ op: 'remove', path },
	]);
	return [
		manual(t('The name of a finalizer shows its controller. Make that controller finish its work.'), {
			calls: [onObject('describe', object)],
		}),
		manual(t('Only if that controller is gone and its work is done or not needed, remove the finalizers.'), {
			calls: [onObject('patch', object, '--type=json', '--patch', patch)],
			warning: t('What that controller would release, such as an address or a virtual machine, stays behind.'),
		}),
	];
}

function hookSteps(machine: KubeObject, hooks: readonly string[]): Step[] {
	return [
		manual(t('The value of the annotation names the owner of the hook. Make that controller finish its work.'), {
			calls: [onObject('get', machine, '--output=jsonpath={.metadata.annotations}')],
		}),
		manual(t('Only if that controller is gone and its work is done or not needed, remove the hook.'), {
			calls: [onObject('annotate', machine, ...hooks.map(hook => `${hook}-`))],
			warning: t('The deletion continues at once and destroys the host and its disks. This cannot be undone.'),
		}),
	];
}

function drainStep(machine: KubeObject): Step {
	return manual(
		t(
			'In the workload cluster, let the named pods leave node {0}: add replicas until their PodDisruptionBudget allows an eviction, or fix the pods that do not terminate.',
			nodeNameOfMachine(machine) ?? machine.metadata.name,
		),
	);
}
