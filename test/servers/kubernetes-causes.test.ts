import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { diagnose, idsOf } from '../support/command-line.ts';
import { startCluster } from '../support/etcd-cluster.ts';
import { inspectText } from '../support/inspect-text.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';
import { ServerProcess } from '../support/server-process.ts';

describe('Causes with a real API server @release', function () {
	this.timeout(180_000);
	let server: KubeApiServer;
	before(async () => (server = await startKubeApiServer()));
	after(() => server?.close());

	it('does not explain missing API servers by a dead worker', async () => {
		// Only one API server runs for these three nodes. The status of the worker is the one that the node controller writes.
		const nodes = ['cp-1', 'cp-2', 'cp-3'].flatMap(name => controlPlaneOf(name).filter(({ kind }) => kind === 'Node'));
		const since = new Date(Date.now() - 600_000).toISOString().replace(/\.\d+/, '');
		const ready = { type: 'Ready', status: 'Unknown', reason: 'NodeStatusUnknown', lastTransitionTime: since };
		const worker = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker' }, status: { conditions: [ready] } };
		await server.createAll([...nodes, worker]);
		const { report } = await diagnose(['--kubeconfig', server.kubeconfig(), '--window', '0']);
		assert.ok(idsOf(report).includes('kubernetes/api-server-missing'), report.summary);
		const explained = report.causes.find(({ cause }) => cause === 'kubernetes/kubelet-stopped')?.explains ?? [];
		assert.deepEqual(
			explained.map(({ check }) => check),
			['kubernetes/node-not-ready'],
		);
	});

	it('names the scheduler in the last lines of one that has lost its lease', async () => {
		const { file } = await ensureKubernetes('kube-scheduler');
		const times = ['lease-duration=4s', 'renew-deadline=3s', 'retry-period=1s'].map(each => `--leader-elect-${each}`);
		const flags = [`--kubeconfig=${server.kubeconfig()}`, '--secure-port=0', ...times];
		const scheduler = new ServerProcess('kube-scheduler', file, flags);
		scheduler.launch();
		try {
			await scheduler.ready(async () => /successfully acquired lease/i.test(scheduler.log()));
			server.pause();
			for (let waits = 0; scheduler.pid !== undefined && waits < 300; waits++) await setTimeout(100);
		} finally {
			server.resume();
			await scheduler.end('SIGKILL');
		}
		const lines = scheduler.log().split('\n');
		const end = lines.slice(lines.findIndex(line => /failed to renew lease/i.test(line))).join('\n');
		const { summary } = await inspectText(end);
		assert.match(summary, /kube-scheduler .*lease/, end);
		assert.doesNotMatch(summary, /controller-manager/);
	});
});

describe('The error of a real client about the dates of a certificate @release', () => {
	it('leads to the clock first, also without the times that older clients leave out', async () => {
		const cluster = await startCluster({ size: 1, tls: true });
		try {
			const member = cluster.member(0);
			const pki = cluster.pki ?? assert.fail();
			const early = await pki.issue('early', {
				ipAddresses: ['127.0.0.1'],
				notBefore: new Date(Date.now() + 3_600_000),
			});
			// etcd reads these files for each connection.
			copyFileSync(early.cert, pki.server.cert);
			copyFileSync(early.key, pki.server.key);
			const args = [
				`--endpoints=${member.clientUrl}`,
				`--cacert=${pki.ca.cert}`,
				'--command-timeout=1s',
				'member',
				'list',
			];
			const { stderr } = spawnSync(member.binaries.etcdctl, args, { encoding: 'utf8', timeout: 20_000 });
			const withTimes = await inspectText(stderr);
			assert.match(withTimes.summary, /not valid yet/, stderr);
			assert.match(withTimes.action, /^Compare the clocks/);
			const without = await inspectText(stderr.replace(/: current time \S+ is before [\dTZ:-]+/g, ''));
			assert.match(without.summary, /clock .* is wrong, or the certificate .* has expired/, stderr);
			assert.match(without.action, /^First compare the clocks/);
		} finally {
			await cluster.close();
		}
	});
});
