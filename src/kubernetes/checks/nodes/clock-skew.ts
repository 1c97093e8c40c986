import { check } from '../../../engine/check.ts';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';

/** With a wrong clock, certificates and tokens are rejected and leases are lost. */
export default check({
	id: 'kubernetes/clock-skew',
	title: 'Clocks of the API server and this machine differ',
	remedy: 'Synchronize both clocks with NTP.',
	severity: 'warning',
	needs: ['apiServerClock'],
	params: {
		milliseconds: {
			default: 30_000,
			unit: 'milliseconds',
			description: 'Maximum difference between the clocks',
			source: 'Quorum default: half of the clock skew that tokens tolerate',
		},
	},
	*run({ apiServerClock: { offsetMs, uncertaintyMs } }, { milliseconds }) {
		if (Math.abs(offsetMs) - uncertaintyMs > milliseconds) {
			yield {
				message: t(
					'The clock of the API server is {0} {1} the clock of this machine.',
					formatDuration(Math.abs(offsetMs)),
					offsetMs > 0 ? t('ahead of') : t('behind'),
				),
				subject: { kind: 'cluster' },
			};
		}
	},
});
