import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { increasesOf, totalOf, watched, windowWords, type Watch } from '../../analysis/counters.ts';
import { usesPeerTls } from '../../analysis/peer-reach.ts';
import { livePeersOf } from '../../analysis/peers.ts';
import { labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Lost messages between members must be sent again: the cluster slows down, and a member can fall behind. */
export default check({
	id: 'etcd/peer-failures',
	title: 'Peer messages between members are failing',
	remedy: 'Check the network and the firewall between the peer ports of the two hosts.',
	// Source: alert etcdMembersDown of etcd's mixin. One failure is normal when a connection is opened again.
	severity: 'warning',
	symptomOf: ['outage'],
	needs: ['metrics'],
	helps: ['memberLists', 'statuses'],
	params: {
		perSecond: {
			default: 0.01,
			unit: 'count',
			description: 'Failures per second that cause a warning, with at least two failures in the window',
			source: 'etcd mixin alert etcdMembersDown',
		},
	},
	*run(facts, { perSecond }) {
		for (const watch of yield* watched(facts.metrics)) {
			for (const { id, name } of yield* livePeersOf(watch.reply, facts)) {
				const sent = failures(watch, 'sent', 'To', id);
				const received = failures(watch, 'received', 'From', id);
				if (Math.max(sent, received) >= 2 && Math.max(sent, received) / watch.seconds > perSecond) {
					yield {
						message: t(
							'{0}: {2} peer messages with {1} could not be sent and {3} could not be received {4}.',
							labelOf(watch.reply),
							name,
							sent,
							received,
							windowWords(watch.seconds * 1000),
						),
						...(usesPeerTls(facts) && {
							remedy: t(
								'Check the network, the firewall and the certificates between the peer ports of the two hosts.',
							),
						}),
						subject: subjectOf(watch.reply),
						peerId: id,
						data: { peer: name },
						anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls'], watch.reply),
					};
				}
			}
		}
	},
});

function failures(watch: Watch, way: 'sent' | 'received', label: 'To' | 'From', id: string): number {
	const increases = increasesOf(watch, `etcd_network_peer_${way}_failures_total`);
	return totalOf(increases.filter(({ labels }) => labels[label] === id));
}
