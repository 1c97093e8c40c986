import { check } from '../../engine/check.ts';
import { compareDisks } from '../analysis/disk-comparison.ts';
import { diskLabel, severalOf } from '../analysis/disks.ts';
import { t } from '../../base/localize.ts';

/** A recovery from this member loses entries that the other members committed. */
export default check({
	id: 'disk/member-behind',
	title: 'Member is behind another member',
	remedy: 'Recover from the member with the most entries.',
	severity: 'info',
	needs: ['disks'],
	params: {
		entries: {
			default: 1,
			unit: 'entries',
			description: 'Missing entries compared with the most recent member',
			source: 'Before a recovery, even one missing acknowledged write matters',
		},
	},
	*run({ disks }, { entries }) {
		const { ranked, best } = compareDisks(yield* severalOf(disks));
		for (const each of ranked.filter(({ behind }) => behind >= entries)) {
			yield {
				message: best
					? t(
							'{0} is missing {1} {1|entry|entries}. {2} has the most entries.',
							diskLabel(each),
							each.behind,
							diskLabel(best),
						)
					: t('{0} is missing {1} {1|entry|entries}.', diskLabel(each), each.behind),
				subject: { kind: 'file', document: each.document },
			};
		}
	},
});
