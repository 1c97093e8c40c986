import { newestOf, uptimeMs, watchOf } from '../../analysis/counters.ts';
import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { findingsAbout, nameOf } from '../../analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { unqueriedDown } from '../../analysis/quorum.ts';
import { manualCause } from '../../../engine/cause.ts';
import { formatDuration } from '../../../base/duration.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';

/** etcd opens its connections within seconds. Quorum default. */
const settledMs = 30_000;

/**
 * A member has just started, so connections and leadership are still changing. If this cause returns, the process may be
 * crashing repeatedly.
 */
export default manualCause({
	id: 'etcd/member-restarted',
	title: 'Member has just restarted',
	needs: ['metrics', 'now'],
	uses: ['statuses', 'memberLists', 'peerConnections'],
	explains: ['etcd/peer-inactive', 'etcd/peer-failures', 'etcd/snapshot-transfer-failing', 'etcd/member-lagging'],
	isFallback: true,
	*find(facts, all) {
		const { metrics, now } = facts;
		// A restart does not explain why there is no connection to a member that is down.
		const down = unqueriedDown({ statuses: [], memberLists: [], ...facts });
		const findings = all.filter(({ peerId }) => down.every(({ memberId }) => memberId !== peerId));
		const recent = answersOf(metrics).flatMap(reply => {
			const { second, windowMs } = reply.answer;
			const isRestarted = second !== undefined && watchOf(reply) === undefined;
			const uptime = isRestarted ? 0 : uptimeMs(newestOf(reply), now + windowMs);
			const explains = findingsAbout(findings, [reply]);
			return uptime !== undefined && uptime < settledMs && explains.length > 0 ? [{ reply, uptime, explains }] : [];
		});
		const [first] = recent;
		if (first) {
			const names = namesOf(recent.map(({ reply }) => nameOf(reply)));
			yield {
				because:
					recent.length > 1
						? t('{0} have just restarted', names)
						: first.uptime === 0
							? t('{0} restarted during this diagnosis', names)
							: t('{0} restarted {1} ago', names, formatDuration(first.uptime)),
				evidence: [],
				action: [
					manual(
						t(
							'Run the diagnosis again in a minute. If {0} restarts again, the end of its previous log shows why.',
							nameOf(first.reply),
						),
					),
				],
				impact: 'redundancy',
				anchor: etcdFlagAnchor(['data-dir'], first.reply),
				explains: recent.flatMap(({ explains }) => explains),
			};
		}
	},
});
