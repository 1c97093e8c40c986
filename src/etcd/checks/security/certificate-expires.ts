import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import type { Certificate, Facts } from '../../../model/facts.ts';
import type { Anchor, Outcome, Subject } from '../../../model/finding.ts';
import { answered, answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { formatRoughly } from '../../../base/rough-duration.ts';
import {
	certificateAge,
	defaultAgeLimits,
	type AgeLimits,
	type CertificateAge,
} from '../../../model/certificate-age.ts';

interface Shown {
	readonly whose: string;
	readonly certificate: Certificate;
	readonly subject: Subject;
	readonly anchor?: Anchor;
	readonly remedy?: string;
}

/** When a certificate expires, all connections that need it fail at once, often with the whole control plane. */
export default check({
	id: 'etcd/certificate-expires',
	title: 'Certificate is expired or expires soon',
	remedy:
		'Renew the certificate. etcd loads a new server certificate at the next TLS handshake, but a new CA only after a restart.',
	needsRestart: true,
	severity: 'warning',
	needs: ['certificates', 'ownCertificates', 'now'],
	params: {
		warnDays: {
			default: defaultAgeLimits.warnDays,
			unit: 'days',
			description: 'Days until expiry that cause a warning',
			source: 'Quorum default: one month to plan the renewal',
		},
		errorDays: {
			default: defaultAgeLimits.errorDays,
			unit: 'days',
			description: 'Days until expiry that cause an error',
			source: 'Quorum default: one week to renew',
		},
		shortLivedDays: {
			default: defaultAgeLimits.shortLivedDays,
			unit: 'days',
			description: 'Validity period below which the remaining share counts instead of the remaining days',
			source: 'Quorum default: such certificates are renewed automatically',
		},
		warnLeftPercent: {
			default: defaultAgeLimits.warnLeftPercent,
			unit: 'percent',
			description: 'Remaining share of a short validity period that causes a warning',
			source: 'Quorum default: cert-manager renews when one third is left',
		},
		errorLeftPercent: {
			default: defaultAgeLimits.errorLeftPercent,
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
		...own.map(certificate => ({
			whose: t('The client certificate of this connection'),
			certificate,
			remedy: t('Renew the client certificate. No member needs a restart.'),
			...cluster,
		})),
		...[...unique.values()].map(certificate => ({
			whose: t('The CA certificate "{0}"', certificate.subject),
			certificate,
			anchor: etcdFlagAnchor(['trusted-ca-file']),
			...cluster,
		})),
	];
}

function* judge({ whose, certificate, ...about }: Shown, now: number, limits: AgeLimits): Iterable<Outcome> {
	const age = certificateAge(certificate, now, limits);
	if (age.severity) {
		yield { ...about, severity: age.severity, message: describeAge(whose, certificate, age) };
	}
}

function describeAge(
	whose: string,
	{ notBefore, notAfter }: Certificate,
	{ state, leftMs, leftPercent }: CertificateAge,
): string {
	const [date, left] = [notAfter.slice(0, 10), formatRoughly(leftMs)];
	if (state === 'expired') {
		return t('{0} expired on {1}.', whose, date);
	}
	if (state === 'not-yet-valid') {
		return t('{0} is not valid before {1}.', whose, notBefore);
	}
	return leftPercent === undefined
		? t('{0} expires in {1}, on {2}.', whose, left, date)
		: t('{0} expires in {1}, with {2} % of its short validity period left.', whose, left, Math.floor(leftPercent));
}
