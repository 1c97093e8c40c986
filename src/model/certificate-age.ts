import type { Certificate } from './values.ts';

export type Validity = Pick<Certificate, 'notBefore' | 'notAfter'>;

export interface AgeLimits {
	readonly warnDays: number;
	readonly errorDays: number;
	/** Below this validity period, the remaining share counts instead of the remaining days. */
	readonly shortLivedDays: number;
	readonly warnLeftPercent: number;
	readonly errorLeftPercent: number;
}

export const defaultAgeLimits: AgeLimits = {
	warnDays: 30,
	errorDays: 7,
	shortLivedDays: 30,
	warnLeftPercent: 20,
	errorLeftPercent: 10,
};

/** For a check that has settings only for the days. No error comes before the warning. */
export function limitsInDays(warnDays: number, errorDays = defaultAgeLimits.errorDays): AgeLimits {
	return { ...defaultAgeLimits, warnDays, errorDays: Math.min(warnDays, errorDays) };
}

export interface CertificateAge {
	readonly state: 'not-yet-valid' | 'healthy' | 'expiring' | 'expired';
	/** Undefined if it is healthy. */
	readonly severity: 'error' | 'warning' | undefined;
	readonly leftMs: number;
	/** Whole days. */
	readonly leftDays: number;
	/** The remaining share of the validity period; only for a short-lived certificate. */
	readonly leftPercent: number | undefined;
}

const dayMs = 86_400_000;

/** The one judgment of a certificate's age. `now` is in milliseconds since 1970. */
export function certificateAge(validity: Validity, now: number, limits = defaultAgeLimits): CertificateAge {
	const [from, until] = [validFrom(validity), validUntil(validity)];
	const [lifeMs, leftMs] = [until - from, until - now];
	const isShortLived = lifeMs < limits.shortLivedDays * dayMs;
	const left = {
		leftMs,
		leftDays: Math.floor(leftMs / dayMs),
		leftPercent: isShortLived ? (leftMs / lifeMs) * 100 : undefined,
	};
	if (leftMs <= 0 || from > now) {
		return { state: leftMs <= 0 ? 'expired' : 'not-yet-valid', severity: 'error', ...left };
	}
	const lastShareMs = (lifeMs * limits.warnLeftPercent) / 100;
	const errorMs = isShortLived ? (lifeMs * limits.errorLeftPercent) / 100 : limits.errorDays * dayMs;
	const warnMs = isShortLived ? lastShareMs : warningPeriodMs(lastShareMs, limits.warnDays);
	const severity = leftMs < errorMs ? 'error' : leftMs < warnMs ? 'warning' : undefined;
	return { state: severity ? 'expiring' : 'healthy', severity, ...left };
}

/**
 * A certificate for 30 to 90 days, as those of OpenShift and ACME, is renewed automatically before the last share of its life, so
 * the default month would warn of a healthy one. A longer period than the default was asked for, and applies as it is.
 */
function warningPeriodMs(lastShareMs: number, warnDays: number): number {
	return warnDays > defaultAgeLimits.warnDays ? warnDays * dayMs : Math.min(warnDays * dayMs, lastShareMs);
}

export function hasExpired(validity: Validity | undefined, now: number): boolean {
	return validity !== undefined && certificateAge(validity, now).state === 'expired';
}

/** Whether a peer with this clock accepts its dates. */
export function isValidAt(validity: Validity, now: number): boolean {
	return ['healthy', 'expiring'].includes(certificateAge(validity, now).state);
}

export function validFrom({ notBefore }: Pick<Validity, 'notBefore'>): number {
	return Date.parse(notBefore);
}

export function validUntil({ notAfter }: Pick<Validity, 'notAfter'>): number {
	return Date.parse(notAfter);
}
