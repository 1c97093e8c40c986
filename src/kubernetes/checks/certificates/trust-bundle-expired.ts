import { check } from '../../../engine/check.ts';
import { expiryOf } from '../../analysis/certificates.ts';
import { subjectOfObject } from '../../analysis/problem.ts';
import { objectLabel } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Clients reject the server certificate, and calls to the webhook or API fail. */
export default check({
	id: 'kubernetes/trust-bundle-expired',
	title: 'CA bundle of a webhook or APIService expires soon',
	remedy: 'Renew the CA bundle with the tool that injects it (cert-manager or the operator).',
	severity: 'error',
	needs: ['bundleCertificates', 'now'],
	params: {
		warnDays: {
			default: 14,
			unit: 'days',
			description: 'Days until expiry that cause a warning',
			source: 'Quorum default: same as for TLS Secrets',
		},
		errorDays: {
			default: 3,
			unit: 'days',
			description: 'Days until expiry that cause an error',
			source: 'Quorum default: a weekend',
		},
	},
	*run({ bundleCertificates, now }, { warnDays, errorDays }) {
		for (const { object, certificate, field } of bundleCertificates) {
			const expiry = expiryOf(certificate, now, warnDays, errorDays);
			if (expiry) {
				yield {
					message: t('The CA certificate in {1} of {0} {2}.', objectLabel(object), field, expiry.words),
					severity: expiry.severity,
					subject: subjectOfObject(object),
				};
			}
		}
	},
});
