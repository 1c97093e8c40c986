import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { hasPeer, increasesOf, listsPeers, totalOf, watchOf } from '../../analysis/counters.ts';
import { findLinks } from '../../analysis/links/find-links.ts';
import type { MetricsWindow } from '../../../model/facts.ts';
import { usesPeerTls } from '../../analysis/peer-reach.ts';
import { livePeersOf } from '../../analysis/peers.ts';
import { answered, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

const active = 'etcd_network_active_peers';

/** A connection that works in one direction only can cause repeated elections. */
export default check({
	id: 'etcd/peer-inactive',
	title: 'Member has no connection to a peer',
	remedy: 'Check the firewall and DNS names between the peer ports of the two hosts, in both directions.',
	// Source: etcd's metrics.go of the package rafthttp.
	severity: 'warning',
	symptomOf: ['outage'],
	needs: ['metrics'],
	helps: ['memberLists', 'statuses'],
	uses: ['now', 'presence', 'clocks', 'pauses', 'peerConnections'],
	*run(facts) {
		const { links } = findLinks(facts);
		for (const reply of yield* answered(facts.metrics, 'metrics')) {
			const others = yield* livePeersOf(reply, facts);
			if (others.length > 0 && !listsPeers(reply.answer.first)) {
				yield { unknown: t('The metrics of {0} do not include {1}.', labelOf(reply), active) };
				continue;
			}
			for (const { id, name } of others) {
				const lost = disconnectsOf(reply, id);
				const isUnheard = links.some(
					({ from, to, sign }) => from === id && to === reply.memberId && sign?.kind === 'nothing-arrives',
				);
				if (isInactive(reply, id) || lost > 0 || isUnheard) {
					yield {
						message: isInactive(reply, id)
							? t('{0} has no connection to {1}.', labelOf(reply), name)
							: isUnheard
								? t('{0} receives nothing from {1}.', labelOf(reply), name)
								: t('{0} lost its connection to {1} during the diagnosis.', labelOf(reply), name),
						...(usesPeerTls(facts) && {
							remedy: t(
								'Check the firewall, DNS names and certificates between the peer ports of the two hosts, in both directions.',
							),
						}),
						subject: subjectOf(reply),
						peerId: id,
						data: { peer: name },
						anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls'], reply),
					};
				}
			}
		}
	},
});

function isInactive({ answer: { first, second } }: Answered<MetricsWindow>, id: string): boolean {
	return ![first, ...(second ? [second] : [])].some(samples => hasPeer(samples, id));
}

function disconnectsOf(reply: Answered<MetricsWindow>, id: string): number {
	const watch = watchOf(reply);
	const all = watch ? increasesOf(watch, 'etcd_network_disconnected_peers_total') : [];
	return totalOf(all.filter(({ labels }) => labels['Remote'] === id));
}
