import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findDisconnected, linkFacts } from '../../../etcd/analysis/links/find-links.ts';
import { findingsAbout } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { hostNamesOf, isOfAny, peerEvidence, unresolvedPeers } from '../../../etcd/analysis/peer-reach.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import { manual, onHost, type ManualStep } from '../../../model/action.ts';
import type { Facts, From } from '../../../model/facts.ts';
import { isAnswered, failedReplies } from '../../../model/reply.ts';
import { isPortClosed } from '../../../etcd/analysis/quorum.ts';
import { hostOf } from '../../../etcd/steps/steps.ts';

/**
 * Members wait for their peers, and the host names in the peer URLs do not resolve. Open connections keep working, so this
 * shows after a restart. A name alone proves nothing, because often only the members can resolve it.
 */
export default manualCause({
	id: 'etcd/peer-names',
	title: 'Peer host names do not resolve',
	needs: ['peerConnections', 'statuses'],
	uses: linkFacts,
	explains: outageSymptoms,
	*find(facts, findings) {
		const { statuses, peerConnections } = facts;
		const ends = findDisconnected(facts);
		const cutOff = statuses.filter(reply =>
			isAnswered(reply)
				? reply.answer.leaderId === '0' || ends.has(reply.answer.memberId)
				: reply.silence.stage === 'deadline',
		);
		const unresolved = unresolvedPeers(cutOff, facts);
		const [first] = unresolved;
		const isNamed = ({ endpoint }: From) => !/^([\d.]*|\[.*\]|localhost)$/.test(URL.parse(endpoint)?.hostname ?? '');
		const resolvesOthers = peerConnections.some(
			peer => isNamed(peer) && (isAnswered(peer) || peer.silence.stage !== 'dns'),
		);
		const isLost = findings.some(({ check }) => check === 'etcd/quorum-lost');
		// The name of a pod ends with it.
		const stopped = failedReplies(statuses).filter(reply => isPortClosed(reply) || reply.silence.stage === 'dns');
		if (!first || !(resolvesOthers || (isLost && stopped.length < statuses.length / 2))) {
			return;
		}
		const names = hostNamesOf(unresolved);
		const members = cutOff.filter(member => unresolved.some(peer => isOfAny(peer, [member])));
		yield {
			because:
				names.length === 1
					? t('the peer name {0} does not resolve from here', namesOf(names))
					: t('the peer names {0} do not resolve from here', namesOf(names)),
			evidence: peerEvidence(members, facts),
			action: lookUpPeers(members, facts).map(step => ({
				...step,
				members: members.map(stepMember),
				effect: 'restores' as const,
			})),
			impact: isLost ? 'outage' : 'redundancy',
			anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'initial-cluster'], first),
			explains: findingsAbout(findings, members),
			reliesOn: { oneLife: members },
		};
	},
});

/** Empty if this machine resolves the peer names of these members. */
export function lookUpPeers(
	members: readonly From[],
	facts: Pick<Facts, 'statuses'> & Partial<Pick<Facts, 'peerConnections'>>,
): ManualStep[] {
	// A cluster can report any name, and one with a dash would be an option.
	const names = hostNamesOf(unresolvedPeers(members, facts)).filter(name => /^\w/.test(name));
	const [first] = members;
	if (!first || names.length === 0) {
		return [];
	}
	const text = t(
		'Look up the peer names where etcd runs. If one is missing, restore it in DNS or /etc/hosts for all members; they connect again without a restart. If all resolve there, check the peer ports.',
	);
	return [manual(text, { host: hostOf(stepMember(first)), calls: [onHost('getent', 'hosts', ...names)] })];
}

/** Adds to a reason what may be behind it. */
export function withUnresolved(
	because: string,
	members: readonly From[],
	facts: Partial<Pick<Facts, 'peerConnections'>>,
): string {
	const names = hostNamesOf(unresolvedPeers(members, facts));
	return names.length === 0 ? because : t('{0}, and this machine cannot resolve {1}', because, namesOf(names));
}
