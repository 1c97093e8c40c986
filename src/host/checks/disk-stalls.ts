import { formatDuration } from '../../base/duration.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { t } from '../../base/localize.ts';
import type { Episode } from '../../model/host.ts';
import { isOngoing, listEpisodes } from '../analysis/episodes.ts';
import { hostCheck } from '../analysis/fault.ts';

/** Errors that are this recent have not stopped. Quorum default. */
const goesOnMs = 60_000;

/** etcd logs each fsync that takes more than a second. Meanwhile, it confirms no write, and controllers can lose their leases. */
export default hostCheck({
	id: 'host/disk-stalls',
	title: 'Disk is stalling or reporting errors',
	remedy: 'Check the disk and its connection. Give etcd an SSD that it does not share with other busy programs.',
	severity: 'warning',
	layer: 'host',
	reads: ['logs'],
	*faults({ name, state }) {
		for (const episode of listEpisodes(state).filter(each => isOngoing(each, state))) {
			const { kind, component = '', last, count, origin } = episode;
			if (kind === 'slow-disk') {
				yield { message: describeStalls(episode, name, state.now), origin };
			} else if (kind === 'io-error') {
				const ago = formatRoughly(state.now - last);
				const message =
					count > 1 && state.now - last < goesOnMs
						? t('The kernel on {0} keeps reporting I/O errors of {1}.', name, component)
						: t('The kernel on {0} reported an I/O error of {1} {2} ago.', name, component, ago);
				yield { message, origin };
			}
		}
	},
});

export function describeStalls({ count, first, longestMs = 1000 }: Episode, name: string, now: number): string {
	return t(
		'etcd on {0} logged "slow fdatasync" {1} {1|time|times} in the last {2}. The longest took {3}.',
		name,
		count,
		formatRoughly(now - first),
		formatDuration(longestMs),
	);
}
