import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { findDisconnected, linkFacts, type LinkFacts } from '../../../etcd/analysis/links/find-links.ts';
import { distrustsPeers, isNameDisallowed } from '../../../etcd/analysis/links/tls-settings.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { cause } from '../../../engine/cause.ts';
import type { Facts, From, Handshake } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { describeExpiry, describeFault, ownFiles, type Fault } from '../../../etcd/steps/peer-certificate-steps.ts';
import { restart } from '../../../etcd/steps/steps.ts';
import { hasExpired, validFrom } from '../../../model/certificate-age.ts';

/**
 * The peer certificate of a member has expired, is from another CA, or is not valid yet, for its peer URL or for clients.
 * Or it has a name that the others do not allow, or the member does not trust their CA. Its client port may not open.
 */
export default cause({
	id: 'etcd/peer-certificate',
	title: 'Peer certificate is not accepted by the other members',
	needs: ['peerConnections', 'now'],
	uses: [...linkFacts, 'ownCertificates', 'manifests'],
	explains: [...outageSymptoms, 'etcd/certificate-expires', 'etcd/tls-refused'],
	*find(facts, findings) {
		const { peerConnections, now } = facts;
		// Without a member list, it is not known which client URL belongs to a peer URL.
		const about = (replies: readonly From[]) =>
			replies.some(({ memberId }) => memberId === undefined) ? findings : findingsAbout(findings, replies);
		const seen = answersOf(peerConnections).flatMap(reply => {
			const { handshake } = reply.answer;
			return handshake ? [{ reply, handshake }] : [];
		});
		const expired = seen.filter(({ handshake: { chain } }) => hasExpired(chain[0], now));
		const [first] = expired;
		if (first) {
			const isAll = expired.length === peerConnections.length && expired.length > 1;
			const names = isAll ? t('all {0} members', expired.length) : namesOf(expired.map(({ reply }) => nameOf(reply)));
			const date = first.handshake.chain[0]?.notAfter.slice(0, 10) ?? '';
			const members = expired.map(({ reply }) => stepMember(reply));
			const { because, renew } = describeExpiry(names, date, members);
			yield {
				variant: { fault: 'certificate-expired' },
				because,
				evidence: [t('TLS handshake with {0}: {1}', first.reply.endpoint, first.handshake.untrusted ?? '')],
				action: [renew, restart(members)],
				impact: 'redundancy',
				anchor: etcdFlagAnchor(['peer-cert-file', 'peer-trusted-ca-file'], first.reply),
				reliesOn: { oneLife: expired.map(({ reply }) => reply) },
				explains: about(expired.map(({ reply }) => reply)),
			};
		}
		const around = {
			isTrusted: seen.some(({ handshake }) => handshake.untrusted === undefined),
			others: seen.map(({ handshake }) => handshake),
			needsClientCertificate: seen.some(({ reply }) => reply.answer.refusal) || hasClientCertificate(facts),
			now,
		};
		const faults = seen
			.filter(each => !expired.includes(each))
			.flatMap(({ reply, handshake }) => {
				const fault =
					findFault(handshake, around) ??
					(distrustsPeers(reply, facts) ? 'trust' : isNameDisallowed(reply, facts) ? 'subject' : undefined);
				// Nothing but a broken link shows that the other faults matter to the members.
				const isProved = fault === 'authority' || fault === 'name' || (fault && isCutOff(reply, facts));
				return fault && isProved ? [{ reply, handshake, fault }] : [];
			});
		for (const [fault, alike] of Map.groupBy(faults, each => each.fault)) {
			const replies = alike.map(({ reply }) => reply);
			const { because, action, files = ownFiles } = describeFault(fault, replies, replies.length === seen.length);
			const members = replies.map(stepMember);
			yield {
				...(fault === 'early' && { variant: { fault: 'certificate-expired' } }),
				...(fault === 'trust' && {
					variant: { id: 'etcd/peer-certificate', title: t('Member does not trust the CA of its peers') },
				}),
				about: namesOf(replies.map(nameOf)),
				because,
				evidence: alike.map(({ reply, handshake }) =>
					t('TLS handshake with {0}: {1}', reply.endpoint, describeHandshake(fault, handshake)),
				),
				action: [manual(action, { members, replaceFiles: files }), restart(members)],
				impact: 'redundancy',
				anchor: etcdFlagAnchor([...(fault === 'trust' ? [] : ['peer-cert-file']), 'peer-trusted-ca-file'], replies[0]),
				reliesOn: { oneLife: replies },
				explains: about(replies),
			};
		}
	},
});

interface Around {
	/** Whether the CA of this connection is the one that signs peer certificates. */
	readonly isTrusted: boolean;
	readonly others: readonly Handshake[];
	readonly needsClientCertificate: boolean;
	readonly now: number;
}

function hasClientCertificate({ ownCertificates = [] }: Partial<Pick<Facts, 'ownCertificates'>>): boolean {
	return ownCertificates.some(({ use }) => use === 'client');
}

function isCutOff({ memberId }: From, facts: LinkFacts): boolean {
	const responds = answersOf(facts.statuses ?? []).some(reply => reply.memberId === memberId);
	return !responds || findDisconnected(facts).has(memberId ?? '');
}

function findFault({ chain: [leaf], untrusted, nameMismatch }: Handshake, around: Around): Fault | undefined {
	const issuers = around.others.map(({ chain }) => chain[0]?.issuer);
	const isForeign =
		issuers.filter(issuer => issuer === leaf?.issuer).length <= issuers.length / 2 && issuers.length > 2;
	if (leaf && validFrom(leaf) > around.now) {
		return 'early';
	}
	if (around.isTrusted ? untrusted !== undefined : isForeign) {
		return 'authority';
	}
	if (nameMismatch !== undefined) {
		return 'name';
	}
	return leaf && (!leaf.serverAuth || (!leaf.clientAuth && around.needsClientCertificate)) ? 'usage' : undefined;
}

function describeHandshake(fault: Fault, { chain: [leaf], untrusted = '', nameMismatch = '' }: Handshake): string {
	switch (fault) {
		case 'authority':
			return t('Its certificate is from "{0}" ({1}).', leaf?.issuer ?? '', untrusted);
		case 'name':
			return nameMismatch;
		case 'usage':
			return t('Its certificate lacks the extended key usage {0}.', leaf?.serverAuth ? 'clientAuth' : 'serverAuth');
		case 'early':
			return t('Its certificate is valid from {0}.', leaf?.notBefore ?? '');
		case 'trust':
			return t(
				'It does not know the CA of your client certificate, which has also issued the other peer certificates.',
			);
		case 'subject':
			return t('Its certificate is for "{0}".', leaf?.subject ?? '');
	}
}
