import { machinesOf } from '../../host/analysis/machine.ts';
import type { FoundReason } from '../../logs/find-reasons.ts';
import { reasonsOf } from '../../logs/log-reasons.ts';
import { readDeath } from '../../logs/process-death.ts';
import { acrossRotations } from '../../logs/rotated-logs.ts';
import type { Facts } from '../../model/facts.ts';
import { isRow } from '../../model/kubernetes.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import type { SavedLog } from '../saved.ts';
import { componentOfPodLog, isFailingPod } from './log-owners.ts';
import type { ReadLog } from './read-log.ts';
import { findError, findReasonToSetAside, incidentMs, type Beside, type SetAsideReason } from './set-aside.ts';
import { findCrashedPod, type Broken } from './working-writers.ts';

export interface SetAsideLog extends ReadLog {
	readonly reason: SetAsideReason;
}

export interface WeighedLogs {
	/** For the rules of logs. */
	readonly kept: readonly ReadLog[];
	/** The checks of a host or a pod judge these. Their errors stay open if those find nothing. */
	readonly judgedElsewhere: readonly ReadLog[];
	/** Collected with the objects, and without an error that says more than those. Their errors stay open, too. */
	readonly unexplained: readonly ReadLog[];
	readonly setAside: readonly SetAsideLog[];
}

/** Sorts the logs by what becomes of their errors. */
export function weighLogs(beside: Beside): WeighedLogs {
	const { facts, broken } = beside;
	const [kept, judgedElsewhere, unexplained]: [ReadLog[], ReadLog[], ReadLog[]] = [[], [], []];
	const setAside: SetAsideLog[] = [];
	const rotated = acrossRotations(beside.logs.map(({ digest }) => digest));
	const logs = beside.logs.map((log, index): ReadLog => {
		const digest = rotated[index] ?? log.digest;
		const { program, ending } = digest;
		const pod = digest.pod ?? (ending === 'error' && program ? findCrashedPod(program, broken) : undefined);
		return { ...log, digest: pod === undefined ? digest : { ...digest, pod } };
	});
	// A remark can repeat the state of a pod, which the objects show better.
	const repeatsPod = ({ rule }: FoundReason): boolean =>
		broken.pods.length > 0 && rule?.kind === 'vague' && rule.layer === 'workloads';
	// The causes of a pod choose among the logs of its containers. A row has no containers.
	const isOfSavedPod = ({ owner }: SavedLog): boolean =>
		(facts.pods?.objects ?? []).some(
			pod => pod.metadata.name === owner.pod && (isFailingPod(pod) ? !isRow(pod) : !componentOfPodLog(owner)),
		);
	for (const log of logs) {
		const { digest, source } = log;
		const reason = findReasonToSetAside(log, { ...beside, logs });
		const reasons = reasonsOf(digest);
		if (reason?.kind === 'ready' && facts.systemLogs?.some(({ origin }) => origin?.file === digest.document)) {
			// The report lists the errors that go on in the running parts of the system.
			continue;
		}
		if (reason) {
			setAside.push({ ...log, reason });
		} else if (isTaken(log, facts) || isOfSavedPod(source) || (reasons.length > 0 && reasons.every(repeatsPod))) {
			judgedElsewhere.push(log);
		} else if (source.writer !== undefined && broken.pods.length > 0 && reasons.length === 0) {
			// The cause of a failing row quotes its last error.
			judgedElsewhere.push(log);
		} else if (log.isFound && facts.savedObjects && !addsToObjects(digest, broken)) {
			unexplained.push(log);
		} else {
			kept.push(log);
		}
	}
	return { kept, judgedElsewhere, unexplained, setAside };
}

/** A kubelet also logs that pods fail, which the objects show better. */
function addsToObjects(log: LogDigest, broken: Broken): boolean {
	const { program, ending, groups } = log;
	const repeatsPods = program === 'kubelet' && broken.pods.length > 0;
	return reasonsOf(log).length > 0 || ending === 'error' || (groups.length > 0 && !repeatsPods);
}

/** Whether the log has become a part of a host or a pod. A journal can have other lines, so its error must be among those. */
function isTaken({ source, digest }: ReadLog, { hosts = [], podLogs = [] }: Partial<Facts>): boolean {
	if (!hasOwner(source)) {
		return false;
	}
	const error = findError(digest);
	// The checks of a host do not read the words of a shell.
	const hasDied = readDeath(error?.text ?? '') !== undefined;
	const ofHosts = machinesOf(hosts)
		.flatMap(({ state }) => state.components)
		.flatMap(({ log, process }) => (hasDied && process ? [] : [log?.origin, log?.previousOrigin]));
	const line = error?.line ?? digest.tail?.at(-1)?.lineNumber ?? 0;
	return [...ofHosts, ...podLogs.map(({ origin }) => origin)].some(
		origin =>
			origin?.file === digest.document &&
			(origin.lines.includes(line) || (source.origin.line === 1 && line < (origin.lines[0] ?? 0))),
	);
}

/** The logs of earlier incidents that alone make a component look down. A failed unit or node shows that it still is. */
export function findOutdatedSources(
	{ setAside }: WeighedLogs,
	{ facts, broken }: Pick<Beside, 'facts' | 'broken'>,
): SavedLog[] {
	const files = machinesOf(facts.hosts ?? [])
		.flatMap(({ state }) => state.components)
		.flatMap(({ origin, log }) => (origin ? [] : (log?.origin?.file ?? [])));
	return setAside
		.filter(({ reason }) => reason.kind === 'too-old' && reason.newest - reason.endedAt > incidentMs && !broken.hasNode)
		.map(({ source }) => source)
		.filter(source => hasOwner(source) && files.includes(source.origin.file));
}

export function hasOwner({ owner }: SavedLog): boolean {
	return Object.keys(owner).length > 0;
}
