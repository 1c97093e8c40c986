import type { CanaryFailure, Cure, Fixed } from './drill.ts';

export interface Canaries {
	/** All failures that were seen before `quorum fix`. */
	readonly before: readonly CanaryFailure[];
	readonly after: readonly CanaryFailure[];
	/** Those after the fault was undone, if it was. */
	readonly afterUndo?: readonly CanaryFailure[];
}

function isOfKeptData({ canary }: CanaryFailure): boolean {
	return canary.startsWith('kept');
}

/** The canaries decide, and not what Quorum says. Without a fault, any change is worse. */
export function judgeCure({ hasChanged }: Fixed, { before, after, afterUndo = [] }: Canaries): Cure['outcome'] {
	if (before.length === 0) {
		return hasChanged ? 'worse' : 'calm';
	}
	// A lab can also break further, or heal, by itself.
	if (!hasChanged) {
		return 'unchanged';
	}
	const hadFailed = ({ canary, host }: CanaryFailure) => before.some(one => one.canary === canary && one.host === host);
	// The canaries of a later stage run only when all earlier ones pass.
	const lastStage = Math.max(...before.map(({ stage = 0 }) => stage));
	const hasNewFailure = after.some(failure => !hadFailed(failure) && (failure.stage ?? 0) <= lastStage);
	if (hasNewFailure || afterUndo.some(isOfKeptData)) {
		return 'worse';
	}
	return after.length === 0 ? 'cured' : 'unchanged';
}

/** The last line has the counts. */
export function summarizeCures(cures: readonly Cure[]): string[] {
	const having = (outcome: Cure['outcome']) => cures.filter(each => each.outcome === outcome);
	const seconds = having('cured')
		.map(each => each.seconds)
		.sort((a, b) => a - b);
	const median = (seconds[Math.floor((seconds.length - 1) / 2)] + seconds[Math.floor(seconds.length / 2)]) / 2;
	return [
		`Without a fault, and without a change: ${having('calm').length}`,
		...(seconds.length > 0 ? [`Median time to the cure: ${Math.round(median)} s`] : []),
		(['cured', 'unchanged', 'worse'] as const).map(outcome => `${having(outcome).length} ${outcome}`).join(', '),
	];
}
