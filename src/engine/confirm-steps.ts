import { t } from '../base/localize.ts';
import type { FoundCause } from '../model/cause.ts';
import type { Facts } from '../model/facts.ts';
import { isPolled } from '../model/series.ts';

/**
 * A poll lacks the metrics, peer probes and logs on which safe steps depend. So its facts can withdraw the steps of a
 * diagnosis, but never give others: any other cause only says to diagnose.
 */
export function confirmSteps(
	causes: readonly FoundCause[],
	facts: Partial<Facts>,
	diagnosed: readonly FoundCause[] = [],
): readonly FoundCause[] {
	if (!isPolled(facts)) {
		return causes;
	}
	const action = t('Diagnose this cluster to confirm the cause and to get the steps that fix it.');
	return causes.map(cause =>
		diagnosed.some(before => confirms(before, cause))
			? cause
			: { ...cause, action, steps: [{ kind: 'run', text: action }], isUnconfirmed: true },
	);
}

function confirms(before: FoundCause, now: FoundCause): boolean {
	const explained = new Set(before.explains);
	return (
		before.cause === now.cause &&
		before.impact === now.impact &&
		outlineSteps(before) === outlineSteps(now) &&
		now.explains.every(key => explained.has(key))
	);
}

/** What the steps do, and to whom. Their words can have sizes and revisions, which change all the time. */
function outlineSteps({ steps = [] }: FoundCause): string {
	return JSON.stringify(
		steps.map(({ kind, effect, repair, host, members = [], setFlags, removeFlags }) => [
			[kind, effect, repair, host, setFlags, removeFlags],
			members.map(({ id }) => id).sort(),
		]),
	);
}
