import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';
import { runInProcess } from '../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { KubeClient } from '../support/kube-client.ts';
import { findings } from '../unit/config/lint-of.ts';
import { freePort } from '../support/ports.ts';

describe('Open access on a real API server', function () {
	this.timeout(120_000);
	let dir: string;
	before(() => (dir = makeTempDir('open-access')));
	after(() => removeTempDir(dir));

	async function readsSecrets(server: KubeApiServer, user: string): Promise<boolean> {
		const client = new KubeClient(server.url, server.pki.ca.cert, `${user}-token`);
		try {
			await client.request('GET', '/api/v1/secrets');
			return true;
		} catch (error) {
			assert.match(String(error), /forbidden/i);
			return false;
		} finally {
			client.close();
		}
	}

	async function diagnose(server: KubeApiServer, check: string): Promise<string> {
		const args = ['diagnose', '--kubeconfig', server.kubeconfig(), '--check', check, '--format', 'json'];
		const { stdout, stderr } = await runInProcess(args, dir);
		assert.notEqual(stdout, '', stderr);
		return JSON.stringify(JSON.parse(stdout).verdicts.flatMap((each: { findings?: unknown[] }) => each.findings ?? []));
	}

	function lintSaysOpen(flags: readonly string[]): boolean {
		const words = ['--etcd-servers=http://127.0.0.1:2379', '--service-account-signing-key-file=/pki/sa.key', ...flags];
		const container = { name: 'kube-apiserver', command: ['kube-apiserver', ...words] };
		const pod = {
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: { name: 'kube-apiserver' },
			spec: { containers: [container] },
		};
		return findings(JSON.stringify(pod)).some(({ check }) => check === 'config/apiserver-authorization-off');
	}

	for (const authorization of [[], ['--authorization-mode='], ['--authorization-mode=Node,RBAC,AlwaysAllow']]) {
		it(`is reported with ${authorization[0] ?? 'no mode'}, with which any user reads Secrets`, async () => {
			const server = await startKubeApiServer({ authorization, users: ['eve'] });
			try {
				assert.equal(await readsSecrets(server, 'eve'), true);
				assert.match(server.log(), /AnonymousAuth is not allowed with the AlwaysAllow authorizer/);
				assert.equal(lintSaysOpen(authorization), true);
				assert.match(await diagnose(server, 'kubernetes/apiserver-authorization-off'), /AlwaysAllow has allowed/);
			} finally {
				await server.close();
			}
		});
	}

	it('is not reported with Node and RBAC from a file, nor for a kubelet that cannot be read', async () => {
		const file = join(dir, 'authorization.yaml');
		const authorizers = ['Node', 'RBAC'].map(type => ({ type, name: type.toLowerCase() }));
		writeFileSync(
			file,
			JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AuthorizationConfiguration', authorizers }),
		);
		const authorization = [`--authorization-config=${file}`];
		const server = await startKubeApiServer({ authorization, users: ['eve'] });
		try {
			assert.equal(await readsSecrets(server, 'eve'), false);
			assert.equal(lintSaysOpen(authorization), false);
			assert.equal(await diagnose(server, 'kubernetes/apiserver-authorization-off'), '[]');

			const renewTime = new Date().toISOString().replace('Z', '000Z');
			const metadata = { name: 'cp-1', namespace: 'kube-node-lease' };
			await server.createAll([
				...controlPlaneOf('cp-1', { kubeletPort: await freePort() }).filter(({ kind }) => kind === 'Node'),
				{ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec: { renewTime } },
			]);
			// An API server is no proxy for a loopback address, so no double can stand for the kubelet here.
			await assert.rejects(server.request('GET', '/api/v1/nodes/cp-1/proxy/configz'), /address not allowed/);
			assert.equal(await diagnose(server, 'kubernetes/kubelet-authorization-off'), '[]');
		} finally {
			await server.close();
		}
	});
});
