import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/security/certificate-expires.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import {
	answering,
	certificateOf,
	each,
	except,
	factsOf,
	handshakeOf,
	isQuiet,
	now,
	onlyFinding,
	secureFactsOf,
	silent,
	unknownReason,
} from '../../../support/facts.ts';

const at = (days: number): string => new Date(now + days * 86_400_000).toISOString();

function leaf(overrides: Parameters<typeof handshakeOf>[1]): Facts {
	return secureFactsOf({
		certificates: except(
			each(i => handshakeOf(i)),
			1,
			answering(1, handshakeOf(1, overrides)),
		),
	});
}

const leafUntil = (days: number): Facts => leaf({ notAfter: at(days) });

describe('etcd/certificate-expires', () => {
	it('passes on a healthy cluster with TLS', () => {
		isQuiet(check, secureFactsOf());
	});

	it('does not apply without TLS', () => {
		isQuiet(check, factsOf(), 'notApplicable');
	});

	it('distinguishes expired certificates from those that expire soon', () => {
		const expired = onlyFinding(check, leafUntil(-1));
		assert.equal(expired.severity, 'error');
		assert.match(expired.message, /server certificate of m1 .*expired on 2026-08-19/);
		assert.equal(expired.subject.kind === 'member' && expired.subject.name, 'm1');
		assert.deepEqual(expired.anchor, { kind: 'flag', component: 'etcd', flags: ['cert-file'], member: 'm1' });
		assert.equal(onlyFinding(check, leafUntil(6)).severity, 'error');
		const soon = onlyFinding(check, leafUntil(29));
		assert.equal(soon.severity, 'warning');
		assert.match(soon.message, /expires in 29 days, on 2026-09-18/);
		isQuiet(check, leafUntil(31));
	});

	it('ignores expired CAs of a bundle that issued none of these certificates', () => {
		const authority = (subject: string, days: number) =>
			({ use: 'authority', certificate: certificateOf({ subject, issuer: subject, notAfter: at(days) }) }) as const;
		const [issuer] = handshakeOf(0).chain.map(certificate => certificate.issuer);
		assert.ok(issuer);
		const bundle = (days: number) =>
			secureFactsOf({ ownCertificates: [authority(issuer, days), authority('CN=Some old root', -900)] });
		isQuiet(check, bundle(400));
		assert.match(onlyFinding(check, bundle(-1)).message, new RegExp(`CA certificate "${issuer}" expired`));
		const alone = secureFactsOf({ ownCertificates: [authority('CN=Some old root', -900)] });
		assert.equal(onlyFinding(check, alone).severity, 'error');
	});

	it('reports a certificate that is not valid yet', () => {
		const finding = onlyFinding(check, leaf({ notBefore: at(1) }));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /not valid before 2026-08-21/);
	});

	it('uses the remaining share for short-lived certificates', () => {
		isQuiet(check, leaf({ notBefore: at(-0.5), notAfter: at(0.5) }));
		const finding = onlyFinding(check, leaf({ notBefore: at(-0.85), notAfter: at(0.15) }));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /expires in 3 hr.*15 % of its short/);
		assert.equal(onlyFinding(check, leaf({ notBefore: at(-0.95), notAfter: at(0.05) })).severity, 'error');
	});

	it('reports the client certificate and a common CA once', () => {
		const client = { use: 'client', certificate: certificateOf({ notAfter: at(3) }) } as const;
		const own = onlyFinding(check, secureFactsOf({ ownCertificates: [client] }));
		assert.match(own.message, /client certificate of this connection expires in 3 d/);
		assert.deepEqual(own.subject, { kind: 'cluster' });
		const authority = certificateOf({ subject: 'CN=old-ca', notAfter: at(20) });
		const certificates = each(i => handshakeOf(i, {}, { chain: [...handshakeOf(i).chain.slice(0, 1), authority] }));
		const finding = onlyFinding(
			check,
			secureFactsOf({ certificates, ownCertificates: [{ use: 'authority', certificate: authority }] }),
		);
		assert.match(finding.message, /"CN=old-ca" expires in 20 d/);
	});

	it('uses the limits from its parameters', () => {
		assert.equal(onlyFinding(check, leafUntil(50), { warnDays: 60 }).severity, 'warning');
	});

	it('is unknown if a member does not respond', () => {
		const certificates = except(
			each(i => handshakeOf(i)),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, secureFactsOf({ certificates })), /m1 .*refused/);
	});
});
