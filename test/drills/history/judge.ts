import { setTimeout } from 'node:timers/promises';
import type { Administrator } from './administrator.ts';
import { findViolations, listServing, type LabState, type Violation } from './invariant.ts';
import { onEach, type HistoryLab } from './lab.ts';
import { observe } from './observe.ts';

/** A timer or an undo can end before the member that it has started is up. */
const startMs = 1500;

export const outcomes = ['cured', 'changed', 'put back', 'refused', 'harmed'] as const;
export type Outcome = (typeof outcomes)[number];

export interface Judged<T = unknown> {
	readonly result: T;
	readonly before: LabState;
	readonly after: LabState;
	readonly violations: readonly Violation[];
	readonly outcome: Outcome;
}

/** Applies the invariant to what `useQuorum` does: at its end, and wherever it calls `check`. */
export async function judge<T>(
	lab: HistoryLab,
	administrator: Administrator,
	useQuorum: (check: () => Promise<unknown>) => Promise<T>,
): Promise<Judged<T>> {
	const before = await observe(lab);
	const oldSetup = await readSetup(lab);
	const plans = administrator.listJournals().length;
	const violations: Violation[] = [];
	const check = async (): Promise<LabState> => {
		await setTimeout(startMs);
		const now = await observe(lab);
		const { namedLosses } = administrator;
		violations.push(...findViolations({ before, after: now, writtenOff: lab.writtenOff, namedLosses }));
		return now;
	};
	const result = await useQuorum(check);
	const after = await check();
	const findOutcome = async (): Promise<Outcome> => {
		if (violations.length > 0) return 'harmed';
		if (administrator.listJournals().length === plans) return 'refused';
		if (listServing(after).length > listServing(before).length) return 'cured';
		return (await readSetup(lab)) === oldSetup ? 'put back' : 'changed';
	};
	return { result, before, after, violations, outcome: await findOutcome() };
}

/** What the plans of these drills change: the settings, the owner of the data, and whether the unit is stopped. */
async function readSetup(lab: HistoryLab): Promise<string> {
	const texts = await onEach(lab.hosts, host =>
		host.run(`cat ${lab.settingsPath}; stat -c %U ${lab.dataDirOf(host)}
			systemctl is-active etcd | grep -cxE 'inactive|failed' || true`),
	);
	return texts.join();
}
