import { t } from '../base/localize.ts';
import type { Facts } from '../model/facts.ts';
import { answersOf } from '../model/reply.ts';
import { unknownInstallation, type Installation } from '../procedures/installation.ts';
import { discardsData } from '../procedures/intent.ts';
import { joinRemedy, stepsWithDoubt } from '../procedures/remedy.ts';
import type { Check } from './check.ts';
import type { CopyFinder } from './write-action.ts';

/** The remedy of a check, with the safe way to restart if it needs that. A single voter never tolerates a failure. */
export function describeRemedy(
	check: Pick<Check, 'remedy' | 'needsRestart'>,
	at: Installation = unknownInstallation,
	isAlone = false,
	findCopy?: CopyFinder,
): string {
	const restart = isAlone
		? t('Then restart the member in a planned outage: it is the only voter.')
		: t('Restart one member at a time, and only while the cluster tolerates a failure.');
	const steps = stepsWithDoubt(check.remedy, at);
	const copy = steps.some(discardsData) ? findCopy?.(steps) : undefined;
	return [joinRemedy(steps, at, copy), check.needsRestart && restart].filter(Boolean).join(' ');
}

export function hasOneVoter({ memberLists = [] }: Partial<Facts>): boolean {
	const lists = answersOf(memberLists).map(({ answer }) => answer.members.filter(({ isLearner }) => !isLearner));
	return lists.length > 0 && lists.every(voters => voters.length === 1);
}
