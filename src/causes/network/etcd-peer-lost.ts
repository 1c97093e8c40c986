import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { Proposed } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { stepMember } from '../../etcd/analysis/votes.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { testSmallRequest, warnOfRecovery } from '../../etcd/steps/link-steps.ts';
import { describeExpiry, describeFault, type Fault } from '../../etcd/steps/peer-certificate-steps.ts';
import type { Failure } from '../../logs/failures/index.ts';
import { isUnanswered } from '../../logs/peers/peer-errors.ts';
import { manual, type ManualStep } from '../../model/action.ts';
import type { From } from '../../model/facts.ts';
import { locateLine } from '../../model/finding.ts';
import { findLostPeers, lostPeerFacts, type LostPeer } from '../../kubernetes/analysis/etcd/lost-peers.ts';
import { listMemberPods, type MemberPod } from '../../kubernetes/analysis/etcd/member-pods.ts';
import { aboutNode, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';

type Reason = Pick<
	Proposed<ManualStep>,
	'because' | 'action' | 'isPointer' | 'isObserved' | 'leadsTo' | 'sameFault' | 'variant'
>;

const lost = 'kubernetes/etcd-peer-lost';

/**
 * The members of etcd were not queried, but the logs of those that work show why another one is missing: it does not run, it is
 * cut off, or they do not accept its certificate.
 */
export default manualCause({
	id: 'kubernetes/etcd-peer-lost',
	title: 'etcd members cannot connect to a peer',
	needs: ['pods'],
	uses: lostPeerFacts,
	acceptsPartial: true,
	explains: [...nodeSymptoms, 'host/component-down'],
	*find(facts, findings) {
		for (const peer of findLostPeers(facts)) {
			const own = findings.filter(({ check, data }) => check === lost && data?.['peer'] === peer.name);
			const reason = explainCertificate(peer) ?? explainConnection(peer);
			const { witness, error } = peer.reports[0] ?? {};
			const { file, lines = [] } = witness?.log.origin ?? {};
			const line = lines[error?.index ?? -1];
			const nodes = findNodes(peer, listMemberPods(facts));
			const onNode = findings.filter(each => each.check !== lost && nodes.some(node => aboutNode(each, node)));
			yield {
				...reason,
				...(peer.isAgreed && { effect: t('etcd member is missing') }),
				evidence: [
					...peer.reports.map(each => t('Log of {0}: {1}', each.witness.pod.name, wholeMessage(each.error.text))),
					...(peer.hasNoPod
						? [t('No listed pod of etcd has this address. The member may be left from a deleted node.')]
						: []),
				],
				impact: 'redundancy',
				location: file !== undefined && line !== undefined ? locateLine({ file, line }) : undefined,
				explains: own.length > 0 ? [...own, ...onNode] : [],
				// Its own log, its manifest or its host can show why.
				followsFrom: ({ isFallback, proposed, findings: theirs }) =>
					reason.isPointer === true && !isFallback && !proposed.isPointer && own.some(each => theirs.includes(each)),
			};
		}
	},
});

/** The nodes that can be at fault. If a table has no addresses, the peer is on one of those that do not miss it. */
function findNodes(
	{ pod, hasNoPod, reports, isAgreed, isUndisputed }: LostPeer,
	members: readonly MemberPod[],
): string[] {
	const witnesses = reports.map(({ witness }) => witness.pod.node);
	const possible = (pod ? [pod] : hasNoPod ? [] : members).map(({ node }) => node);
	return [...possible.filter(node => !witnesses.includes(node)), ...(isAgreed || isUndisputed ? [] : witnesses)];
}

function urlAt(host: string, port: number): string {
	return `https://${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** The endpoint only names the host on which to run a step. */
function asMember({ memberName, addresses, node }: MemberPod): From {
	return { memberName, endpoint: urlAt(addresses[0] ?? node, 2379) };
}

function isAlways({ reports }: LostPeer, ...failures: readonly Failure[]): boolean {
	return reports.every(({ error }) => failures.some(each => each === error.failure));
}

const certificateFaults: readonly (readonly [Failure, Fault])[] = [
	['unknown-authority', 'authority'],
	['wrong-name', 'name'],
	['not-yet-valid', 'early'],
];

function explainCertificate(peer: LostPeer): Reason | undefined {
	// A member with a wrong clock or CA would refuse all its peers.
	if (!peer.isAgreed && !peer.isUndisputed) {
		return undefined;
	}
	const from = peer.pod ? asMember(peer.pod) : { memberName: peer.name, endpoint: urlAt(peer.host, 2379) };
	const members = [stepMember(from)];
	const date = / is after (\d{4}-\d\d-\d\d)/.exec(peer.reports[0]?.error.text ?? '')?.[1];
	if (isAlways(peer, 'expired') && date !== undefined) {
		const { because, renew } = describeExpiry(peer.name, date, members);
		return { variant: { fault: 'certificate-expired' }, because, action: [renew], isObserved: true };
	}
	const [, fault] = certificateFaults.find(([failure]) => isAlways(peer, failure)) ?? [];
	const described = fault && describeFault(fault, [{ ...from, endpoint: findPeerUrl(peer) }], false);
	const variant = { fault: fault === 'early' ? 'certificate-expired' : 'certificate-unusable' };
	return (
		described && {
			variant,
			because: described.because,
			action: [manual(described.action, { members })],
			isObserved: true,
		}
	);
}

function findPeerUrl({ pod, host, reports }: LostPeer): string {
	const address = reports.find(({ error }) => error.address)?.error.address;
	return pod?.peerUrl ?? (address === undefined ? urlAt(host, 2380) : `https://${address}`);
}

function explainConnection(peer: LostPeer): Reason {
	const { pod, name, host, reports, isAgreed, runs } = peer;
	const witnesses = reports.map(({ witness }) => witness.pod);
	const [first] = witnesses;
	const names = namesOf(witnesses.map(({ memberName }) => memberName));
	const describe = (peers: string): string => t('{0} cannot connect to the peer port of {1}', names, peers);
	const isSilent = reports.every(({ error }) => isUnanswered(error));
	if (pod && first && runs && isSilent) {
		const path = { from: stepMember(asMember(first)), to: stepMember(asMember(pod)), peerUrl: findPeerUrl(peer) };
		return {
			because: isAgreed ? t('{0} is cut off from all other members', name) : describe(name),
			action: [{ ...testSmallRequest(path, namesOf([first.memberName, name])), warning: warnOfRecovery() }],
		};
	}
	const diagnose = (text: string, hosts: readonly string[]): Pick<Reason, 'action' | 'isPointer'> => ({
		action: [{ ...diagnoseHosts(text, hosts), warning: t('Keep the other members running.') }],
		isPointer: true,
	});
	const own = pod?.node ?? host;
	if (isAgreed && !runs && isAlways(peer, 'refused')) {
		return {
			because: t('{0} is not running', name),
			...diagnose(t('Find out why {0} stopped, and fix that first.', name), [own]),
			// Its host replies, but a kubelet can depend on the API server of its own node.
			leadsTo: ['kubernetes/kubelet-stopped'],
		};
	}
	const text = t('Find out whether etcd runs on these hosts, and why the connections fail.');
	if (isAgreed && isSilent) {
		return { because: t('{0} is not responding', name), ...diagnose(text, [own]) };
	}
	const withPeers = (places: readonly string[]): Reason => ({
		because: describe(namesOf(places)),
		...diagnose(text, [...witnesses.map(({ node }) => node), ...places]),
	});
	return {
		...withPeers([own]),
		sameFault: { key: witnesses.map(({ node }) => node), place: own, describe: withPeers },
	};
}
