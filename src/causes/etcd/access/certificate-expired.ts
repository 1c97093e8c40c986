import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { cause } from '../../../engine/cause.ts';
import { answersOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual } from '../../../model/action.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { restart } from '../../../etcd/steps/steps.ts';
import { hasExpired } from '../../../model/certificate-age.ts';

/** The server certificate of a member has expired, so clients reject it. Its peer certificate often expires on the same day. */
export default cause({
	id: 'etcd/certificate-expired',
	title: 'Server certificate has expired',
	isProved: true,
	needs: ['certificates', 'now'],
	explains: [...outageSymptoms, 'etcd/certificate-expires', 'etcd/tls-refused'],
	*find({ certificates, now }, findings) {
		const expired = answersOf(certificates).filter(({ answer: { chain } }) => hasExpired(chain[0], now));
		const [first] = expired;
		if (first) {
			const isAll = expired.length === certificates.length && expired.length > 1;
			const names = isAll ? t('all {0} members', expired.length) : namesOf(expired.map(nameOf));
			const date = first.answer.chain[0]?.notAfter.slice(0, 10) ?? '';
			const members = expired.map(stepMember);
			const lead = t('Renew the server certificate of {0}. Also renew the peer certificate if it is as old.', names);
			yield {
				because: t('the server certificate of {0} expired on {1}', names, date),
				evidence: [t('{0}: valid until {1}', first.endpoint, first.answer.chain[0]?.notAfter ?? '')],
				action: [
					manual(
						t(
							'Renew the server certificate of {0} (with kubeadm: `kubeadm certs renew all` on that node). Also renew the peer certificate if it is as old.',
							names,
						),
						{ members, replaceFiles: ['--cert-file', '--key-file'], repair: 'renew', intent: { to: 'renew', lead } },
					),
					restart(members),
				],
				impact: 'redundancy',
				anchor: etcdFlagAnchor(['cert-file'], first),
				explains: findingsAbout(findings, expired),
			};
		}
	},
});
