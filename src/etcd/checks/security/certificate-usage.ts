import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Clients written in Go, such as the API server, reject a certificate without the extended key usage serverAuth. */
export default check({
	id: 'etcd/certificate-usage',
	title: 'Server certificate lacks the serverAuth usage',
	remedy: 'Reissue it with the extended key usages serverAuth and clientAuth.',
	// Source: etcd's operations guide on transport security.
	severity: 'error',
	needs: ['certificates'],
	*run({ certificates }) {
		if (certificates.length === 0) {
			yield { notApplicable: t('No endpoint uses TLS.') };
			return;
		}
		for (const reply of yield* answered(certificates, 'certificates')) {
			const [leaf] = reply.answer.chain;
			if (leaf && !leaf.serverAuth) {
				yield {
					message: t(
						'The certificate of {0} ("{1}") does not have the extended key usage serverAuth.',
						labelOf(reply),
						leaf.subject,
					),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['cert-file'], reply),
				};
			}
		}
	},
});
