import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { answered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Versions before TLS 1.2. Source: RFC 8996, which deprecates them. */
const weak = ['SSLv3', 'TLSv1', 'TLSv1.1'];

/** Old TLS versions have known vulnerabilities, and modern clients reject them. */
export default check({
	id: 'etcd/weak-tls',
	title: 'Member uses an outdated TLS version',
	remedy: 'Set --tls-min-version=TLS1.2 or later, and update any proxy that terminates TLS in front of the member.',
	needsRestart: true,
	severity: 'warning',
	isHygiene: true,
	needs: ['certificates'],
	*run({ certificates }) {
		if (certificates.length === 0) {
			yield { notApplicable: t('No endpoint uses TLS.') };
			return;
		}
		for (const reply of yield* answered(certificates, 'certificates')) {
			if (weak.includes(reply.answer.protocol)) {
				yield {
					message: t('{0} uses {1}.', labelOf(reply), reply.answer.protocol),
					subject: subjectOf(reply),
					anchor: etcdFlagAnchor(['tls-min-version', 'cipher-suites'], reply),
				};
			}
		}
	},
});
