import { check } from '../../../engine/check.ts';
import { compared } from '../../analysis/cluster.ts';
import { formatDuration } from '../../../base/duration.ts';
import type { Clock } from '../../../model/facts.ts';
import type { Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** If clocks differ, leases and certificates expire at different times, and the logs of members cannot be compared. */
export default check({
	id: 'etcd/clock-offset',
	title: 'Clocks are not synchronized',
	remedy: 'Synchronize the clocks of all hosts with NTP, for example with chrony.',
	severity: 'warning',
	needs: ['clocks'],
	helps: ['statuses', 'memberLists'],
	params: {
		limitMs: {
			default: 1000,
			unit: 'milliseconds',
			description: 'Difference between two clocks that causes a warning',
			source: 'etcd log "prober found high clock drift": more than one second',
		},
	},
	*run({ clocks, ...about }, { limitMs }) {
		const known = yield* compared(clocks, 'clocks', about);
		const slowest = known.toSorted((a, b) => latestOf(a) - latestOf(b))[0];
		const fastest = known.toSorted((a, b) => earliestOf(b) - earliestOf(a))[0];
		if (!slowest || !fastest) {
			return;
		}
		const apartMs = earliestOf(fastest) - latestOf(slowest);
		if (apartMs > limitMs) {
			yield {
				message: t(
					'The clocks of {0} and {1} differ by at least {2}.',
					fastest.memberName ?? fastest.endpoint,
					slowest.memberName ?? slowest.endpoint,
					formatDuration(apartMs),
				),
				subject: { kind: 'cluster' },
			};
			return;
		}
		const offMs = Math.min(...known.map(distanceOf));
		if (offMs > limitMs) {
			yield {
				message: t(
					'The clocks of all members agree, but the clock of this machine is off by at least {0}.',
					formatDuration(offMs),
				),
				severity: 'info',
				subject: { kind: 'cluster' },
			};
		}
	},
});

/** The smallest possible offset of the member's clock from ours, in milliseconds. */
function earliestOf({ answer }: Answered<Clock>): number {
	return answer.offsetMs - answer.uncertaintyMs;
}

function latestOf({ answer }: Answered<Clock>): number {
	return answer.offsetMs + answer.uncertaintyMs;
}

/** The smallest possible difference between our clock and the member's, in milliseconds. */
function distanceOf(reply: Answered<Clock>): number {
	return Math.max(earliestOf(reply), -latestOf(reply));
}
