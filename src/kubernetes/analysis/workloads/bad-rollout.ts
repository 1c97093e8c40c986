import { memoize } from '../../../base/memoize.ts';
import { isObject } from '../../../base/shapes.ts';
import type { RollBack } from '../../../model/changes/object-change.ts';
import type { YamlPath } from '../../../model/finding.ts';
import {
	coversInDetail,
	fieldOf,
	isWhole,
	itemsOf,
	jsonEntriesOf,
	numberOf,
	referenceOf,
	textOf,
	type Json,
	type KubeObject,
} from '../../../model/kubernetes.ts';
import { lookUp, namedOf, topWorkload, type Lists } from '../lookup.ts';
import { labelsOf } from '../nodes.ts';
import { controllerOf } from '../owners.ts';
import { containersOf } from '../pods.ts';
import { isFinished, isPodReady } from '../recovery.ts';
import { inNamespace } from '../selectors.ts';
import { keepsHistory, readRevisionNumber } from './revisions.ts';

/** No pod of the newest revision is ready, but all pods of an earlier one are. */
export interface BadRollout {
	readonly change: RollBack;
	/** Of the failing pods. Missing for a DaemonSet. */
	readonly revision?: number;
	/** The pod specs that work and that fail. */
	readonly before: Json | undefined;
	readonly after: Json | undefined;
	/** Where they differ. Empty if only values of environment variables do, which are not read. */
	readonly paths: readonly YamlPath[];
}

const byController = memoize((objects: readonly KubeObject[]) =>
	Map.groupBy(
		objects.filter(each => each.metadata.deletionTimestamp === undefined && !isFinished(each)),
		each => controllerOf(each)?.uid,
	),
);

function listOwned(list: Lists['pods'], { metadata }: KubeObject): readonly KubeObject[] {
	return byController(inNamespace(list?.objects ?? [], metadata.namespace)).get(metadata.uid) ?? [];
}

/** Whether the pods of a workload follow a change of its template by themselves. A StatefulSet keeps a pod that is not ready. */
export function followsTemplate(workload: KubeObject): boolean {
	return (
		/^(?:Deployment|DaemonSet)$/.test(workload.kind) &&
		isWhole(workload) &&
		workload.metadata.deletionTimestamp === undefined &&
		numberOf(workload, 'status', 'observedGeneration') === workload.metadata.generation &&
		fieldOf(workload, 'spec', 'paused') !== true &&
		textOf(workload, 'spec', 'updateStrategy', 'type') !== 'OnDelete'
	);
}

/** Whether a pod with the same template as this one is ready. */
export function hasReadyTwin({ pods }: Lists, pod: KubeObject): boolean {
	const siblings = byController(inNamespace(pods?.objects ?? [], pod.metadata.namespace)).get(controllerOf(pod)?.uid);
	return (siblings ?? []).some(each => hashOf(each) === hashOf(pod) && isPodReady(each));
}

function hashOf(pod: KubeObject): string | undefined {
	return labelsOf(pod)['controller-revision-hash'];
}

/** The rollout with which a failing pod came. Only pods that still run prove that a revision works. */
export function findBadRollout(lists: Lists, pod: KubeObject): BadRollout | undefined {
	const workload = lookUp(lists, topWorkload(lists, namedOf(pod)));
	if (!workload || !followsTemplate(workload) || !keepsHistory(workload)) {
		return undefined;
	}
	if (hasReadyTwin(lists, pod) || !coversInDetail(lists.pods, pod.metadata.namespace)) {
		return undefined;
	}
	return workload.kind === 'Deployment' ? ofDeployment(lists, workload, pod) : ofDaemonSet(lists, workload, pod);
}

function isWorking(pods: readonly KubeObject[]): boolean {
	return pods.length > 0 && pods.every(isPodReady);
}

function ofDeployment(lists: Lists, deployment: KubeObject, pod: KubeObject): BadRollout | undefined {
	const revision = readRevisionNumber(deployment);
	const sets = listOwned(lists.replicaSets, deployment);
	const failing = sets.find(each => readRevisionNumber(each) === revision);
	const [working] = sets
		.filter(each => readRevisionNumber(each) < revision && numberOf(each, 'spec', 'replicas') !== 0)
		.filter(each => isWorking(listOwned(lists.pods, each)))
		.sort((a, b) => readRevisionNumber(b) - readRevisionNumber(a));
	if (!failing || !working || controllerOf(pod)?.uid !== failing.metadata.uid) {
		return undefined;
	}
	const [before, after] = [working, failing].map(each => fieldOf(each, 'spec', 'template', 'spec'));
	const paths = listDifferences(before, after);
	if (paths.length === 0 && !canDifferInVariables(working, failing)) {
		return undefined;
	}
	const [from, to] = [failing.metadata.name, working.metadata.name];
	return {
		change: { ...rollBackOf(deployment, from, to), revision: readRevisionNumber(working) },
		revision,
		before,
		after,
		paths,
	};
}

