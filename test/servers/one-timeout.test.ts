import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { diagnose, idsOf } from '../support/command-line.ts';
import { startSingle, type Cluster } from '../support/etcd-cluster.ts';
import { freePort } from '../support/ports.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';

/** Leaves the first connections without a response, so each first request runs out of time. */
async function startStallingProxy(target: string): Promise<{ port: number; close(): void }> {
	const [port, sockets] = [await freePort(), new Set<Socket>()];
	let firstAt: number | undefined;
	const server = createServer(socket => {
		sockets.add(socket.on('error', () => socket.destroy()));
		firstAt ??= Date.now();
		if (Date.now() - firstAt > stallMs) {
			const upstream = connect(Number(new URL(target).port), '127.0.0.1').on('error', () => socket.destroy());
			sockets.add(upstream);
			socket.pipe(upstream).pipe(socket);
		}
	});
	await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve));
	return {
		port,
		close() {
			sockets.forEach(socket => socket.destroy());
			server.close();
		},
	};
}

/** Connections that are opened in this time get no response. The first timeout of 4 s ends later. */
const stallMs = 2000;

describe('One timeout', function () {
	this.timeout(60_000);

	describe('of etcd', () => {
		let cluster: Cluster;
		before(async () => {
			cluster = await startSingle();
		});
		after(() => cluster.close());

		for (const window of ['0', '1s']) {
			it(`is no outage, with a window of ${window}`, async () => {
				const proxy = await startStallingProxy(cluster.member(0).clientUrl);
				try {
					const { report } = await diagnose([
						`--endpoints=http://127.0.0.1:${proxy.port}`,
						'--timeout=4s',
						`--window=${window}`,
					]);
					assert.ok(!idsOf(report).includes('etcd/member-unreachable'), report.summary);
					assert.match(report.summary, /works|is up/);
				} finally {
					proxy.close();
				}
			});
		}

		it('is an outage if the second try fails too', async () => {
			cluster.member(0).pause();
			try {
				const { report } = await diagnose(['--endpoints', cluster.member(0).clientUrl, '--timeout=1s', '--window=0']);
				assert.ok(idsOf(report).includes('etcd/member-unreachable'), report.summary);
			} finally {
				cluster.member(0).resume();
			}
		});
	});

	describe('of the health page on a host', () => {
		let cluster: StaticPodCluster;
		before(async () => {
			cluster = await startStaticPodCluster({ size: 1 });
			const { manifest, clientUrl } = cluster.member('cp-1');
			const probe = `    livenessProbe:\n      httpGet: { host: 127.0.0.1, port: ${new URL(clientUrl).port}, path: /livez }\n`;
			await cluster.stop('cp-1');
			const install = 'cd /etc/kubernetes; cat >new; mv new manifests/etcd.yaml';
			await cluster.hosts.run('cp-1', install, manifest.replace('    volumeMounts:\n', `${probe}$&`));
			await cluster.etcdctl(['endpoint', 'health']);
		});
		after(() => cluster.close());

		it('is tried again if the member responds', async () => {
			const { folder } = cluster.host('cp-1');
			const [marker, recording] = [join(folder, 'stalled'), join(folder, 'recording.json')];
			// A double for curl, whose first request for the health page times out.
			const curl = `#!/bin/sh
				case "$*" in */livez*)
					mkdir ${marker} 2>/dev/null && echo 'curl: (28) Operation timed out' >&2 && exit 28 ;;
				esac
				exec /usr/bin/curl "$@"`;
			writeFileSync(join(folder, 'bin', 'curl'), curl, { mode: 0o755 });
			await diagnose(['--ssh', 'cp-1', '--ssh-config', cluster.hosts.configFile, '--window=0', '--record', recording]);
			assert.ok(existsSync(marker));
			const { components } = JSON.parse(readFileSync(recording, 'utf8')).facts.hosts[0].state;
			assert.equal(components.find(({ component }) => component === 'etcd').health.outcome, 'ok');
		});
	});
});
