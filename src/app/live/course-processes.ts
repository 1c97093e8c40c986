import { newestOf, sampleValue } from '../../etcd/analysis/counters.ts';
import { nameOf } from '../../etcd/analysis/names.ts';
import { etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { containerStatusesOf, controlPlanePods, findStart } from '../../kubernetes/analysis/pods.ts';
import type { Moment, ProcessMemory } from '../../model/course.ts';
import type { Facts, From } from '../../model/facts.ts';
import { quotaOf } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';

/** The sources of a restart show it at different times. */
const sameRestartMs = 30_000;
/** A database gets smaller only by a defragmentation. */
const shrunkShare = 0.95;

/** What one source says of a process. */
interface Reading extends Pick<ProcessMemory, 'sizeBytes' | 'quotaBytes' | 'certificate'> {
	readonly name: string;
	readonly marks?: ProcessMemory['marks'];
	/** By the clock of its host. */
	readonly startedAt?: number | undefined;
	/** A kubelet reports a restart only when the API server is back. */
	readonly canBeLate?: boolean;
}

export interface Restart {
	readonly name: string;
	readonly start: Moment;
}

/** Compares the members and the pods of the control plane with what was last seen of them. A closed port proves no restart. */
export function followProcesses(
	earlier: ReadonlyMap<string, ProcessMemory>,
	facts: Partial<Facts>,
	now: Moment,
): { readonly processes: ReadonlyMap<string, ProcessMemory>; readonly restarts: readonly Restart[] } {
	const processes = new Map(earlier);
	const restarts: Restart[] = [];
	for (const reading of [...readMembers(facts), ...readPods(facts)]) {
		const { name, startedAt, marks = {} } = reading;
		const before = processes.get(name) ?? { marks: {} };
		const known = Object.entries(marks).filter(([, value]) => value !== undefined);
		const hasRestarted = known.some(([mark, value]) => differs(before.marks[mark], value));
		const isNew = hasRestarted && !isKnownRestart(before, reading, now.at);
		if (isNew) {
			const earliest = reading.canBeLate ? 0 : (now.after ?? now.at) - sameRestartMs;
			const isPlausible = startedAt !== undefined && startedAt <= now.at && startedAt >= earliest;
			restarts.push({ name, start: isPlausible ? { at: startedAt } : now });
		}
		processes.set(name, {
			...compareValues(before, reading, now.at),
			marks: { ...before.marks, ...Object.fromEntries(known) },
			...(isNew && { restartedAt: now.at }),
			...(hasRestarted && { restartShownBy: [...(isNew ? [] : (before.restartShownBy ?? [])), ...Object.keys(marks)] }),
		});
	}
	return { processes, restarts };
}

/** A start time is computed from the boot time, which moves by a second when the clock is adjusted. */
function differs(before: string | number | undefined, now: string | number | undefined): boolean {
	const isTime = typeof before === 'number' && typeof now === 'number';
	return isTime ? Math.abs(now - before) > 1500 : before !== undefined && before !== now;
}

/** Another source has just shown this restart. If the same one shows a restart again, it is another restart. */
function isKnownRestart(before: ProcessMemory, { marks = {} }: Reading, at: number): boolean {
	const { restartedAt = -Infinity, restartShownBy = [] } = before;
	return at - restartedAt < sameRestartMs && !Object.keys(marks).some(mark => restartShownBy.includes(mark));
}

function compareValues(before: ProcessMemory, reading: Reading, at: number): ProcessMemory {
	const { sizeBytes, quotaBytes, certificate } = reading;
	return {
		...before,
		...(sizeBytes !== undefined && { sizeBytes }),
		...(sizeBytes !== undefined && sizeBytes < shrunkShare * (before.sizeBytes ?? 0) && { shrunkAt: at }),
		...(quotaBytes !== undefined && { quotaBytes }),
		...(quotaBytes !== undefined && quotaBytes > (before.quotaBytes ?? Infinity) && { quotaRaisedAt: at }),
		...(certificate !== undefined && { certificate }),
		...(certificate !== undefined && certificate !== (before.certificate ?? certificate) && { renewedAt: at }),
	};
}

function readMembers({ statuses = [], metrics = [], certificates = [] }: Partial<Facts>): Reading[] {
	const named = (from: From) => ({ name: nameOf(from) });
	return [
		...answersOf(metrics).map(reply => {
			const seconds = sampleValue(newestOf(reply), 'process_start_time_seconds');
			const startedAt = seconds === undefined ? undefined : Math.round(seconds * 1000);
			return { ...named(reply), startedAt, marks: { startedAt } };
		}),
		...answersOf(statuses).map(reply => ({
			...named(reply),
			marks: { version: reply.answer.version, quota: reply.answer.quotaBytes?.toString() },
			sizeBytes: reply.answer.dbSizeBytes,
			quotaBytes: quotaOf(reply, metrics),
		})),
		...answersOf(certificates).map(reply => ({ ...named(reply), certificate: JSON.stringify(reply.answer.chain[0]) })),
	];
}

/** The pod of a member has the name of the member. */
function readPods({ pods }: Partial<Facts>): Reading[] {
	return controlPlanePods(pods?.objects ?? []).map(pod => {
		const restarts = containerStatusesOf(pod).reduce((sum, each) => sum + each.restarts, 0);
		const [status] = containerStatusesOf(pod);
		return {
			name: etcdPodsIn([pod])[0]?.memberName || pod.metadata.name,
			marks: { restarts: status && String(restarts) },
			startedAt: (status && findStart(status)) || undefined,
			canBeLate: true,
		};
	});
}
