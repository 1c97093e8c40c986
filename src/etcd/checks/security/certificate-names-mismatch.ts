import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import type { Facts, Handshake } from '../../../model/facts.ts';
import { hostOf, isNamed } from '../../../base/hosts.ts';
import { knownMembers } from '../../../model/members.ts';
import { answered, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { withKubeadm } from '../../../procedures/remedy.ts';
import { howToNameMember } from '../../../procedures/certificate-remedies.ts';

/** Clients that verify names reject this member. Without this verification, any certificate of the CA is accepted. */
export default check({
	id: 'etcd/certificate-names-mismatch',
	title: "Server certificate has no SAN for the member's address",
	remedy: withKubeadm(
		'Reissue the server certificate. Its SANs must include every name and address that clients use to reach the member. With kubeadm, add them to its configuration FILE, move the certificate and its key aside, and run `kubeadm init phase certs etcd-server --config FILE`.',
		howToNameMember,
	),
	severity: 'error',
	needs: ['certificates'],
	helps: ['memberLists'],
	*run({ certificates, memberLists }) {
		if (certificates.length === 0) {
			yield { notApplicable: t('No endpoint uses TLS.') };
			return;
		}
		for (const reply of yield* answered(certificates, 'certificates')) {
			const [leaf] = reply.answer.chain;
			const missing = leaf ? advertisedHosts(reply, memberLists).filter(host => !isNamed(host, leaf.names)) : [];
			if (reply.answer.nameMismatch !== undefined) {
				const severity = reply.answer.isUnverified ? 'warning' : 'error';
				yield { ...found(reply), severity, message: t('{0}: {1}', labelOf(reply), reply.answer.nameMismatch) };
			} else if (missing.length > 0) {
				yield {
					...found(reply),
					severity: 'warning',
					message: t(
						'The certificate of {0} is not valid for {1}, which the member advertises.',
						labelOf(reply),
						missing.join(', '),
					),
				};
			}
		}
	},
});

function found(reply: Answered<Handshake>) {
	return { subject: subjectOf(reply), anchor: etcdFlagAnchor(['cert-file'], reply) };
}

function advertisedHosts({ memberId }: Answered<Handshake>, memberLists: Facts['memberLists']): string[] {
	const urls = knownMembers({ memberLists }).find(({ id }) => id === memberId)?.clientUrls ?? [];
	return [...new Set(urls.filter(url => url.startsWith('https:')).map(hostOf))];
}
