import { t } from '../../base/localize.ts';
import { kubectl, manual, type Call, type ManualStep, type Step, type Word } from '../../model/action.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import type { PodFailure } from '../analysis/backends.ts';
import { keyOf, lookUp, namedOf, topWorkload, type Lists, type Named } from '../analysis/lookup.ts';
import { mayHaveEarlierRevision } from '../analysis/workloads/revisions.ts';

/** Saved output may not show the namespace. It was then that of the context. */
export function scopeOf(namespace: string | undefined): string[] {
	return namespace === undefined ? [] : [`--namespace=${namespace}`];
}

/** `kubectl VERB KIND/NAME …` in the namespace of the object. */
export function onObject(verb: string | readonly string[], object: KubeObject | Named, ...args: readonly Word[]): Call {
	const { kind, namespace, name } = namedOf(object);
	return kubectl(...scopeOf(namespace), ...[verb].flat(), `${kind.toLowerCase()}/${name}`, ...args);
}

export function shortName(object: KubeObject | Named): string {
	const { namespace, name } = namedOf(object);
	return namespace === undefined ? name : `${namespace}/${name}`;
}

export function scaleUp(workload: KubeObject): Step {
	return {
		kind: 'run',
		text: t('Start {0} {1} again.', workload.kind, shortName(workload)),
		results: [{ kind: 'ready', of: keyOf(workload) }],
		calls: [onObject('scale', workload, '--replicas=1')],
	};
}

/** Finds out why a pod fails, and ends a bad rollout. */
export function repairPod(lists: Lists, pod: KubeObject, { log }: Pick<PodFailure, 'log'>): ManualStep[] {
	const previous = log?.isPrevious ? ['--previous'] : [];
	const read = log
		? manual(t("Read the pod's log, and fix what it reports."), {
				calls: [onObject('logs', pod, `--container=${log.container}`, '--tail=50', ...previous)],
			})
		: manual(t("Read the pod's events, and fix what they report."), { calls: [onObject('describe', pod)] });
	const workload = lookUp(lists, topWorkload(lists, namedOf(pod)));
	if (!workload || workload.kind === 'Pod' || workload.kind === 'Job' || !mayHaveEarlierRevision(lists, workload)) {
		return [read];
	}
	const undo = manual(
		t('If it has been failing since the last rollout of {0} {1}, roll back.', workload.kind, shortName(workload)),
		{
			calls: [onObject(['rollout', 'undo'], workload)],
		},
	);
	return [read, undo];
}

/** Of many objects with the same fault, this many get evidence and commands. The findings name all. */
export const maxJoined = 5;

/** Each step once, with the commands of all steps that have its text. Changes come first, so that a plan can make them all. */
export function joinSteps<S extends Step>(steps: readonly S[]): S[] {
	const sorted = steps.toSorted((a, b) => Number(!a.changes) - Number(!b.changes));
	return [...Map.groupBy(sorted, ({ text, changes }) => JSON.stringify([text, changes])).values()].flatMap(all => {
		const calls = new Map(all.flatMap(each => each.calls ?? []).map(call => [JSON.stringify(call), call]));
		return all.slice(0, 1).map(first => (calls.size > 0 ? { ...first, calls: [...calls.values()] } : first));
	});
}

/** More would make the commands longer than the rest of the report. */
const maxRetried = 20;

export const retryAnnotation = 'retried-at';

/** A controller doubles its pause after each rejected pod, up to 1,000 s. Any change of its object ends the pause. */
export function retryCreation(workloads: readonly Named[], now: number): Step[] {
	const known = workloads.filter(({ kind }) => /^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|Job)$/.test(kind));
	if (known.length === 0) {
		return [];
	}
	const calls = [...Map.groupBy(known.slice(0, maxRetried), ({ namespace }) => namespace)].map(([namespace, own]) =>
		kubectl(
			...scopeOf(namespace),
			'annotate',
			'--overwrite',
			...own.map(({ kind, name }) => `${kind.toLowerCase()}/${name}`),
			`${retryAnnotation}=${new Date(now).toISOString()}`,
		),
	);
	const text = t(
		'Controllers retry within 17 minutes. A new annotation makes them retry now, without restarting any pod.',
	);
	return [{ kind: 'run', text, calls }];
}
