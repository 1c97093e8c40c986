import type { Certificate } from '../../model/facts.ts';
import type { Severity } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { certificateAge, limitsInDays, type Validity } from '../../model/certificate-age.ts';

export interface Expiry {
	readonly severity: Severity;
	/** `expires in 3 d, on 2026-01-01`, or that it has expired. */
	readonly words: string;
}

/** Severity and text for a certificate that expires soon or has expired; otherwise `undefined`. */
export function expiryOf(validity: Validity, now: number, warnDays: number, errorDays: number): Expiry | undefined {
	const { state, severity, leftMs } = certificateAge(validity, now, limitsInDays(warnDays, errorDays));
	const date = validity.notAfter.slice(0, 10);
	if (severity === undefined) {
		return undefined;
	}
	if (state === 'expiring') {
		return { severity, words: t('expires in {0}, on {1}', formatRoughly(leftMs), date) };
	}
	return {
		severity,
		words: state === 'expired' ? t('expired on {0}', date) : t('is not valid before {0}', validity.notBefore),
	};
}

/** Whether a certificate is valid for a host, including wildcards for one label. */
export function namesHost({ names }: Pick<Certificate, 'names'>, host: string): boolean {
	return names.some(
		name => name === host || (name.startsWith('*.') && host.slice(host.indexOf('.')) === name.slice(1)),
	);
}
