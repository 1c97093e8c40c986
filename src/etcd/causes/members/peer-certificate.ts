import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { findingsAbout, nameOf } from '../../analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../analysis/symptoms.ts';
import { cause } from '../../../engine/cause.ts';
import type { From, Handshake, PeerConnection } from '../../../model/facts.ts';
import { answersOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import { stepMember } from '../../analysis/votes.ts';
import { restart } from '../../steps/steps.ts';
import { hasExpired } from '../../../model/certificate-age.ts';

const ownFiles = ['--peer-cert-file', '--peer-key-file'];

/**
 * The peer certificate of a member has expired, is from another CA, or is not valid for its peer URL. The others reject
 * it, and its client port may not open.
 */
export default cause({
	id: 'etcd/peer-certificate',
	title: 'Peer certificate is not accepted by the other members',
	needs: ['peerConnections', 'now'],
	explains: [...outageSymptoms, 'etcd/certificate-expires', 'etcd/tls-refused'],
	*find({ peerConnections, now }, findings) {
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
			yield {
				because: t('the peer certificate of {0} expired on {1}', names, date),
				evidence: [t('TLS handshake with {0}: {1}', first.reply.endpoint, first.handshake.untrusted ?? '')],
				action: [
					manual(
						t(
							'Renew the peer certificate of {0} (with kubeadm: `kubeadm certs renew all` on that node, then also restart the API server).',
							names,
						),
						{ members, replaceFiles: ownFiles, repair: 'renew' },
					),
					restart(members),
				],
				impact: 'redundancy',
				anchor: etcdFlagAnchor(['peer-cert-file', 'peer-trusted-ca-file'], first.reply),
				explains: about(expired.map(({ reply }) => reply)),
			};
		}
		const isTrusted = seen.some(({ handshake }) => handshake.untrusted === undefined);
		for (const { reply, handshake } of seen.filter(each => !expired.includes(each))) {
			const reason = reasonOf(reply, handshake, { isTrusted, others: seen.map(each => each.handshake) });
			if (reason) {
				yield {
					because: reason.because,
					evidence: [
						t('TLS handshake with {0}: {1}', reply.endpoint, handshake.untrusted ?? handshake.nameMismatch ?? ''),
					],
					action: [
						manual(reason.action, { members: [stepMember(reply)], replaceFiles: reason.files }),
						restart([stepMember(reply)]),
					],
					impact: 'redundancy',
					anchor: etcdFlagAnchor(['peer-cert-file', 'peer-trusted-ca-file'], reply),
					explains: about([reply]),
				};
			}
		}
	},
});

interface Around {
	/** Whether the CA of this connection is the one that signs peer certificates. */
	readonly isTrusted: boolean;
	readonly others: readonly Handshake[];
}

function reasonOf(
	reply: Answered<PeerConnection>,
	{ chain: [leaf], untrusted, nameMismatch }: Handshake,
	{ isTrusted, others }: Around,
): { readonly because: string; readonly action: string; readonly files: readonly string[] } | undefined {
	const name = nameOf(reply);
	const issuers = others.map(({ chain }) => chain[0]?.issuer);
	const isForeign =
		issuers.filter(issuer => issuer === leaf?.issuer).length <= issuers.length / 2 && issuers.length > 2;
	if (isTrusted ? untrusted !== undefined : isForeign) {
		return {
			because: t('{0} has a peer certificate of another CA', name),
			action: t(
				'Issue the peer certificate of {0} from the CA of the other members, and put that CA into its --peer-trusted-ca-file. To change the CA instead, first put both CAs into this file on all members.',
				name,
			),
			files: [...ownFiles, '--peer-trusted-ca-file'],
		};
	}
	return nameMismatch === undefined
		? undefined
		: {
				because: t('the peer certificate of {0} is not valid for its peer URL', name),
				action: t('Issue a certificate with the host of {0} as a SAN.', reply.endpoint),
				files: ownFiles,
			};
}
