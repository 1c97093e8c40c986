import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { certificatesInUse, certificateSymptoms, expiredOn, shortName, usersOf } from '../analysis/certificates.ts';
import { hostCheck } from '../analysis/fault.ts';
import { byHand } from '../analysis/steps.ts';
import { isValidAt } from '../../model/certificate-age.ts';

/** A host with a wrong clock rejects valid certificates. Renewing them there would issue certificates with wrong dates. */
export default hostCheck({
	id: 'host/clock-wrong',
	title: 'Host clock is wrong',
	remedy: 'Compare the clock with a time server, and turn on time synchronization.',
	severity: 'warning',
	layer: 'host',
	reads: ['clock'],
	params: {
		offsetSeconds: {
			default: 10,
			unit: 'seconds',
			description: 'Difference to the clock of this machine above which a host is reported',
			source: 'Quorum default',
		},
	},
	*faults(machine, { offsetSeconds }) {
		const { name, state } = machine;
		const expired = new Set(expiredOn(state).map(({ certificate }) => certificate));
		const rejected = certificatesInUse(state).filter(
			({ certificate }) => certificate !== undefined && !isValidAt(certificate, state.now) && !expired.has(certificate),
		);
		const shown = new Date(state.now).toISOString();
		if (rejected[0]?.certificate) {
			const { notBefore, notAfter } = rejected[0].certificate;
			const text = t(
				'Compare the clock with a time server, and correct it. If it is right, the certificate was issued with a wrong clock and must be replaced.',
			);
			yield {
				message: t('The clock of {0} shows {1}, when its certificates are not valid.', name, shown),
				severity: 'error',
				because: t('its certificates are not valid at the time that its clock shows, {0}', shown),
				evidence: [t('{0} is valid from {1} to {2}.', shortName(rejected[0]), notBefore, notAfter)],
				breaks: rejected.flatMap(each => usersOf(each, state)),
				effect: t('TLS connections on {0} fail', name),
				explains: [...certificateSymptoms, 'etcd/clock-offset', 'kubernetes/clock-skew'],
				steps: [byHand(machine, text, ['timedatectl', 'status'])],
			};
		} else if (Math.abs(state.clockOffsetMs) > offsetSeconds * 1000) {
			const offset = formatDuration(Math.abs(state.clockOffsetMs));
			yield { message: t('The clock of {0} differs by {1} from that of this machine.', name, offset) };
		}
	},
});
