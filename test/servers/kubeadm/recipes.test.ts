import assert from 'node:assert/strict';
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parse } from 'yaml';
import { auditLoggingRecipe } from '../../../src/config/recipes/audit-logging.ts';
import { oidcRecipe } from '../../../src/config/recipes/oidc.ts';
import { startKubeApiServer, type KubeApiServer } from '../../support/kube-apiserver.ts';
import { makePki } from '../../support/pki.ts';
import { freePort } from '../../support/ports.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { cook } from '../../unit/config/recipes/cook.ts';
import { kubeadmOf } from './oracle.ts';
import { runPhases } from './run-phases.ts';

describe('An API server with the flags that kubeadm makes of the recipes', function () {
	this.timeout(240_000);
	const keys = generateKeyPairSync('rsa', { modulusLength: 2048 });
	let dir: string;
	let issuer: string;
	/** A double for an identity provider. It only publishes its key. */
	let provider: Server | undefined;
	let server: KubeApiServer;

	async function startProvider(): Promise<string> {
		const pki = await makePki(join(dir, 'provider'), { server: { commonName: 'sso', ipAddresses: ['127.0.0.1'] } });
		const port = await freePort();
		issuer = `https://127.0.0.1:${port}`;
		const published = { issuer, jwks_uri: `${issuer}/keys`, keys: [keys.publicKey.export({ format: 'jwk' })] };
		const tls = { cert: readFileSync(pki.server.cert), key: readFileSync(pki.server.key) };
		provider = createServer(tls, (_request, response) => {
			response.setHeader('content-type', 'application/json').end(JSON.stringify(published));
		});
		await once(provider.listen(port, '127.0.0.1'), 'listening');
		return pki.ca.cert;
	}

	/** The flags of both recipes in the manifest that kubeadm writes. Each of their files must be in a volume. */
	async function renderFlags(api: string, root: string): Promise<string[]> {
		const head = `apiVersion: kubeadm.k8s.io/${api}\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.3\n`;
		const { text, files } = cook(cook(head, oidcRecipe(issuer, 'kubernetes')).text, auditLoggingRecipe());
		await runPhases(await kubeadmOf('1.34'), root, text, ['control-plane apiserver']);
		const { spec } = parse(readFileSync(join(root, 'etc/kubernetes/manifests/kube-apiserver.yaml'), 'utf8'));
		const [{ command, volumeMounts }] = spec.containers;
		const mounts = volumeMounts.filter(({ name }) => name.startsWith('audit'));
		assert.deepEqual(
			mounts.map(({ mountPath, readOnly = false }) => [mountPath, readOnly]),
			[
				['/var/log/kubernetes/audit', false],
				['/etc/kubernetes/audit', true],
			],
		);
		mounts.forEach(({ mountPath }) => mkdirSync(join(root, mountPath), { recursive: true }));
		files.forEach(file => writeFileSync(join(root, 'etc/kubernetes/audit', file.name), file.text));
		return command.filter(flag => /^--(?:audit|oidc)-/.test(flag)).sort();
	}

	before(async () => {
		dir = makeTempDir('recipes');
		const caFile = await startProvider();
		const flags = await renderFlags('v1beta4', dir);
		assert.deepEqual(await renderFlags('v1beta3', join(dir, 'old')), flags);
		const inRoot = flags.map(flag => flag.replace('=/', `=${dir}/`));
		server = await startKubeApiServer({ flags: [...inRoot, `--oidc-ca-file=${caFile}`] });
	});

	after(async () => {
		await server?.close();
		provider?.close();
		removeTempDir(dir);
	});

	function signToken(claims: object): string {
		const encode = (part: object) => Buffer.from(JSON.stringify(part)).toString('base64url');
		const exp = Math.floor(Date.now() / 1000) + 600;
		const signed = `${encode({ alg: 'RS256' })}.${encode({ iss: issuer, aud: 'kubernetes', exp, ...claims })}`;
		return `${signed}.${sign('sha256', Buffer.from(signed), keys.privateKey).toString('base64url')}`;
	}

	async function until<T>(read: () => Promise<T | undefined> | T | undefined): Promise<T> {
		for (const deadline = Date.now() + 60_000; Date.now() < deadline; await setTimeout(250)) {
			const found = await read();
			if (found) return found;
		}
		assert.fail(server.log().slice(-2000));
	}

	it('takes the tokens of the provider, which cannot name a group of Kubernetes', async () => {
		const spec = { token: signToken({ sub: 'alice', groups: ['system:masters'] }) };
		const user = await until(async () => {
			const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec };
			const { status } = JSON.parse(
				(await server.request('POST', `/apis/${review.apiVersion}/tokenreviews`, review)).body,
			);
			return status.authenticated && status.user;
		});
		assert.deepEqual([user.username, user.groups], ['oidc:alice', ['oidc:system:masters', 'system:authenticated']]);
	});

	it('logs who has created a Secret, but not its content', async () => {
		const password = Buffer.from('hunter2-hunter2').toString('base64');
		const metadata = { name: 'payroll', namespace: 'kube-system' };
		await server.create({ apiVersion: 'v1', kind: 'Secret', metadata, data: { password } });
		const readLog = () => readFileSync(join(dir, 'var/log/kubernetes/audit/audit.log'), 'utf8');
		const findLine = () =>
			readLog()
				.split('\n')
				.slice(0, -1)
				.find(line => line.includes('"payroll"'));
		const { verb, user, level } = JSON.parse(await until(findLine));
		assert.deepEqual([verb, user.username, level], ['create', 'admin', 'Metadata']);
		assert.ok(!readLog().includes(password));
		assert.doesNotMatch(readLog(), /"requestURI":"\/readyz/);
	});
});
