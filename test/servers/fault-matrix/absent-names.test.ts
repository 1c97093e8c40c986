import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { diagnose } from '../../support/command-line.ts';
import { startCluster } from '../../support/etcd-cluster.ts';
import { acknowledgeKeys, assertKeysAndWrites, until } from './scene.ts';

describe('members whose names have ended with them, as those of pods do @release', function () {
	this.timeout(60_000);

	it('are missing, and a step starts them', async () => {
		const advertise = (name: string) => [`--advertise-client-urls=http://${name}.test:2379`];
		const cluster = await startCluster({ memberFlags: { 1: advertise('m1'), 2: advertise('m2') } });
		try {
			// Only /etc/hosts has names, and only for the diagnosis.
			const sources = join(cluster.dir, 'nsswitch');
			writeFileSync(sources, 'hosts: files\n');
			const launcher = [
				'unshare',
				'--mount',
				'sh',
				'-c',
				`mount --bind ${sources} /etc/nsswitch.conf && exec "$@"`,
				'sh',
			];
			await acknowledgeKeys(cluster);
			const [first, ...others] = cluster.members;
			await Promise.all(others.map(member => member.kill()));
			await until('quorum is lost', async () =>
				/\netcd_server_has_leader 0/.test((await first.get('/metrics'))?.body ?? ''),
			);

			const endpoints = [first.clientUrl, 'http://m1.test:2379', 'http://m2.test:2379'].join();
			const { report } = await diagnose(['--endpoints', endpoints, '--window', '1s', '--timeout', '2s'], launcher);
			assert.match(report.summary ?? '', /^Reads and writes fail because m1 and m2 are missing from the cluster/);
			assert.doesNotMatch(JSON.stringify(report.causes), /Correct the endpoint/);
			const started = report.causes[0]?.steps.find(({ kind }) => kind === 'start')?.members ?? [];
			others.filter(({ name }) => started.some(each => each.name === name)).forEach(member => member.launch());
			await assertKeysAndWrites(cluster, []);
		} finally {
			await cluster.close();
		}
	});
});
