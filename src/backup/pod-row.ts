import { memoize } from '../base/memoize.ts';
import { conditionOf, fieldOf, itemsOf, numberOf, textOf, type Json, type KubeObject } from '../model/kubernetes.ts';

/** The container columns of `kubectl get pods`. */
export interface PodRow {
	readonly ready: number;
	readonly containers: number;
	readonly status: string;
	readonly restarts: number;
	/** RFC 3339 time of the last restart. */
	readonly restartedAt?: string;
}

/** Like the API server: uses the first unfinished init container, then the containers in reverse order. */
export const podRowOf = memoize((pod: KubeObject): PodRow => {
	const inits = itemsOf(pod, 'spec', 'initContainers');
	const sidecars = new Set(inits.filter(isSidecar).map(each => textOf(each, 'name')));
	const initStatuses = itemsOf(pod, 'status', 'initContainerStatuses');
	const sidecarStatuses = initStatuses.filter(each => sidecars.has(textOf(each, 'name')));
	const blocking = initStatuses.findIndex(each => !isInitDone(each, sidecars));
	const isInitialized = blocking < 0 || conditionOf(pod, 'Initialized')?.status === 'True';
	const statuses = itemsOf(pod, 'status', 'containerStatuses');
	const counted = isInitialized ? [...sidecarStatuses, ...statuses] : initStatuses;
	const running = isInitialized ? statuses.filter(isReadyAndRunning) : [];
	const restartedAt = counted
		.map(each => textOf(each, 'lastState', 'terminated', 'finishedAt') ?? '')
		.sort()
		.at(-1);
	const reason = isInitialized
		? reasonOfContainers(pod, statuses, running.length > 0)
		: reasonOfInit(initStatuses[blocking], `${blocking}/${inits.length}`);
	return {
		ready: running.length + sidecarStatuses.filter(each => fieldOf(each, 'ready') === true).length,
		containers: itemsOf(pod, 'spec', 'containers').length + sidecars.size,
		status: isTerminating(pod) ? 'Terminating' : reason,
		restarts: counted.reduce<number>((sum, each) => sum + (numberOf(each, 'restartCount') ?? 0), 0),
		...(restartedAt && { restartedAt }),
	};
});

function isSidecar(container: Json): boolean {
	return textOf(container, 'restartPolicy') === 'Always';
}

function isInitDone(status: Json, sidecars: ReadonlySet<string | undefined>): boolean {
	const isStarted = sidecars.has(textOf(status, 'name')) && fieldOf(status, 'started') === true;
	return isStarted || numberOf(status, 'state', 'terminated', 'exitCode') === 0;
}

function isReadyAndRunning(status: Json): boolean {
	return fieldOf(status, 'ready') === true && Boolean(fieldOf(status, 'state', 'running'));
}

function isTerminating({ metadata, status }: KubeObject): boolean {
	const isOver = ['Succeeded', 'Failed'].includes(textOf(status, 'phase') ?? '');
	return Boolean(metadata.deletionTimestamp) && !isOver;
}

function reasonOfInit(status: Json | undefined, progress: string): string {
	const waiting = textOf(status, 'state', 'waiting', 'reason');
	const reason = reasonOfEnd(status) ?? (waiting === 'PodInitializing' ? undefined : waiting);
	return `Init:${reason ?? progress}`;
}

function reasonOfContainers(pod: KubeObject, statuses: readonly Json[], isAnyRunning: boolean): string {
	const phase = textOf(pod, 'status', 'reason') || textOf(pod, 'status', 'phase') || 'Unknown';
	const isGated = conditionOf(pod, 'PodScheduled')?.reason === 'SchedulingGated';
	const reasons = statuses.map(each => textOf(each, 'state', 'waiting', 'reason') || reasonOfEnd(each));
	const reason = reasons.find(each => each !== undefined) ?? (isGated ? 'SchedulingGated' : phase);
	if (reason !== 'Completed' || !isAnyRunning) {
		return reason;
	}
	return conditionOf(pod, 'Ready')?.status === 'True' ? 'Running' : 'NotReady';
}

function reasonOfEnd(status: Json | undefined): string | undefined {
	const ended = fieldOf(status, 'state', 'terminated');
	if (!ended) {
		return undefined;
	}
	const signal = numberOf(ended, 'signal');
	return textOf(ended, 'reason') || (signal ? `Signal:${signal}` : `ExitCode:${numberOf(ended, 'exitCode') ?? 0}`);
}
