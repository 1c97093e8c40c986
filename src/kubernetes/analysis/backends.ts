import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { Facts } from '../../model/facts.ts';
import { conditionOf, jsonEntriesOf, numberOf, type KubeObject, type PodLog } from '../../model/kubernetes.ts';
import { lastErrorIn } from './applications/last-error.ts';
import { podLabelsOf } from './dependency-graph.ts';
import { endWords, isLost } from './endings.ts';
import { keyOf, lookUp, type Lists } from './lookup.ts';
import { isReady } from './nodes.ts';
import { containerStatusesOf, isRunning, nodeNameOf, phaseOf, type Termination } from './pods.ts';
import { isFinished } from './recovery.ts';
import { refusalsOf } from './workloads/refusals.ts';
import { inNamespace, podsSelected, selects } from './selectors.ts';
import { isOlder } from './time.ts';

/** What stands behind a Service. */
export interface Backend {
	readonly pods: readonly KubeObject[];
	readonly workloads: readonly KubeObject[];
}

export function backendOf(lists: Lists, service: KubeObject): Backend {
	const entries = jsonEntriesOf(service, 'spec', 'selector');
	if (entries.length === 0) {
		return { pods: [], workloads: [] };
	}
	const [{ namespace }, selector] = [service.metadata, { matchLabels: Object.fromEntries(entries) }];
	return {
		pods: podsSelected(lists.pods?.objects ?? [], namespace, selector).filter(
			pod => !isFinished(pod) && pod.metadata.deletionTimestamp === undefined,
		),
		workloads: [lists.deployments, lists.statefulSets, lists.daemonSets]
			.flatMap(list => inNamespace(list?.objects ?? [], namespace))
			.filter(workload => selects(selector, podLabelsOf(workload))),
	};
}

export function isScaledToZero(workload: KubeObject): boolean {
	return numberOf(workload, 'spec', 'replicas') === 0;
}

const refusalsByWorkload = memoize(
	(lists: Lists) => new Map(refusalsOf(lists).map(({ workload, message }) => [keyOf(workload), message])),
);

export function refusalOf(lists: Lists, workload: KubeObject): string | undefined {
	return refusalsByWorkload(lists).get(keyOf(workload));
}

export interface PodFailure {
	/** Completes "its pod NAME …". */
	readonly words: string;
	readonly detail?: string | undefined;
	/** Its container ran, so that its log can show the reason. Otherwise, the fault is outside of the pod. */
	readonly log?: { readonly container: string; readonly isPrevious: boolean } | undefined;
}

/** Why a pod is not ready. */
export function podFailureOf(lists: Lists & Partial<Pick<Facts, 'podLogs'>>, pod: KubeObject): PodFailure {
	const name = nodeNameOf(pod);
	if (name === undefined) {
		return { words: t('is not scheduled'), detail: conditionOf(pod, 'PodScheduled')?.message };
	}
	const node = lookUp(lists, { kind: 'Node', name });
	const statuses = containerStatusesOf(pod).filter(({ ready }) => !ready);
	// A container that was stopped in an orderly way, and runs again, has not crashed.
	const crashed = statuses.find(
		each =>
			each.ended &&
			(each.waiting ? each.waiting.reason === 'CrashLoopBackOff' : !isRunning(each) || each.ended.exitCode !== 0),
	);
	if (node && conditionOf(node, 'Ready')?.status === 'Unknown') {
		return { words: t('is on the node {0}, which is not ready', name) };
	}
	if (crashed?.ended && isLost(crashed.ended) && !crashed.waiting && !isRunning(crashed)) {
		return { words: t('has not started again since the restart of its node') };
	}
	if (crashed) {
		const said = lastWordsOf(lists.podLogs ?? [], pod, crashed.name);
		return {
			words: describeEnd(crashed.ended, said),
			detail: endWords(crashed.ended),
			log: { container: crashed.name, isPrevious: true },
		};
	}
	const waiting = statuses.find(each => each.waiting)?.waiting;
	if (waiting || phaseOf(pod) === 'Pending') {
		const words = waiting ? t('does not start ({0})', waiting.reason) : t('does not start');
		return { words, detail: waiting && wholeMessage(waiting.message) };
	}
	const [unready] = statuses;
	return node && !isReady(node) && !unready
		? { words: t('is on the node {0}, which is not ready', name) }
		: { words: t('is not ready'), log: unready && { container: unready.name, isPrevious: false } };
}

function describeEnd(ended: Termination | undefined, said: string | undefined): string {
	if (ended?.reason === 'OOMKilled') {
		return t('runs out of memory');
	}
	if (ended?.exitCode === 0) {
		return said === undefined ? t('has exited with code 0') : t('has exited with code 0 after "{0}"', said);
	}
	return said === undefined ? t('keeps crashing') : t('keeps crashing with "{0}"', said);
}

/** The last error of a container, if its log was read. */
export function lastWordsOf(logs: readonly PodLog[], { metadata }: KubeObject, container: string): string | undefined {
	const log = logs.find(
		each => each.namespace === metadata.namespace && each.pod === metadata.name && each.container === container,
	);
	return log && lastErrorIn(log.lines, container);
}

/** Quorum default: time for a pod to be scheduled, get its image and become ready. */
export const startMs = 60_000;

/** Whether a pod is new and has not failed yet. */
export function isStarting(pod: KubeObject, now: number): boolean {
	const isClean = containerStatusesOf(pod).every(
		({ restarts, waiting }) => restarts === 0 && /^(?:ContainerCreating|PodInitializing|)$/.test(waiting?.reason ?? ''),
	);
	return isClean && !isOlder(now, pod.metadata.creationTimestamp, startMs);
}
