import { t } from '../base/localize.ts';
import type { Step } from '../model/action.ts';
import { withLead } from '../procedures/intent.ts';

/** etcd creates its data directory only if it does not find it. Whatever stopped that, its cure can start an empty member. */
export function warnOfEmptyStart<S extends Step>(error: string, steps: readonly S[]): S[] {
	const warning = error.includes('cannot access data directory: mkdir ')
		? t(
				'If this member had data before, check --data-dir and its mount first: in a new directory, etcd starts without its data.',
			)
		: undefined;
	return withLead(warning, steps);
}
