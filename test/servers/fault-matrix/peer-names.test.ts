import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { shellCommand } from '../../../src/base/shell/shell-command.ts';
import { diagnose } from '../../support/command-line.ts';
import { startCluster } from '../../support/etcd-cluster.ts';
import { acknowledgeKeys, assertKeysAndWrites, settle } from './scene.ts';

describe('peer names that do not resolve', function () {
	this.timeout(120_000);

	it('are the cause, and the members connect again when they are restored', async () => {
		const cluster = await startCluster();
		try {
			const [hosts = '', sources = '', launcher = '', etcd = ''] = ['hosts', 'nsswitch', 'launcher', 'etcd'].map(name =>
				join(cluster.dir, name),
			);
			const names = `127.0.0.1 ${cluster.members.map(({ name }) => `${name}.test`).join(' ')}\n`;
			writeFileSync(hosts, names);
			// Only this file has names, and only for the processes of this test.
			writeFileSync(sources, 'hosts: files\n');
			const mounts = `mount --bind ${hosts} /etc/hosts && mount --bind ${sources} /etc/nsswitch.conf && exec "$@"`;
			const script = (...argv: string[]) => `#!/bin/sh\nexec ${shellCommand(argv)} "$@"\n`;
			writeFileSync(launcher, script('unshare', '--mount', 'sh', '-c', mounts, 'sh'), { mode: 0o755 });
			writeFileSync(etcd, script(launcher, cluster.member(0).binaries.etcd), { mode: 0o755 });
			await acknowledgeKeys(cluster);
			await Promise.all(cluster.members.map(member => member.kill()));
			for (const member of cluster.members) {
				member.binaries = { ...member.binaries, etcd };
				member.launch([]);
			}
			await Promise.all(cluster.members.map(member => member.ready()));
			const list = await cluster.etcdctl(['member', 'list']);
			for (const { name, peerUrl } of cluster.members) {
				const id = new RegExp(`^(\\w+), \\w+, ${name},`, 'm').exec(list)?.[1] ?? '';
				await cluster.etcdctl(['member', 'update', id, `--peer-urls=${peerUrl.replace('127.0.0.1', `${name}.test`)}`]);
				await Promise.all(cluster.members.map(member => member.ready()));
			}
			// A member that is killed forgets that the last entry was committed, and would still use an address.
			for (const { clientUrl } of cluster.members)
				await cluster.etcdctl(['put', 'renamed', 'yes'], { endpoint: clientUrl });

			writeFileSync(hosts, '127.0.0.1 localhost\n');
			const restarted = cluster.members.slice(1);
			await Promise.all(restarted.map(member => member.kill()));
			// Go keeps the content of the file for 5 s.
			await settle(5500);
			restarted.forEach(member => member.launch([]));
			await settle(2000);
			const args = ['--endpoints', cluster.endpoints.join(), '--window', '1s', '--timeout', '3s'];
			const { report } = await diagnose(args, [launcher]);
			assert.match(report.summary ?? '', /^Reads and writes fail because the peer names m\d\.test.* do not resolve/);
			assert.doesNotMatch(JSON.stringify(report.causes), /certificate/);

			const lookUp = report.causes[0]?.steps[0]?.commands?.[0] ?? assert.fail('The action has no command.');
			await assert.rejects(run(launcher, ['sh', '-c', lookUp]));
			writeFileSync(hosts, names);
			await run(launcher, ['sh', '-c', lookUp]);
			await assertKeysAndWrites(cluster, []);
		} finally {
			await cluster.close();
		}
	});
});
