import { memoize } from '../../base/memoize.ts';
import { conditionOf, itemsOf, numberOf, textOf, fieldOf, type Json, type KubeObject } from '../../model/kubernetes.ts';
import { labelsOf } from './nodes.ts';
import { isOlder } from './time.ts';
import { programOf } from '../../base/shell/shell-words.ts';
import { parseVersion, type Version } from '../../base/version.ts';
import { flagsInContainer } from '../../config/parse/command-line.ts';

export const staticComponents = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

/** Static pods of the control plane; the API server shows them as mirror pods. */
export function controlPlanePods(pods: readonly KubeObject[], component?: string): KubeObject[] {
	return findStaticPods(pods).filter(pod =>
		component === undefined ? staticComponents.some(each => each === componentOf(pod)) : componentOf(pod) === component,
	);
}

/** Whether the cluster lists an API server, and none on another node than the one with these names. */
export function hasOnlyApiServer(names: readonly string[], pods: readonly KubeObject[] = []): boolean {
	const servers = controlPlanePods(pods, 'kube-apiserver');
	return servers.length > 0 && servers.every(pod => names.some(name => name === nodeNameOf(pod)));
}

/** Cached: checks and views look for a dozen pods among tens of thousands, and do so at each poll. */
const findStaticPods = memoize((pods: readonly KubeObject[]) =>
	pods.filter(
		pod => pod.metadata.namespace === 'kube-system' && (labelsOf(pod)['tier'] === 'control-plane' || isMirror(pod)),
	),
);

export function componentOf(pod: KubeObject): string | undefined {
	const component = labelsOf(pod)['component'];
	// The pods of a hosted control plane or an application can have the same labels.
	return component === undefined || statefulSetNameOf(pod) !== undefined ? undefined : component;
}

export function statefulSetNameOf({ metadata }: KubeObject): string | undefined {
	return metadata.ownerReferences?.find(({ kind }) => kind === 'StatefulSet')?.name;
}

/** Mirror pods are owned by their node and have an annotation. */
export function isMirror({ metadata }: KubeObject): boolean {
	return 'kubernetes.io/config.mirror' in (metadata.annotations ?? {});
}

export function nodeNameOf(pod: KubeObject): string | undefined {
	return textOf(pod, 'spec', 'nodeName');
}

const groupByNode = memoize((pods: readonly KubeObject[]) => Map.groupBy(pods, nodeNameOf));

/** Each list is indexed once. */
export function findPodsOnNode(pods: readonly KubeObject[], node: string): readonly KubeObject[] {
	return groupByNode(pods).get(node) ?? [];
}

export function phaseOf(pod: KubeObject): string {
	return textOf(pod, 'status', 'phase') ?? '';
}

export interface ContainerStatus {
	readonly name: string;
	readonly restarts: number;
	/** When the count of restarts began, in RFC 3339. That of a static pod is older than its mirror. */
	readonly countedSince?: string;
	readonly ready: boolean;
	/** Set if the container is not running. */
	readonly waiting?: { readonly reason: string; readonly message: string };
	/** Termination of this run, or of the previous one if the container is waiting or running. */
	readonly ended?: Termination;
	readonly json: Json;
}

export interface Termination {
	readonly reason: string;
	readonly exitCode?: number;
	readonly signal?: number;
	readonly message: string;
	/** RFC 3339; empty if unknown. */
	readonly finishedAt: string;
	/** It ended with a restart of its node. Only `readStatusesAmong` knows that. */
	readonly isWithNode?: boolean;
}

const statusLists = ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses'] as const;

/** Statuses of init, regular, and ephemeral containers. Cached: a dozen checks read tens of thousands of pods. */
export const containerStatusesOf = memoize((pod: KubeObject): readonly ContainerStatus[] =>
	statusLists.flatMap(list => itemsOf(pod, 'status', list)).map(json => containerStatusOf(json, pod)),
);

export function isRunning({ json }: ContainerStatus): boolean {
	return fieldOf(json, 'state', 'running') !== undefined;
}

