import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { accessOfText } from '../../../../src/kubernetes/client/kube-access.ts';
import { openIdCredential } from '../../../../src/kubernetes/client/kubeconfig/openid.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

function kubeconfigOf(user: object, cluster: object = {}): string {
	return JSON.stringify({
		'current-context': 'a',
		contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
		clusters: [{ name: 'a', cluster: { server: 'https://cluster.invalid', ...cluster } }],
		users: [{ name: 'a', user: { token: 'abc', ...user } }],
	});
}

describe('A kubeconfig from a Secret', () => {
	for (const [field, value] of Object.entries({
		tokenFile: 'token',
		'client-certificate': 'a.crt',
		'client-key': 'a.key',
		exec: { command: 'plugin' },
		'auth-provider': { name: 'oidc' },
	})) {
		it(`is refused with ${field}`, () =>
			assert.rejects(accessOfText(kubeconfigOf({ [field]: value })), new RegExp(`from a secret and sets "${field}"`)));
	}

	it('is refused with certificate-authority', () =>
		assert.rejects(
			accessOfText(kubeconfigOf({}, { 'certificate-authority': 'ca.crt' })),
			/sets "certificate-authority"/,
		));

	it('is refused without an HTTP server', () =>
		assert.rejects(accessOfText(kubeconfigOf({}, { server: 'file:///a' })), /no valid server URL/));

	it('gives its token only to a server with TLS', async () => {
		assert.deepEqual((await accessOfText(kubeconfigOf({}))).access.user, { kind: 'token', token: 'abc' });
		assert.deepEqual((await accessOfText(kubeconfigOf({}, { server: 'http://cluster.invalid' }))).access.user, {
			kind: 'none',
		});
	});

	it('verifies the server unless it says otherwise', async () => {
		for (const value of [undefined, false, 'false', true]) {
			const { access } = await accessOfText(kubeconfigOf({}, { 'insecure-skip-tls-verify': value }));
			assert.equal(access.tls.skipVerify ?? false, value === true);
		}
	});
});

describe('A refresh token', () => {
	it('is not sent without TLS, or after another program has used it', async () => {
		const folder = makeTempDir('openid');
		let requests = 0;
		const provider = createServer((_, response) => response.end(String(++requests)));
		try {
			await once(provider.listen(0, '127.0.0.1'), 'listening');
			// A server that listens has a port.
			const issuer = `http://127.0.0.1:${(provider.address() as AddressInfo).port}`;
			const file = join(folder, 'config');
			writeFileSync(file, 'refresh-token: current');
			const renew = (refreshToken: string) =>
				openIdCredential(
					{ file, issuer, clientId: 'a', clientSecret: '', idToken: '', refreshToken },
					{},
					AbortSignal.timeout(20_000),
				);
			await assert.rejects(renew('current'), /must use https/);
			await assert.rejects(renew('used'), /no valid refresh token/);
			await assert.rejects(renew(''), /no valid refresh token/);
			assert.deepEqual([requests, readFileSync(file, 'utf8')], [0, 'refresh-token: current']);
		} finally {
			provider.close();
			removeTempDir(folder);
		}
	});
});
