import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { startEtcdLab } from '../drills/etcd/lab.ts';
import { Random } from '../drills/random.ts';
import { replayEvidence } from '../drills/replay.ts';
import { awaitHealth } from '../drills/run-drill.ts';

describe('Members that run, but serve no client @release', function () {
	this.timeout(240_000);
	let lab;
	beforeEach(async () => {
		const shape = { size: 3, version: '3.6', style: 'variables', hasTls: false, hasPasswords: false, hasNames: true };
		lab = await startEtcdLab(new Random('silent'), shape);
	});
	afterEach(() => lab.close());

	const onAll = script => Promise.all(lab.hosts.map(host => host.run(script)));

	/** With QUORUM_RECORD_CAUSES=FOLDER, it also saves the recording. */
	async function findOnlyCause(id) {
		assert.notDeepEqual(await lab.runCanaries(), []);
		const { ssh } = await lab.collect(['etcd-1']);
		const folder = process.env['QUORUM_RECORD_CAUSES'];
		if (folder) writeFileSync(join(folder, `${id.replace('/', '-')}.json.gz`), gzipSync(ssh.recording));
		const { causes } = (await replayEvidence(ssh)).report;
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			[id],
		);
		return causes[0];
	}

	async function runCommands({ steps }) {
		const outputs = [];
		for (const { host, commands } of steps.filter(step => step.commands?.length)) {
			for (const each of lab.hosts.filter(({ name }) => host.includes(name)))
				outputs.push(await each.run(commands.join('\n')));
		}
		return outputs.join('');
	}

	it('are cured by the steps if their peer port was changed without the member list', async () => {
		await onAll('systemctl stop etcd; sed -i s/:2380/:2390/g /etc/default/etcd');
		await onAll('systemctl start --no-block etcd');
		await setTimeout(5000);
		const cause = await findOnlyCause('host/peer-url-not-served');
		assert.match(cause.action, /Set `ETCD_LISTEN_PEER_URLS` to `http:\/\/10\.78\.0\.11:2380`/);
		await onAll('sed -i /LISTEN_PEER_URLS/s/:2390/:2380/g /etc/default/etcd');
		await runCommands(cause);
		assert.deepEqual(await awaitHealth(lab, lab.cureMs), []);
	});

	it('show the client that holds all connections, and need no restart', async () => {
		await onAll(
			`sed -i 's/LimitNOFILE=.*/LimitNOFILE=256/' /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl restart etcd`,
		);
		const hold = `for n in {1..150}; do exec {fd}<>/dev/tcp/10.78.0.11/2379; printf 'GET /version HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n' >&$fd; done; sleep 200`;
		await lab.hosts[1].run('cat >/run/hold; systemd-run --unit=hold bash /run/hold; sleep 2', hold);
		const cause = await findOnlyCause('host/connections-used-up');
		assert.ok((await runCommands(cause)).match(/10\.78\.0\.12:/g).length >= 150);
		await lab.hosts[1].run('systemctl stop hold');
		assert.deepEqual(await awaitHealth(lab, lab.cureMs), []);
	});
});
