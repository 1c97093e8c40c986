import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ensureNode, oldestEditorNode } from '../../scripts/setup/node-versions.mjs';
import { LiveKeys } from '../../src/keys/live-keys.ts';
import { diagnose, verdictOf } from '../support/command-line.ts';
import { startKubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet } from '../support/kubelet-double.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.js');

describe('Real etcd and Kubernetes with intermediate CAs, whose roots no file contains', function () {
	this.timeout(180_000);
	let server, kubelet, pki, endpoints, identity;

	before(async () => {
		server = await startKubeApiServer({ hasRoot: true, etcd: { names: ['cp-1'], tls: { hasRoot: true } } });
		({ pki, endpoints } = server.etcd);
		identity = ['--cert', pki.client.cert, '--key', pki.client.key, '--window', '0'];
		kubelet = await startKubelet(server.pki);
		const port = Number(new URL(endpoints[0]).port);
		const etcdFlags = [`--advertise-client-urls=${endpoints[0]}`, `--listen-client-urls=${endpoints[0]}`];
		await server.createAll(controlPlaneOf('cp-1', { kubeletPort: kubelet.port, etcdFlags }));
		kubelet.pods.set('etcd-cp-1', { ports: { [port]: port } });
	});
	after(async () => {
		await kubelet?.close();
		await server?.close();
	});

	/** The status needs gRPC, and the metrics HTTP. */
	function assertReached({ report }) {
		assert.deepEqual(
			report.members.map(({ reachable }) => reachable),
			[true],
		);
		assert.notEqual(verdictOf(report, 'etcd/file-descriptors-low').verdict, 'unknown');
	}

	it('are diagnosed with --cacert', async () => {
		const ran = await diagnose(['--endpoints', endpoints[0], '--cacert', pki.ca.cert, ...identity]);
		assertReached(ran);
	});

	it('are diagnosed with SSL_CERT_FILE, and not without it', async () => {
		assertReached(await diagnose(['--endpoints', endpoints[0], ...identity], [], { SSL_CERT_FILE: pki.ca.cert }));
		assert.match((await diagnose(['--endpoints', endpoints[0], ...identity])).stdout, /not trusted/);
	});

	it('are diagnosed through a port-forward', async () => {
		assertReached(
			await diagnose(['--kubeconfig', server.kubeconfig(), '--route', 'direct', '--cacert', pki.ca.cert, ...identity]),
		);
	});

	it('show their keys', async () => {
		const files = { caFile: pki.ca.cert, certFile: pki.client.cert, keyFile: pki.client.key };
		const keys = await LiveKeys.open({ name: 'a', endpoints, ...files }, {}, 20_000);
		assert.equal(await keys.count('/registry/minions/').finally(() => keys.close()), 1);
	});

	it('work on the Node.js of the oldest editor', async () => {
		const args = [cli, 'events', '--kubeconfig', server.kubeconfig()];
		assert.equal(spawnSync(await ensureNode(oldestEditorNode), args).status, 0);
	});
});
