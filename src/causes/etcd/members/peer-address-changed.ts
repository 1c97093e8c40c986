import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findDisconnected, linkFacts } from '../../../etcd/analysis/links/find-links.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { isDown, isPortClosed } from '../../../etcd/analysis/quorum.ts';
import { judgePeerUrls } from '../../../etcd/analysis/peer-urls.ts';
import { isPlain } from '../../../base/hosts.ts';
import { cause } from '../../../engine/cause.ts';
import { answersOf, isAnswered, failedReplies } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual, type Step, type StepMember } from '../../../model/action.ts';
import type { Facts, PeerConnection, Reply } from '../../../model/facts.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { etcdctl, quorum, respondingVoters, restart } from '../../../etcd/steps/steps.ts';
import { findHostState } from '../../../etcd/analysis/process/running-flags.ts';
import { sameUrl } from '../../../model/members.ts';
import { etcdFlagsOf } from '../../../model/rancher.ts';

type Peer = Reply<PeerConnection>;
type PeerFacts = Pick<Facts, 'peerConnections' | 'statuses'> & Partial<Pick<Facts, 'manifests' | 'hosts'>>;

/**
 * A member does not listen at its peer URL in the member list. Peers connect to that URL, so the list must be updated when
 * an address changes.
 */
export default cause({
	id: 'etcd/peer-address-changed',
	title: 'Member is not reachable at its peer URL',
	needs: ['peerConnections', 'statuses'],
	uses: [...linkFacts, 'manifests', 'hosts'],
	explains: [...outageSymptoms, 'etcd/peer-url-unusable'],
	*find(facts, findings) {
		const unusable = judgePeerUrls(facts).filter(verdict => verdict.kind === 'unusable');
		// While the peers are connected, a URL that is silent from here proves nothing.
		const disconnected = findDisconnected(facts);
		for (const peer of facts.peerConnections) {
			const name = nameOf(peer);
			const isDisconnected = answersOf(facts.statuses).some(
				({ memberId = '' }) => memberId === peer.memberId && disconnected.has(memberId),
			);
			const which = unusable.find(each => each.peer === peer)?.which;
			const because =
				(isDisconnected ? silenceInWords(peer, facts) : undefined) ??
				(which && t('{0} has the peer URL {1}, {2}', name, peer.endpoint, which));
			if (because) {
				const seen = failedReplies([peer]).map(({ silence }) => t('{0}: {1}', peer.endpoint, silence.message));
				yield {
					about: name,
					because,
					evidence: [...seen, t('{0} itself is running and responds to clients.', name)],
					action: repair(peer, facts),
					mayBeSetting: isAdvertised(peer, facts) ? { members: [peer], errors: ['--listen-peer-urls'] } : undefined,
					impact: 'redundancy',
					anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls'], peer),
					reliesOn: { oneLife: [peer] },
					explains: findingsAbout(findings, [peer]).filter(
						({ check }) => isDisconnected || check === 'etcd/peer-url-unusable',
					),
				};
			}
		}
	},
});

/** A member that still advertises this URL has not moved. */
function isAdvertised(peer: Peer, facts: PeerFacts): boolean {
	const host = findHostState(peer, facts);
	return host !== undefined && sameUrl(etcdFlagsOf(host)['initial-advertise-peer-urls'] ?? '', peer.endpoint);
}

/** A handshake that only ends early can also be due to a proxy or to the network. */
function hasOtherScheme(peer: Peer): boolean {
	return !isAnswered(peer) && (peer.silence.cause === 'no-tls' || peer.silence.stage === 'protocol');
}

function silenceInWords(peer: Peer, { peerConnections }: PeerFacts): string | undefined {
	// If no peer URL is reachable from here, a closed one proves nothing.
	if (isAnswered(peer) || answersOf(peerConnections).length === 0) {
		return undefined;
	}
	if (hasOtherScheme(peer)) {
		return t('the peer port of {0} does not match its peer URL {1}', nameOf(peer), peer.endpoint);
	}
	if (!isDown(peer) || peer.silence.stage === 'dns') {
		return undefined;
	}
	return isPortClosed(peer)
		? t('nothing is listening on the peer URL that the member list has for {0}', nameOf(peer))
		: t('the peer port of {0} is not reachable', nameOf(peer));
}

/** If no working peer has the scheme of this URL, the member list is wrong, and not the member. */
function repair(peer: Peer, facts: PeerFacts): Step[] {
	const member = stepMember(answersOf(facts.statuses).find(({ answer }) => answer.memberId === peer.memberId) ?? peer);
	const isUsual = answersOf(facts.peerConnections).some(({ endpoint }) => isPlain(endpoint) === isPlain(peer.endpoint));
	if (hasOtherScheme(peer) && isUsual) {
		return matchScheme(member, peer.endpoint);
	}
	const own = facts.manifests?.find(({ memberName }) => memberName !== undefined && memberName === peer.memberName);
	const url = own?.flags['initial-advertise-peer-urls'];
	const isSilent = !isAnswered(peer) && !hasOtherScheme(peer);
	const endsTls = url !== undefined && isPlain(url) && !isPlain(peer.endpoint);
	return updateUrl(member, url === peer.endpoint || endsTls ? undefined : url, isSilent, facts);
}

/** etcd listens only on addresses, not on host names. */
function matchScheme(member: StepMember, peerUrl: string): Step[] {
	const change = /^([\d.]+|\[.*\])$/.test(URL.parse(peerUrl)?.hostname ?? '')
		? restart([member], { setFlags: [`--listen-peer-urls=${peerUrl}`] })
		: manual(t('Set the scheme of --listen-peer-urls of {0} to that of its peer URL, then restart it.', member.name), {
				members: [member],
				effect: 'interrupts',
			});
	const prepare = t(
		'Make sure that {0} has peer TLS settings like those of the other members. Without a peer certificate, it does not start.',
		member.name,
	);
	return isPlain(peerUrl) ? [change] : [manual(prepare), change];
}

function updateUrl(
	member: StepMember,
	known: string | undefined,
	isSilent: boolean,
	facts: Pick<Facts, 'statuses'>,
): Step[] {
	const others = respondingVoters(facts).filter(({ id }) => id !== member.id);
	const variable = { variable: 'PEER_URL' };
	const text = t('Update the peer URL of {0} in the member list.', member.name);
	const flag = known === undefined ? { ...variable, before: '--peer-urls=' } : `--peer-urls=${known}`;
	const update: Step = {
		kind: 'plan',
		text,
		members: [member],
		effect: 'restores',
		needsAllVoters: true,
		calls: [quorum(others, 'member', 'update', member.id, ...(known?.split(',') ?? [variable]))],
		byHand: [
			{
				kind: 'run',
				text,
				members: [member],
				effect: 'restores',
				calls: [etcdctl(others.at(-1), 'member', 'update', member.id, flag)],
			},
		],
	};
	const find = isSilent
		? t(
				'Set PEER_URL to the URL at which {0} listens for peers. If that is the one in the member list, open the firewall instead, and stop here.',
				member.name,
			)
		: t('Set PEER_URL to the URL at which {0} listens for peers.', member.name);
	return known === undefined ? [manual(find), update] : [update];
}
