import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import { containerStatusesOf, phaseOf, staticComponents } from '../../kubernetes/analysis/pods.ts';
import { isPodReady } from '../../kubernetes/analysis/recovery.ts';
import { isOfRuntime } from '../../logs/error-layer.ts';
import { addOns } from '../../logs/log-doubts.ts';
import { reasonsOf } from '../../logs/log-reasons.ts';
import { programInName } from '../../logs/programs.ts';
import type { Facts } from '../../model/facts.ts';
import { conditionOf, covers, isRow, textOf, type KubeObject } from '../../model/kubernetes.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import type { Saved, SavedLog } from '../saved.ts';
import { componentOfPodLog, findNode, isFailingPod, nameOfWriter } from './log-owners.ts';
import { refusal } from './refused-writes.ts';
import type { ReadLog } from './read-log.ts';

const ofNodes = /^(?:kubelet|containerd|crio|cri-dockerd)$/;

/** What the objects show to be broken. */
export interface Broken {
	readonly pods: readonly KubeObject[];
	/** Those of `pods` that have run, and whose own log was not saved. */
	readonly silentPods: readonly KubeObject[];
	readonly hasNode: boolean;
}

export function findBroken({ pods, nodes }: Partial<Facts>, { logs }: Saved): Broken {
	const logged = new Set(logs.map(({ owner }) => owner.pod));
	const failing = pods?.objects.filter(isFailingPod) ?? [];
	const hasRun = (pod: KubeObject): boolean =>
		phaseOf(pod) !== 'Pending' ||
		containerStatusesOf(pod).some(({ restarts }) => restarts > 0) ||
		parseInt(textOf(pod, 'status', 'printed', 'restarts') ?? '') > 0;
	return {
		pods: failing,
		silentPods: failing.filter(pod => hasRun(pod) && !logged.has(pod.metadata.name)),
		hasNode: nodes?.objects.some(node => conditionOf(node, 'Ready')?.status !== 'True') === true,
	};
}

/** An application that works logs errors, too. But it has not ended, and they are not about a part of the cluster. */
function canBeOfApplication(log: LogDigest): boolean {
	const { program, ending, groups, lastErrors = [] } = log;
	const isOfCluster =
		reasonsOf(log).some(
			({ rule, reason: { target = 'file', layer } }) => rule !== undefined || target !== 'file' || layer === 'host',
		) || lastErrors.some(({ text }) => isOfRuntime(text));
	return program === undefined && ending !== 'error' && groups.length === 0 && !isOfCluster;
}

/** The objects that show the program of a log to work. */
export interface WorkingWriters {
	/** Empty if none does, or if the program can also be one that fails. */
	readonly objects: readonly KubeObject[];
	/** They do so also if they were saved before the log. */
	readonly isAnyOrder?: boolean;
	/** It is not known which of them wrote the log. */
	readonly isAnyPod?: true;
}

/** Only a fact about the same program counts. An application that works says nothing about etcd, a node or another pod. */
export function findWorkingWriters(log: ReadLog, facts: Partial<Facts>, broken: Broken): WorkingWriters {
	const { source, digest } = log;
	const { program = '', ending } = digest;
	const pods = facts.pods?.objects ?? [];
	const name = digest.pod?.split('/').at(-1);
	const named = pods.filter(({ metadata }) => metadata.name === name);
	if (staticComponents.some(each => each === program)) {
		const own = named.length > 0 ? named : podsOf(program, pods);
		// Pods stay ready during an alarm, and the status of those on a lost node is old.
		const hasAlarm = reasonsOf(digest).some(({ reason }) => refusal.test(reason.line));
		return { objects: own.some(isFailingPod) || hasAlarm || broken.hasNode ? [] : own };
	}
	if (named.length > 0) {
		// An application that works logs errors, too.
		const isAnyOrder = ending !== 'error' || source.owner.isPrevious === true;
		return { objects: named.some(isFailingPod) ? [] : named, isAnyOrder };
	}
	return ofNodes.test(program)
		? { objects: findWorkingNodes(log, facts, broken) }
		: findWorkingPods(log, facts, broken);
}

