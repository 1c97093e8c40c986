import { describeCertificate } from '../../net/certificates.ts';
import { t } from '../../base/localize.ts';
import { certificateIn } from '../node/certificate-in.ts';
import { certificateAge } from '../../model/certificate-age.ts';

export interface CertificateWords {
	readonly text: string;
	readonly tooltip: string;
}

/** Describes the first certificate of a PEM file; undefined if there is none. */
export function certificateWords(bytes: Uint8Array, now: number): CertificateWords | undefined {
	const certificate = certificateIn(bytes);
	if (!certificate) {
		return undefined;
	}
	const { state, leftDays } = certificateAge(certificate, now);
	const until = certificate.notAfter.slice(0, 10);
	const names = certificate.names.slice(0, 4).join(', ');
	const ending = state === 'expired' ? t('expired on {0}', until) : t('valid until {0} ({1} d)', until, leftDays);
	return { text: names === '' ? ending : `${ending}: ${names}`, tooltip: describeCertificate(certificate) };
}
