import { t } from '../base/localize.ts';
import type { FoundCause } from '../model/cause.ts';
import type { Facts } from '../model/facts.ts';
import { lacksDetails } from '../model/series.ts';

/** A recording of a live state can lack the metrics, peer probes and logs on which safe steps depend. */
export function confirmSteps(causes: readonly FoundCause[], facts: Partial<Facts>): readonly FoundCause[] {
	return lacksDetails(facts) ? causes.map(withholdSteps) : causes;
}

export function withholdSteps(cause: FoundCause): FoundCause {
	const action = t('Quorum shows the steps as soon as it has read the current details of the cluster.');
	return { ...cause, action, steps: [{ kind: 'run', text: action }], isUnconfirmed: true };
}
