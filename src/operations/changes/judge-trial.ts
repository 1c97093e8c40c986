import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { ExplainedCause } from '../../engine/explain.ts';
import { isWorse, type Comparison } from './compare-runs.ts';

/** Each has a sentence for the journal, or for the progress. */
export interface TrialVerdict {
	readonly decision: 'keep' | 'wait' | 'ask' | 'put-back';
	readonly reported: string;
}

/**
 * How long a cluster may take to settle after a restart. etcd elects a leader in seconds. After a restart of the API server,
 * the kubelet starts the controllers again with a growing delay. Quorum defaults.
 */
export const settleMs = { etcd: 30_000, kubernetes: 90_000 } as const;

/** The time limit of the step that compares, with its last diagnosis. The timer on a host must wait longer. */
export const compareMs = 150_000;

/**
 * Decides by the latest comparison. `waited` is the share of the time to settle that had passed when its diagnosis began. `isLast`:
 * there is no time for another one. "Worse" needs evidence, so the user decides if the diagnosis was only slow.
 */
export function judgeTrial(comparison: Comparison, waited: number, isLast = false): TrialVerdict {
	const verdict = judgeEvidence(comparison, waited);
	if (verdict.decision === 'put-back' && comparison.isOnlyUnread) {
		return { ...verdict, decision: 'ask' };
	}
	if (verdict.decision !== 'wait' || !isLast) {
		return verdict;
	}
	const settled = judgeEvidence(comparison, 1);
	return settled.decision === 'keep'
		? settled
		: {
				decision: 'ask',
				reported: t('The diagnosis was too slow to show the state after the restart. {0}', verdict.reported),
			};
}

function judgeEvidence(comparison: Comparison, waited: number): TrialVerdict {
	const isSettled = waited >= 1;
	const { lost, gained, starting, newCauses, uncured, isOnlyReported, stillFails } = comparison;
	if (isWorse(comparison)) {
		// A cause that still points at a line of a file after the restart does not end by itself.
		const isFinal = waited >= 1 / 3 && lost.length > 0 && comparison.harmful.some(({ location }) => location);
		return { decision: isSettled || isFinal ? 'put-back' : 'wait', reported: describeHarm(comparison) };
	}
	if (stillFails !== undefined && (!isSettled || gained.length === 0)) {
		return isSettled
			? { decision: 'put-back', reported: t('The change did not fix the fault: {0}.', stillFails) }
			: { decision: 'wait', reported: t('The diagnosis still shows the fault: {0}.', stillFails) };
	}
	// The errors in a log outlast their fault, so a part that works again counts for more.
	if (uncured && !isSettled) {
		return { decision: 'wait', reported: describeStanding(uncured) };
	}
	if (uncured && gained.length === 0 && !isOnlyReported) {
		return { decision: 'put-back', reported: t('The change did not fix the fault. {0}', describeCause(uncured)) };
	}
	const [next] = newCauses.filter(({ certainty }) => certainty !== 'open');
	if (starting.length > 0 && !next && !isSettled) {
		return { decision: 'wait', reported: t('Still starting: {0}.', listNames(starting)) };
	}
	return { decision: 'keep', reported: describeKept(comparison, next) };
}

function describeKept({ gained, uncured }: Comparison, next: ExplainedCause | undefined): string {
	return [
		t('Nothing got worse.'),
		...(gained.length > 0 ? [t('Working again: {0}.', listNames(gained))] : []),
		...(uncured ? [describeStanding(uncured)] : []),
		...(next ? [t('Next fault: {0}.', next.because)] : []),
	].join(' ');
}

function describeStanding({ because }: ExplainedCause): string {
	return t('The diagnosis still shows the fault: {0}.', because);
}

function describeHarm({ lost, harmful, newCauses }: Comparison): string {
	const unread = lost.filter(({ state }) => state === 'unknown');
	const failing = lost.filter(({ state }) => state !== 'unknown');
	const [cause] = [...harmful, ...newCauses];
	return [
		...(failing.length > 0 ? [t('Worked before the change, but not after it: {0}.', listNames(failing))] : []),
		...(unread.length > 0 && failing.length === 0
			? [t('Worked before the change, and could not be checked after it: {0}.', listNames(unread))]
			: []),
		...(cause ? [describeCause(cause)] : []),
	].join(' ');
}

/** The first sentences of the evidence quote the log. */
function describeCause(cause: ExplainedCause): string {
	return [nameCause(cause), ...cause.evidence.slice(0, 3)].join(' ');
}

export function nameCause({ because, certainty }: ExplainedCause): string {
	return certainty === 'proved' ? t('Cause: {0}.', because) : t('Likely cause: {0}.', because);
}

function listNames(parts: readonly { readonly name: string }[]): string {
	return namesOf(parts.map(({ name }) => name));
}
