import assert from 'node:assert/strict';
import { kubeadmCertificates } from '../../../../src/etcd/connection/connection.ts';
import {
	draftOf,
	emptyDraft,
	guessedPlain,
	nameProblem,
	pointsElsewhere,
	secretsOf,
	secured,
	splitEndpoints,
} from '../../../../src/vscode/connection/draft.ts';

const endpoints = ['10.0.0.1:2379', 'http://10.0.0.2'];
const draft = { ...emptyDraft, connection: { ...emptyDraft.connection, endpoints } };

describe('A connection in the wizard', () => {
	it('uses the URL scheme of the selected security', () => {
		const tls = secured(draft, 'system').connection.endpoints;
		assert.deepEqual(tls, ['https://10.0.0.1:2379', 'https://10.0.0.2:2379']);
		const plain = secured(secured(draft, 'system'), 'plain').connection.endpoints;
		assert.deepEqual(plain, ['http://10.0.0.1:2379', 'http://10.0.0.2:2379']);
	});

	it('marks only connections without verification', () => {
		const unverified = secured(draft, 'unverified');
		assert.equal(unverified.connection.skipVerify, true);
		assert.equal(secured(unverified, 'files').connection.skipVerify, undefined);
	});

	it("can switch to kubeadm's certificate paths and back", () => {
		const kubeadm = secured(draft, 'kubeadm');
		assert.equal(kubeadm.connection.caFile, kubeadmCertificates.caFile);
		assert.equal(secured(kubeadm, 'system').connection.caFile, undefined);
	});

	it('is restored from a saved connection', () => {
		for (const security of ['plain', 'kubeadm', 'system', 'unverified'] as const) {
			const { connection } = secured(draft, security);
			assert.equal(draftOf(connection, {}).security, security);
		}
		const files = { ...secured(draft, 'files').connection, caFile: 'ca.crt' };
		assert.equal(draftOf(files, {}).security, 'files');
	});

	it('keeps only the secrets that its options need', () => {
		const secrets = { password: 'a', passphrase: 'b' };
		assert.deepEqual(secretsOf({ ...draft, secrets }), {});
		assert.deepEqual(secretsOf({ ...draft, secrets, hasUser: true }), { password: 'a' });
		assert.deepEqual(secretsOf({ ...draft, secrets, isKeyEncrypted: true }), { passphrase: 'b' });
	});

	it('knows which endpoints lack TLS only because of a guess', () => {
		const connection = { name: '', endpoints: ['http://a:1', 'http://b:1', 'https://c:1'] };
		const guessed = { ...emptyDraft, connection, typedEndpoints: ['a:1', 'HTTP://b:1', 'c:1'] };
		assert.deepEqual(guessedPlain(guessed), ['http://a:1']);
		assert.deepEqual(guessedPlain(secured(guessed, 'plain')), []);
	});

	it('points elsewhere if no address remains', () => {
		const at = (...endpoints: string[]) => ({ name: '', endpoints });
		assert.equal(pointsElsewhere(at('http://a'), at('https://A:2379', 'https://b:2379')), false);
		assert.equal(pointsElsewhere(at('http://127.0.0.1:2379'), at('http://127.0.0.1:12379')), true);
		assert.equal(pointsElsewhere({ ...at(), discoverySrv: 'a.test' }, { ...at(), discoverySrv: 'b.test' }), true);
	});

	it('needs a name of its own', () => {
		assert.match(nameProblem('', []) ?? '', /Enter a name/);
		assert.match(nameProblem('a', ['a']) ?? '', /already exists/);
		assert.equal(nameProblem('b', ['a']), undefined);
	});

	it('accepts endpoints separated by commas, spaces, or line breaks', () => {
		assert.deepEqual(splitEndpoints(' a:1, b:2\nc:3 '), ['a:1', 'b:2', 'c:3']);
	});
});
