import { t } from '../base/localize.ts';
import type { Facts } from '../model/facts.ts';
import { answersOf } from '../model/reply.ts';
import type { Check } from './check.ts';

/** For the pages of checks, which translate it themselves. */
export const rollingRestart = 'Restart one member at a time, and only while the cluster tolerates a failure.';

/** The remedy of a check, with the safe way to restart if it needs that. A single voter never tolerates a failure. */
export function describeRemedy(check: Pick<Check, 'remedy' | 'needsRestart'>, isAlone = false): string {
	const restart = isAlone
		? t('Then restart the member in a planned outage: it is the only voter.')
		: t('Restart one member at a time, and only while the cluster tolerates a failure.');
	return check.needsRestart ? `${t(check.remedy)} ${restart}` : t(check.remedy);
}

export function hasOneVoter({ memberLists = [] }: Partial<Facts>): boolean {
	const lists = answersOf(memberLists).map(({ answer }) => answer.members.filter(({ isLearner }) => !isLearner));
	return lists.length > 0 && lists.every(voters => voters.length === 1);
}