/** A node whose kubelet or runtime has ended is not ready. But it is ready while its pods fail. */
function findWorkingNodes(
	{ source, digest }: ReadLog,
	{ nodes, pods }: Partial<Facts>,
	broken: Broken,
): readonly KubeObject[] {
	const all = nodes?.objects ?? [];
	const named = findNode(source.owner.node ?? '', all);
	const own = named ? [named] : all;
	const isAboutPods = reasonsOf(digest).some(({ reason }) => reason.layer === 'workloads');
	const canExplainPods = pods ? broken.pods.length > 0 && !named : isAboutPods && source.owner.unit === undefined;
	const areReady = own.every(node => conditionOf(node, 'Ready')?.status === 'True');
	return areReady && (digest.ending === 'error' || !canExplainPods) ? own : [];
}

/** For a log that does not name its pod: all that can have written it. */
function findWorkingPods({ digest, isFound }: ReadLog, { pods }: Partial<Facts>, broken: Broken): WorkingWriters {
	const { program, last, tail = [], lastErrors = [] } = digest;
	const all = pods?.objects ?? [];
	const isCollected = isFound && all.some(pod => !isRow(pod));
	// No object shows whether a command fails. But scripts in containers run kubectl, too, and their logs have dates.
	const isOfPod = addOns.has(program) || (program === 'kubectl' && last !== undefined);
	// An add-on, or a line that a rule knows, can explain any pod. An error of an application explains only its own.
	const isOfCluster = program !== undefined || reasonsOf(digest).some(({ reason }) => !reason.isInferred);
	const canExplain = isOfCluster ? broken.hasNode || broken.pods.length > 0 : broken.silentPods.length > 0;
	if (!isOfPod || canExplain) {
		return { objects: [] };
	}
	const working = all.filter(pod => !isFailingPod(pod));
	const goesOn = lastErrors.every(({ lineNumber }) => lineNumber !== tail.at(-1)?.lineNumber);
	const own = working.filter(({ metadata }) => program !== undefined && programInName(metadata.name) === program);
	if (own.length === 0 && (isCollected || (canBeOfApplication(digest) && (goesOn || covers(pods))))) {
		return { objects: working, isAnyOrder: goesOn && canBeOfApplication(digest), isAnyPod: true };
	}
	return { objects: own };
}

/** The only failing pod of a component. */
export function findCrashedPod(program: string, { pods }: Broken): string | undefined {
	const [only, other] = podsOf(program, pods);
	return only && !other ? nameOfWriter(only.metadata.namespace, only.metadata.name) : undefined;
}

/** By their names, because a row has no labels. OpenShift has a guard beside each of them. */
function podsOf(component: string, pods: readonly KubeObject[]): KubeObject[] {
	return pods.filter(
		({ metadata: { namespace, name } }) =>
			!name.includes('-guard-') && componentOfPodLog({ ...(namespace && { namespace }), pod: name }) === component,
	);
}

/** Someone has tried a name. */
const triedName =
	/^Error from server \((?:NotFound|BadRequest)\)|^error: the server doesn't have a resource type|^No resources found/;

/** The log without the lines that the objects answer better. Each line keeps its number. */
export function withoutPastLines(log: SavedLog, facts: Partial<Facts>): SavedLog {
	return {
		...log,
		async *lines(signal) {
			for await (const batch of log.lines(signal)) {
				yield batch.map(line => (facts.savedObjects && (triedName.test(line) || isPastEvent(line, facts)) ? '' : line));
			}
		},
	};
}

/** A row of `kubectl get events -A` whose pod is ready or gone, as another file shows. An event stays for an hour. */
function isPastEvent(line: string, facts: Partial<Facts>): boolean {
	const [, namespace, name] =
		/^([\w-]{1,63}) {2,70}\S{1,20} {2,20}Warning {2,9}\w{1,60} {2,60}pod\/(\S{1,253}) /.exec(line) ?? [];
	if (name === undefined) {
		return false;
	}
	const pod = lookUp(facts, { kind: 'Pod', namespace, name });
	return pod ? isPodReady(pod) : covers(facts.pods, namespace);
}
