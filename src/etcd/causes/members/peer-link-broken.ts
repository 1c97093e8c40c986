import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { currentMembers } from '../../analysis/cluster.ts';
import { brokenLinks } from '../../analysis/links.ts';
import { findingsAbout } from '../../analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { peerEvidence } from '../../analysis/peer-reach.ts';
import { outageSymptoms } from '../../analysis/symptoms.ts';
import { manualCause } from '../../../engine/cause.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import { listedMember } from '../../analysis/votes.ts';
import { lookUpPeers, withUnresolved } from './peer-names.ts';

/** Members run but cannot connect to each other: a network partition, often between only two hosts. */
export default manualCause({
	id: 'etcd/peer-link-broken',
	title: 'Members cannot connect to each other',
	needs: ['statuses', 'memberLists'],
	uses: ['metrics', 'peerConnections'],
	explains: outageSymptoms.filter(check => !check.includes('slow')),
	isFallback: true,
	*find(facts, findings) {
		const alive = answersOf(facts.statuses).map(({ answer }) => answer.memberId);
		const nameById = new Map(currentMembers(facts).map(({ id, name }) => [id, name || id]));
		const links = brokenLinks(facts, findings);
		const [first] = links;
		if (!first) {
			return;
		}
		const ends = [...new Set(links.flat())];
		const names = (ids: readonly string[]) => namesOf(ids.map(id => nameById.get(id) ?? id).sort());
		// If no other member can connect to a member, that member is the isolated one.
		const alone =
			alive.length > 2 && currentMembers(facts).every(({ id }) => alive.includes(id))
				? ends.filter(id => links.filter(link => link.includes(id)).length === alive.length - 1)
				: [];
		const [cutOff] = alone;
		const isAlone = alone.length === 1 && cutOff !== undefined;
		const stepMembers = (ids: readonly string[]) =>
			currentMembers(facts)
				.filter(({ id }) => ids.includes(id))
				.map(listedMember);
		const apart = answersOf(facts.statuses).filter(({ answer }) =>
			(isAlone ? [cutOff] : ends).includes(answer.memberId),
		);
		yield {
			because: withUnresolved(
				isAlone
					? t('{0} is cut off from all other members', names([cutOff]))
					: t('{0} cannot connect to each other', names(ends)),
				apart,
				facts,
			),
			evidence: [
				isAlone
					? t('{0} responds to clients, but has no connection to its peers.', names([cutOff]))
					: t('All of them respond to clients.'),
				...peerEvidence(apart, facts),
			],
			action: [
				...lookUpPeers(apart, facts),
				manual(
					isAlone
						? t('Check the firewall and the network path to the peer port of {0}, in both directions.', names([cutOff]))
						: t(
								'Check the network path between the hosts of {0}: routes, firewall and peer ports, in both directions.',
								names(ends),
							),
					{ members: stepMembers(isAlone ? [cutOff] : ends), effect: 'restores' },
				),
			],
			impact: 'redundancy',
			anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls'], {
				memberName: nameById.get(cutOff ?? first[0]) ?? '',
			}),
			explains: findingsAbout(
				findings,
				ends.map(memberId => ({ memberId, endpoint: '' })),
			),
		};
	},
});
