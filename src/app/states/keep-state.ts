import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Run } from '../diagnosis.ts';
import { maxStateBytes } from './retention.ts';
import { keepState, orNone } from './state-store.ts';

/** What of a state was not stored. */
export interface Unkept {
	/** Why nothing was. */
	readonly problem: string | undefined;
	/** The names of the groups that did not fit. */
	readonly omitted: readonly string[];
}

/** Stores the state of a run, and notes in its report what was not stored. */
export async function keepStateOf<Judged extends Run>(run: Judged, signal: AbortSignal): Promise<Judged> {
	return withNotes(run, describeUnkept(await tryToKeep(run, signal), run));
}

export async function tryToKeep({ state }: Run, signal: AbortSignal): Promise<Unkept> {
	const problems: string[] = [];
	const omitted = state && (await keepState(state, signal).catch(orNone(problem => problems.push(problem))));
	return { problem: problems[0], omitted: omitted ?? [] };
}

/** A folder that cannot be written is noted only beside a fault, which then has no earlier state. */
export function describeUnkept({ problem, omitted }: Unkept, { state, changes }: Run): string[] {
	if (omitted.length > 0) {
		return [
			t(
				'The state of this cluster exceeds {0} MB, so Quorum keeps it without {1}, and cannot show their changes.',
				maxStateBytes / 1_000_000,
				namesOf(omitted),
			),
		];
	}
	return problem !== undefined && state?.summary.signs.length && !changes?.length
		? [t('Quorum cannot show what has changed, because it cannot store the state of the cluster. {0}', problem)]
		: [];
}

export function withNotes<Judged extends Run>(run: Judged, notes: readonly string[]): Judged {
	return notes.length === 0 ? run : { ...run, report: { ...run.report, notes: [...run.report.notes, ...notes] } };
}
