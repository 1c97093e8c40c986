import { formatRoughly } from '../../../base/rough-duration.ts';
import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { historyFacts, readHistories } from '../../analysis/history/member-history.ts';

/** A member that responds at the end of a diagnosis did not earlier. Once is usual in maintenance, but not repeatedly. */
export default check({
	id: 'etcd/member-was-down',
	title: 'Member was down, and is back',
	remedy: 'If it was not restarted on purpose, the log of its previous run shows why it stopped.',
	severity: 'info',
	symptomOf: ['outage'],
	needs: [],
	helps: ['statuses', 'metrics'],
	uses: historyFacts,
	*run(facts) {
		const histories = readHistories(facts);
		for (const { member, state, wasDown, outages, ends, endsSeen = 0, at, lastStart = at } of histories) {
			if (state === 'restarted') {
				yield {
					message: t(
						'{0} has restarted {1} {1|time|times}; it last started {2} ago.',
						labelOf(member),
						ends,
						formatRoughly(at - lastStart),
					),
					severity: 'warning',
					subject: subjectOf(member),
				};
			}
			if (state !== 'back' || !wasDown) {
				continue;
			}
			const [name, subject] = [labelOf(member), subjectOf(member)];
			yield outages > 1
				? {
						message: t('{0} stopped responding {1} {1|time|times} during the diagnosis.', name, outages),
						remedy: t('Check the network path to it, and whether its host is short of CPU or memory.'),
						severity: 'warning',
						subject,
					}
				: {
						message:
							endsSeen > 0
								? t('{0} restarted during the diagnosis, and responds again.', name)
								: t('{0} did not respond for a part of the diagnosis, and responds again.', name),
						subject,
					};
		}
		if (histories.every(({ now }) => now !== 'working')) {
			yield { unknown: t('No member responded.'), missing: ['statuses'] };
		}
	},
});
