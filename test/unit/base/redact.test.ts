import assert from 'node:assert/strict';
import { withoutSecretsIn } from '../../../src/base/secrets.ts';

describe('The log', () => {
	it('contains none of the registered secrets', () => {
		assert.equal(
			withoutSecretsIn('login a with s3cr3t: s3cr3t refused', ['s3cr3t']),
			'login a with (removed): (removed) refused',
		);
	});

	it('contains nothing that looks like a secret', () => {
		const written = [
			'password=hunter2',
			'"password": "hunter2"',
			'authorization: Bearer hunter2',
			'token: hunter2',
			'https://root:hunter2@10.0.0.1:2379',
			'-----BEGIN EC PRIVATE KEY-----\nhunter2\n-----END EC PRIVATE KEY-----',
		];
		for (const text of written) {
			assert.doesNotMatch(withoutSecretsIn(text, []), /hunter2/, text);
		}
	});

	it('contains other text unchanged', () => {
		const text = 'https://10.0.0.1:2379: tls: The certificate is "CN=etcd", issued by "CN=ca"';
		assert.equal(withoutSecretsIn(text, []), text);
	});
});
