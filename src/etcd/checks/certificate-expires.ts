import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { check } from '../../engine/check.ts';
import { formatDuration } from '../../base/duration.ts';
import type { Certificate, Facts } from '../../model/facts.ts';
import type { Anchor, Outcome, Severity, Subject } from '../../model/finding.ts';
import { answered, answersOf, labelOf, subjectOf } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

const dayMs = 86_400_000;

interface Shown {
	readonly whose: string;
	readonly certificate: Certificate;
	readonly subject: Subject;
	readonly anchor?: Anchor;
}

type Limits = Readonly<
	Record<'warnDays' | 'errorDays' | 'shortLivedDays' | 'warnLeftPercent' | 'errorLeftPercent', number>
>;

/** When a certificate expires, all connections that need it fail at once, often with the whole control plane. */
export default check({
	id: 'etcd/certificate-expires',
	title: 'Certificate is expired or expires soon',
	remedy:
		'Renew the certificate. etcd loads a new server certificate at the next TLS handshake, but a new CA only after a restart. Restart one member at a time, and only while the cluster tolerates a failure.',
	severity: 'warning',
	needs: ['certificates', 'ownCertificates', 'now'],
	params: {
		warnDays: {
			default: 30,
			unit: 'days',
			description: 'Days until expiry that cause a warning',
			source: 'Quorum default: one month to plan the renewal',
		},
		errorDays: {
			default: 7,
			unit: 'days',
			description: 'Days until expiry that cause an error',
			source: 'Quorum default: one week to renew',
		},
		shortLivedDays: {
			default: 30,
			unit: 'days',
			description: 'Validity period below which the remaining share counts instead of the remaining days',
			source: 'Quorum default: such certificates are renewed automatically',
		},
		warnLeftPercent: {
			default: 20,
			unit: 'percent',
			description: 'Remaining share of a short validity period that causes a warning',
			source: 'Quorum default: cert-manager renews when one third is left',
		},
		errorLeftPercent: {
			default: 10,
			unit: 'percent',
			description: 'Remaining share of a short validity period that causes an error',
			source: 'Quorum default: half of the value for a warning',
		},
	},
	*run(facts, limits) {
		if (facts.certificates.length > 0) {
			yield* answered(facts.certificates, 'certificates');
		} else if (facts.ownCertificates.length === 0) {
			yield { notApplicable: t('No endpoint uses TLS.') };
		}
		for (const shown of certificatesIn(facts)) {
			yield* judge(shown, facts.now, limits);
		}
	},
});

/** Every leaf certificate, even if members share one; each CA certificate once. */
function certificatesIn({ certificates, ownCertificates }: Pick<Facts, 'certificates' | 'ownCertificates'>): Shown[] {
	const handshakes = answersOf(certificates);
	const leaves = handshakes.flatMap((reply): Shown[] =>
		reply.answer.chain.slice(0, 1).map(certificate => ({
			whose: t('The server certificate of {0}', labelOf(reply)),
			certificate,
			subject: subjectOf(reply),
			anchor: etcdFlagAnchor(['cert-file'], reply),
		})),
	);
	const own = ownCertificates.filter(({ use }) => use === 'client').map(({ certificate }) => certificate);
	const chains = handshakes.flatMap(({ answer }) => answer.chain);
	const given = ownCertificates.filter(({ use }) => use === 'authority').map(({ certificate }) => certificate);
	const issuers = new Set([...chains, ...own].map(({ issuer }) => issuer));
	// In a CA bundle, only the certificates that issued something here matter; others can be old.
	const concerned = given.filter(({ subject }) => given.length === 1 || issuers.has(subject));
	const authorities = [...handshakes.flatMap(({ answer }) => answer.chain.slice(1)), ...concerned];
	const unique = new Map(authorities.map(each => [`${each.subject} ${each.notBefore} ${each.notAfter}`, each]));
	const cluster = { subject: { kind: 'cluster' } } as const;
	return [
		...leaves,
		...own.map(certificate => ({ whose: t('The client certificate of this connection'), certificate, ...cluster })),
		...[...unique.values()].map(certificate => ({
			whose: t('The CA certificate "{0}"', certificate.subject),
			certificate,
			anchor: etcdFlagAnchor(['trusted-ca-file']),
			...cluster,
		})),
	];
}

function* judge({ whose, certificate, subject, anchor }: Shown, now: number, limits: Limits): Iterable<Outcome> {
	const [from, until] = [Date.parse(certificate.notBefore), Date.parse(certificate.notAfter)];
	const date = certificate.notAfter.slice(0, 10);
	const found = { subject, ...(anchor && { anchor }) };
	if (until <= now) {
		yield { ...found, severity: 'error', message: t('{0} expired on {1}.', whose, date) };
	} else if (from > now) {
		yield { ...found, severity: 'error', message: t('{0} is not valid before {1}.', whose, certificate.notBefore) };
	} else {
		const left = formatDuration(until - now);
		const percent = ((until - now) / (until - from)) * 100;
		const isShort = until - from < limits.shortLivedDays * dayMs;
		const severity = isShort
			? severityOf(percent, limits.warnLeftPercent, limits.errorLeftPercent)
			: severityOf((until - now) / dayMs, limits.warnDays, limits.errorDays);
		if (severity) {
			yield {
				...found,
				severity,
				message: isShort
					? t('{0} expires in {1}, with {2} % of its short validity period left.', whose, left, Math.floor(percent))
					: t('{0} expires in {1}, on {2}.', whose, left, date),
			};
		}
	}
}

function severityOf(left: number, warn: number, error: number): Severity | undefined {
	return left < error ? 'error' : left < warn ? 'warning' : undefined;
}