/** NaN if the container does not run. */
export function findStart({ json }: ContainerStatus): number {
	return Date.parse(textOf(json, 'state', 'running', 'startedAt') ?? '');
}

/** Quorum default: a component of the control plane is ready this long after its start. */
export const componentStartMs = 60_000;

/** Whether a pod is not ready, other than in the first minute of its first run. */
export function hasDroppedOut(pod: KubeObject, now: number): boolean {
	const ready = conditionOf(pod, 'Ready');
	const isStarting = ({ restarts, waiting, ended, json }: ContainerStatus): boolean =>
		restarts === 0 &&
		!ended &&
		(waiting ? ['ContainerCreating', 'PodInitializing'].includes(waiting.reason) : fieldOf(json, 'started') === false);
	if (ready === undefined || ready.status === 'True') {
		return false;
	}
	return !containerStatusesOf(pod).some(isStarting) || isLongUnready(pod, now);
}

/** Whether a pod has not been ready for longer than a start takes. The condition of a replaced static pod keeps its time. */
export function isLongUnready(pod: KubeObject, now: number): boolean {
	const ready = conditionOf(pod, 'Ready');
	const times = [ready?.lastTransitionTime, pod.metadata.creationTimestamp].filter(Boolean);
	return ready?.status !== 'True' && times.length > 0 && times.every(time => isOlder(now, time, componentStartMs));
}

function containerStatusOf(json: Json, pod: KubeObject): ContainerStatus {
	const restarts = numberOf(json, 'restartCount') ?? 0;
	const countedSince = restarts > 0 && !isMirror(pod) && textOf(pod, 'status', 'startTime');
	const waiting = textOf(json, 'state', 'waiting', 'reason');
	const ended = terminationOf(fieldOf(json, 'state', 'terminated') ?? fieldOf(json, 'lastState', 'terminated'));
	return {
		name: textOf(json, 'name') ?? '',
		restarts,
		...(countedSince && { countedSince }),
		ready: fieldOf(json, 'ready') === true,
		...(waiting !== undefined && {
			waiting: { reason: waiting, message: textOf(json, 'state', 'waiting', 'message') ?? '' },
		}),
		...(ended && { ended }),
		json,
	};
}

function terminationOf(json: Json | undefined): Termination | undefined {
	if (json === undefined) {
		return undefined;
	}
	const [exitCode, signal] = [numberOf(json, 'exitCode'), numberOf(json, 'signal')];
	return {
		reason: textOf(json, 'reason') ?? '',
		...(exitCode !== undefined && { exitCode }),
		...(signal !== undefined && { signal }),
		message: textOf(json, 'message') ?? '',
		finishedAt: textOf(json, 'finishedAt') ?? '',
	};
}

export function containersOf(spec: Json | undefined): readonly Json[] {
	return [...itemsOf(spec, 'initContainers'), ...itemsOf(spec, 'containers')];
}

/** The effective flags of a container's program, from its command and its variables. */
export function containerFlags(container: Json | undefined): Readonly<Record<string, string>> {
	const words = ['command', 'args'].flatMap(key => itemsOf(container, key)).filter(word => typeof word === 'string');
	const isStarted = words[0]?.startsWith('-') === false;
	const program = isStarted ? programOf(words[0]) : (textOf(container, 'name') ?? '');
	const env = itemsOf(container, 'env').map(each => ({
		name: textOf(each, 'name') ?? '',
		value: textOf(each, 'value'),
	}));
	return flagsInContainer(program, isStarted ? words.slice(1) : words, env);
}

export function flagsOf(pod: KubeObject): Readonly<Record<string, string>> {
	return containerFlags(fieldOf(pod, 'spec', 'containers', 0));
}

export function imageOf(pod: KubeObject): string {
	return textOf(pod, 'spec', 'containers', 0, 'image') ?? '';
}

/** `1.36.2` for `registry.k8s.io/kube-proxy:v1.36.2`; undefined if the tag is not a version. */
export function imageVersionOf(image: string): Version | undefined {
	const [, tag = ''] = /:([^:/@]+)(?:@.*)?$/.exec(image) ?? [];
	return parseVersion(tag);
}