/** A restart changes only an annotation. Its pods fail for another reason, and so would new pods of the old revision. */
function canDifferInVariables(working: KubeObject, failing: KubeObject): boolean {
	const [before, after] = [working, failing].map(templateOfRevision);
	return (
		listDifferences(before, after).length === 0 &&
		jsonEntriesOf(after, 'metadata', 'annotations').length === 0 &&
		containersOf(fieldOf(after, 'spec')).some(container => itemsOf(container, 'env').length > 0)
	);
}

/** ControllerRevisions are not read, so the containers of two pods stand for the templates. */
function ofDaemonSet(lists: Lists, set: KubeObject, pod: KubeObject): BadRollout | undefined {
	const generationOf = (each: KubeObject): number => Number(labelsOf(each)['pod-template-generation']);
	const generation = Number(set.metadata.annotations?.['deprecated.daemonset.template.generation']);
	const older = listOwned(lists.pods, set).filter(each => generationOf(each) === generation - 1);
	const [working] = older;
	if (generationOf(pod) !== generation || !working || !isWorking(older)) {
		return undefined;
	}
	// Each pod mounts the token of its account under another name.
	const [before, after] = [working, pod].map((each): Json => {
		const listOf = (field: string): Json[] =>
			itemsOf(each, 'spec', field).map(container => without(container, 'volumeMounts'));
		return { initContainers: listOf('initContainers'), containers: listOf('containers') };
	});
	const paths = listDifferences(before, after);
	const nameOf = (each: KubeObject): string => `${set.metadata.name}-${hashOf(each)}`;
	return paths.length > 0 ? { change: rollBackOf(set, nameOf(pod), nameOf(working)), before, after, paths } : undefined;
}

function rollBackOf(workload: KubeObject, from: string, to: string): RollBack {
	return { kind: 'roll-back', object: referenceOf(workload), uid: workload.metadata.uid, from, to };
}

function without(map: Json | undefined, key: string): { readonly [key: string]: Json } {
	return Object.fromEntries(jsonEntriesOf(map).filter(([each]) => each !== key));
}

/** The pod template of a ReplicaSet or a ControllerRevision, as its workload had it. */
export function templateOfRevision(revision: KubeObject): Json {
	if (revision.kind === 'ControllerRevision') {
		return without(fieldOf(revision, 'data', 'spec', 'template'), '$patch');
	}
	const template = fieldOf(revision, 'spec', 'template');
	const labels = without(fieldOf(template, 'metadata', 'labels'), 'pod-template-hash');
	return {
		...without(template, 'metadata'),
		metadata: { ...without(fieldOf(template, 'metadata'), 'labels'), labels },
	};
}

/** The innermost fields in which two values differ. Lists of different lengths are one difference. */
export function listDifferences(before: Json | undefined, after: Json | undefined, path: YamlPath = []): YamlPath[] {
	if (Array.isArray(before) && Array.isArray(after) && before.length === after.length) {
		return before.flatMap((_, index) =>
			listDifferences(fieldOf(before, index), fieldOf(after, index), [...path, index]),
		);
	}
	if (isObject(before) && isObject(after)) {
		const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])];
		return keys.flatMap(key => listDifferences(fieldOf(before, key), fieldOf(after, key), [...path, key]));
	}
	// Older API servers write `creationTimestamp: null` into a template.
	return (before ?? undefined) === (after ?? undefined) ? [] : [path];
}

/** The bad rollouts of these pods that have changed a field with such a name, each once. */
export function listBadRollouts(lists: Lists, pods: readonly KubeObject[], field: RegExp): BadRollout[] {
	const samples = new Map(pods.map(pod => [`${controllerOf(pod)?.uid} ${hashOf(pod)}`, pod]));
	return [...samples.values()]
		.flatMap(pod => findBadRollout(lists, pod) ?? [])
		.filter(({ paths }) => paths.some(path => path.some(step => field.test(String(step)))));
}
