import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import {
	certificatesInUse,
	certificateSymptoms,
	dayOf,
	endOf,
	expiredOn,
	shortName,
	trueTimeOf,
	usersOf,
} from '../analysis/certificates.ts';
import { hostCheck } from '../analysis/fault.ts';
import type { Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { renewalSteps } from '../renewal.ts';
import { certificateAge, limitsInDays } from '../../model/certificate-age.ts';
import type { HostCertificate } from '../../model/host.ts';

/** The certificates of kubeadm are valid for one year, and only an upgrade renews them. They all expire on the same day. */
export default hostCheck({
	id: 'host/certificate-expired',
	title: 'Node certificates have expired or expire soon',
	remedy: 'Run `quorum certs renew` as root on the node.',
	severity: 'error',
	layer: 'setup',
	reads: ['certificates'],
	params: {
		warningDays: {
			default: 30,
			unit: 'days',
			description: 'Remaining validity below which a certificate file of a node is reported',
			source: 'Quorum default',
		},
	},
	*faults(machine, { warningDays }, all) {
		const { name, state } = machine;
		const expired = expiredOn(state);
		if (expired.length === 0) {
			const limits = limitsInDays(warningDays);
			const endsSoon = ({ certificate }: HostCertificate): boolean =>
				certificate !== undefined &&
				['expiring', 'expired'].includes(certificateAge(certificate, trueTimeOf(state), limits).state);
			// The kubelet renews its own.
			const soon = certificatesInUse(state).filter(each => endsSoon(each) && !each.path.includes('/kubelet-client-'));
			if (soon.length > 0) {
				const [day, files] = [dayOf(Math.min(...soon.map(endOf))), namesOf(soon.map(shortName))];
				yield { message: t('Certificates on {0} expire on {1}: {2}.', name, day, files), severity: 'warning' };
			}
			return;
		}
		const doubt = t('The clock is not synchronized. Check that it is right before you renew anything.');
		yield {
			message: t('Expired on {0}: {1}.', name, expired.map(shortName).join(', ')),
			because: becauseOf(all),
			disables: expired.flatMap(each => usersOf(each, state, true)),
			effect: t('Requests on {0} fail', name),
			explains: certificateSymptoms,
			steps: [
				...all.filter(each => each.state.isClockSynchronized === false).map(each => byHand(each, doubt, ['date'])),
				...renewalSteps(all, each => expiredOn(each.state)),
			],
		};
	},
});

/** The same for all hosts, so that they have one cause. */
function becauseOf(all: readonly Machine[]): string {
	const expired = all.flatMap(({ state }) => expiredOn(state));
	const day = dayOf(Math.min(...expired.map(endOf)));
	const [only = '', ...more] = new Set(expired.map(shortName));
	if (more.length > 0) {
		return t('the certificates expired on {0}', day);
	}
	return only.startsWith('kubelet')
		? t('the kubelet client certificate expired on {0}', day)
		: t('the certificate {0} expired on {1}', only, day);
}
