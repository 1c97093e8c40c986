import assert from 'node:assert/strict';
import { diagnose } from '../../support/command-line.ts';
import { startCluster } from '../../support/etcd-cluster.ts';
import { acknowledgeKeys, assertKeysAndWrites } from './scene.ts';

describe('a member that does not listen at its client URL @release', function () {
	this.timeout(60_000);

	it('is said to run, and works after the flag has that address', async () => {
		// Only the default ports show which peer port belongs to an endpoint, so the member gets an address of its own.
		const host = `127.42.${process.pid % 250}.1`;
		const url = `http://${host}:2379`;
		const flags = [`--listen-peer-urls=http://${host}:2380`, `--advertise-client-urls=${url}`];
		const args = ['--endpoints', url, '--window', '1s'];
		const cluster = await startCluster({ size: 1 });
		try {
			await acknowledgeKeys(cluster);
			const member = cluster.member(0);
			const restart = async (...more: string[]) => {
				await member.stop();
				member.launch([...flags, ...more]);
				await member.ready();
			};
			await restart();
			const { report, stdout } = await diagnose(args);
			assert.match(report.summary ?? '', /(?:^|because )etcd runs on m0, but/, stdout);
			assert.match(report.causes[0]?.action ?? '', /--listen-client-urls/);
			assert.doesNotMatch(JSON.stringify(report.causes), /not running|recover/);

			await restart(`--listen-client-urls=${member.clientUrl},${url}`);
			assert.deepEqual((await diagnose(args)).report.causes, []);
			await assertKeysAndWrites(cluster, []);
		} finally {
			await cluster.close();
		}
	});
});
