import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../support/operations.ts';
import {
	assess,
	close,
	complete,
	follow,
	force,
	missingOf,
	orders,
	recover,
	restore,
	start,
	startAgain,
	stop,
	write,
} from '../support/recovery-scene.ts';

describe('A recovery keeps each acknowledged key, or names it as a loss', function () {
	this.timeout(480_000);
	afterEach(close);

	it('does not end a cluster of which only the peer ports respond', async () => {
		const cluster = await start();
		await stop('cp-1');
		await write(orders, ['cp-2', 'cp-3']);
		// Instead of a firewall: etcd no longer listens at its client URL, and the name of the host leads nowhere.
		await stop('cp-2', 'cp-3');
		const hidden = `s|--listen-client-urls=.*|--listen-client-urls=unix:///run/etcd.sock|`;
		for (const host of ['cp-2', 'cp-3']) await cluster.hosts.run(host, `sed -i '${hidden}' /etc/kubernetes/etcd.yaml`);
		await startAgain('cp-2', 'cp-3');
		for (const host of ['cp-2', 'cp-3']) {
			const ask = (): Promise<Response> => fetch(`${cluster.member(host).peerUrl}/version`);
			await until(() => ask().then(Boolean, () => false), host);
		}
		writeFileSync(join(cluster.hosts.dir, 'hosts.json'), JSON.stringify([{ host: 'cp-1' }]));

		const refused = await recover();
		assert.equal(refused.code, 2, refused.stdout);
		assert.match(refused.stderr, /cp-2: .*etcd runs there/);
		assert.equal((await restore()).code, 2);
		const manual = await follow(refused, 'Only if the data of cp-., cp-. is gone');
		const confirmed = await follow(manual, 'To continue');
		assert.equal(confirmed.code, 1, confirmed.stderr);
		assert.match(confirmed.stderr, /etcd still responds/);
		await startAgain('cp-1');
		assert.deepEqual(await missingOf(orders, ['cp-1']), []);
	});

	it('waits for disks that are not mounted, and does not start from a member with old data', async () => {
		const cluster = await start();
		await stop('cp-3');
		await write(orders, ['cp-1', 'cp-2']);
		await stop('cp-1', 'cp-2');
		const onBoth = (script: string): Promise<string[]> =>
			Promise.all(['cp-1', 'cp-2'].map(host => cluster.hosts.run(host, script)));
		await onBoth('mkdir /var/lib/disk; mv /var/lib/etcd/member /var/lib/disk/');
		for (const refused of [await recover(), await restore()]) {
			assert.equal(refused.code, 2, refused.stdout);
			assert.match(refused.stderr, /--lost cp-1 --lost cp-2/);
		}
		await onBoth(`cd /etc/systemd/system; mkdir local-fs.target.wants; ln -s ../var-lib-etcd.mount local-fs.target.wants/
			printf '[Mount]\\nWhat=/var/lib/disk\\nWhere=/var/lib/etcd\\nOptions=bind\\n' >var-lib-etcd.mount`);
		assert.match((await recover()).stderr, /cp-1: \/var\/lib\/etcd has the mount unit var-lib-etcd.mount, but is not/);

		await onBoth('mount --bind /var/lib/disk /var/lib/etcd');
		assert.equal((await assess()).code, 0);
		await complete(await force());
		assert.deepEqual(await missingOf(orders), []);
	});
});
