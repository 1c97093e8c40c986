import { formatDuration } from '../../base/duration.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Plan } from '../../operations/plan.ts';

/** A plan names the leader, revisions and possible losses of the moment at which it was created. Quorum default. */
const freshMs = 30 * 60_000;

export function assertFresh({ createdAt }: Pick<Plan, 'createdAt'>, now: number): void {
	if (now - createdAt > freshMs) {
		throw new ExpectedError(
			t('The plan is older than {0}. No changes were made. Create it again.', formatDuration(freshMs)),
		);
	}
}
