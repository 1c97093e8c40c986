import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/setup/exec.mjs';
import { makeClientCertificate } from '../../src/net/client-certificate.ts';
import { diagnose } from '../support/command-line.ts';
import { startCluster } from '../support/etcd-cluster.ts';

/** The key, the string types of OpenSSL, and the subject. */
const authorities = {
	'RSA with PrintableString': ['rsa:2048', 'default', '/CN=etcd-ca'],
	'RSA with TeletexString': ['rsa:2048', 'nombstr', '/O=München/CN=etcd_ca'],
	'P-256 with UTF8String': ['ec -pkeyopt ec_paramgen_curve:P-256', 'utf8only', '/C=DE/O=A, "B"/CN=etcd-ca'],
	'P-384 with BMPString': ['ec -pkeyopt ec_paramgen_curve:P-384', 'pkix', '/DC=example/CN=控制平面'],
	'P-521 with two values in a part': ['ec -pkeyopt ec_paramgen_curve:P-521', 'utf8only', '/OU=b+CN=a/emailAddress=a@b'],
	Ed25519: ['ed25519', 'utf8only', '/CN=edwards'],
};

describe('A client certificate that Quorum issues with a CA of OpenSSL', function () {
	this.timeout(60_000);
	let cluster;
	const at = (name, ending) => join(cluster.dir, `${name}.${ending}`);

	async function makeCa(name, [key, mask, subject]) {
		writeFileSync(at(name, 'cnf'), `[req]\ndistinguished_name=dn\nstring_mask=${mask}\n[dn]\n`);
		await run('openssl', [
			...['req', '-x509', '-nodes', '-utf8', '-multivalue-rdn', '-subj', subject, '-newkey', ...key.split(' ')],
			...['-config', at(name, 'cnf'), '-addext', 'basicConstraints=critical,CA:TRUE'],
			...['-keyout', at(name, 'ca.key'), '-out', at(name, 'ca.crt')],
		]);
	}

	const issue = name =>
		makeClientCertificate(
			{ cert: readFileSync(at(name, 'ca.crt')), key: readFileSync(at(name, 'ca.key')) },
			{ commonName: 'quorum', now: Date.now(), lifetimeMs: 600_000 },
		);

	/** Each value with its tag, as hexadecimal DER. */
	const nameIn = async (file, field) =>
		(await run('openssl', ['x509', '-in', file, '-noout', `-${field}`, '-nameopt', 'oneline,dump_all,dump_der'])).slice(
			field.length,
		);

	before(async () => {
		cluster = await startCluster({ size: 1, tls: true });
		for (const [name, authority] of Object.entries(authorities)) {
			await makeCa(name, authority);
			appendFileSync(cluster.pki.ca.cert, readFileSync(at(name, 'ca.crt')));
		}
		await cluster.member(0).restart();
	});
	after(() => cluster?.close());

	for (const name of Object.keys(authorities)) {
		it(`has the bytes of its name, and is accepted by etcd: ${name}`, async () => {
			const { cert, key } = await issue(name);
			writeFileSync(at(name, 'crt'), cert);
			writeFileSync(at(name, 'key'), key);
			assert.equal(await nameIn(at(name, 'crt'), 'issuer'), await nameIn(at(name, 'ca.crt'), 'subject'));
			const { report } = await diagnose([
				...['--endpoints', cluster.endpoints[0], '--cacert', cluster.pki.ca.cert, '--window', '0'],
				...['--cert', at(name, 'crt'), '--key', at(name, 'key')],
			]);
			assert.deepEqual(
				report.members.map(({ reachable }) => reachable),
				[true],
			);
		});
	}

	it('is refused with the type of a key that cannot sign', async () => {
		await makeCa('other', ['ec -pkeyopt ec_paramgen_curve:secp256k1', 'utf8only', '/CN=other']);
		await assert.rejects(issue('other'), /cannot sign with this type of CA key: secp256k1/);
	});
});
