import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { brokenLinks } from '../analysis/links.ts';
import { findingsAbout, nameOf } from '../analysis/names.ts';
import { outageSymptoms } from '../analysis/symptoms.ts';
import { isDown, isPortClosed } from '../analysis/quorum.ts';
import { cause } from '../../engine/cause.ts';
import { answersOf, silencesOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

/** Peers connect to the URL in the member list. If a member's address changes, the list must be updated. */
export default cause({
	id: 'etcd/peer-address-changed',
	title: 'Member is not reachable at its peer URL',
	needs: ['peerConnections', 'statuses'],
	uses: ['manifests', 'metrics'],
	explains: outageSymptoms,
	*find(facts, findings) {
		const { peerConnections, statuses, manifests = [] } = facts;
		const links = brokenLinks(facts, findings);
		const isAlive = (id: string | undefined) => answersOf(statuses).some(({ answer }) => answer.memberId === id);
		// If no peer URL is reachable from here, a closed one proves nothing.
		const canReachPeers = answersOf(peerConnections).length > 0;
		for (const reply of silencesOf(peerConnections).filter(each => isAlive(each.memberId))) {
			const isPlain = reply.silence.stage === 'tls' || reply.silence.stage === 'protocol';
			if (!isPlain && !isDown(reply)) {
				continue;
			}
			// Connected peers prove that the URL works for them.
			if (canReachPeers && links.some(link => link.includes(reply.memberId ?? ''))) {
				const name = nameOf(reply);
				const own = manifests.find(({ memberName }) => memberName !== undefined && memberName === reply.memberName);
				const url = own?.flags['initial-advertise-peer-urls'] ?? t('NEW_PEER_URL');
				yield {
					because: isPlain
						? t('the peer port of {0} does not match its peer URL {1}', name, reply.endpoint)
						: isPortClosed(reply)
							? t('nothing listens at the peer URL that the member list has for {0}', name)
							: t('the peer port of {0} is not reachable', name),
					evidence: [
						t('{0}: {1}', reply.endpoint, reply.silence.message),
						t('{0} itself runs and responds to clients.', name),
					],
					action: isPlain
						? t('Set the scheme of --listen-peer-urls of {0} to that of its peer URL, then restart it.', name)
						: t('Run `etcdctl member update {0} --peer-urls={1}` with its current address.', reply.memberId ?? '', url),
					impact: 'redundancy',
					anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls'], reply),
					explains: findingsAbout(findings, [reply]),
				};
			}
		}
	},
});
