import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { manualCause } from '../../../engine/cause.ts';
import { manual, onHost, type ManualStep } from '../../../model/action.ts';
import { hasExpired } from '../../../model/certificate-age.ts';
import type { Certificate, Facts, Handshake } from '../../../model/facts.ts';
import { answersOf, type Answered } from '../../../model/reply.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';
import { names, stampOf } from '../../../etcd/steps/steps.ts';

/**
 * The CA has expired, so no new connection can be verified. Open connections stay, so the members keep their quorum until
 * they are restarted.
 */
export default manualCause({
	id: 'etcd/ca-expired',
	title: 'CA certificate has expired',
	isProved: true,
	needs: ['certificates', 'now'],
	uses: ['ownCertificates'],
	explains: [...outageSymptoms, 'etcd/certificate-expires', 'etcd/tls-refused'],
	*find(facts, findings) {
		const affected = answersOf(facts.certificates).filter(({ answer }) => findExpiredCa(answer, facts));
		const [first] = affected;
		const ca = first && findExpiredCa(first.answer, facts);
		if (first && ca) {
			const [date, time] = [ca.notAfter.slice(0, 10), ca.notAfter.slice(11, 16)];
			yield {
				effect: t('Clients cannot open new connections to {0}', namesOf(affected.map(nameOf))),
				because: t('the CA certificate "{0}" expired on {1} at {2} UTC', ca.subject, date, time),
				evidence: [
					t('Do not restart a member yet: open connections between the members still work.'),
					t('If the members already have a newer CA certificate, only copy it to the clients.'),
				],
				action: [reissue(ca, facts.now), ...rollOut(ca, affected, facts.now)],
				impact: 'outage',
				layer: 'setup',
				anchor: etcdFlagAnchor(['trusted-ca-file'], first),
				explains: findingsAbout(findings, affected),
			};
		}
	},
});

/** A CA file can also have a valid certificate with the same subject, which then verifies the chain. */
function findExpiredCa(
	{ chain, untrusted }: Handshake,
	{ ownCertificates = [], now }: Pick<Facts, 'now'> & Partial<Facts>,
): Certificate | undefined {
	const given = ownCertificates.filter(({ use }) => use === 'authority').map(({ certificate }) => certificate);
	const issuers = [...chain.slice(1), ...given].filter(ca => chain.some(({ issuer }) => issuer === ca.subject));
	const valid = issuers.filter(ca => !hasExpired(ca, now));
	return untrusted === 'CERT_HAS_EXPIRED'
		? issuers.find(ca => valid.every(({ subject }) => subject !== ca.subject))
		: undefined;
}

/** With the same key and subject, all certificates that the CA has issued stay valid. */
function reissue({ subject, issuer }: Certificate, now: number): ManualStep {
	if (subject !== issuer) {
		return manual(t('Have "{0}" issue this CA certificate again, with the same key and subject.', issuer));
	}
	const output = `ca-${stampOf(now)}.crt`;
	const files = ['-in', { variable: 'CA_CERT' }, '-signkey', { variable: 'CA_KEY' }, '-out', output];
	return manual(
		t('Reissue the CA certificate with the same key. Set CA_CERT and CA_KEY to the paths of its two files.'),
		{ calls: [onHost('openssl', 'x509', '-days', '3650', ...files)], intent: { to: 'follow-recipe' } },
	);
}

function rollOut(ca: Certificate, affected: readonly Answered<Handshake>[], now: number): ManualStep[] {
	const members = affected.map(stepMember);
	const expired = affected.filter(({ answer }) => hasExpired(answer.chain[0], now)).map(stepMember);
	const renewal = t('Renew the server certificate of {0}, which has also expired.', names(expired));
	const replacement =
		ca.subject === ca.issuer
			? t('Put the new certificate into the CA files of all members and clients. Keep a copy of the old one.')
			: t(
					'Replace the old certificate in each CA file, and in each server and client certificate file that contains it. Keep a copy.',
				);
	return [
		manual(replacement, {
			members,
			replaceFiles: ['--trusted-ca-file'],
		}),
		...(expired.length > 0 ? [manual(renewal, { members: expired, replaceFiles: ['--cert-file', '--key-file'] })] : []),
		manual(t('Restart etcd on {0}, one at a time.', names(members)), {
			members,
			effect: 'interrupts',
			warning: t(
				'If the peer certificates are from this CA too, a restarted member can join only members that were restarted. Do not wait for it then: reads and writes fail until a majority is restarted.',
			),
		}),
	];
}
