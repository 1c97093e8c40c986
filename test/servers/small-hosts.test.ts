import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { sqliteCase } from '../../src/host/state/sqlite.ts';
import { HostSession } from '../../src/net/ssh/session.ts';
import { runOnHost } from '../support/run-on-host.ts';
import { diagnose, type JsonReport } from '../support/command-line.ts';
import { freePort } from '../support/ports.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';

describe('Diagnosis over ssh with OpenSSH, Dropbear and BusyBox @release', function () {
	this.timeout(90_000);
	let cluster: StaticPodCluster;
	let dropbearConfig: string;
	let usual: JsonReport;
	const onHost = (script: string): Promise<string> => cluster.hosts.run('cp-1', script);
	// etcd has a storage version only some seconds after its first start.
	const resultsOf = ({ verdicts }: JsonReport) =>
		verdicts
			.filter(({ check }) => check !== 'etcd/storage-version-lags')
			.map(({ check, verdict }) => `${check} ${verdict}`);

	async function reportWith(configFile: string): Promise<JsonReport> {
		const env = { XDG_STATE_HOME: join(cluster.hosts.dir, 'state') };
		return (await diagnose(['--ssh', 'cp-1', '--ssh-config', configFile, '--window', '0'], [], env)).report;
	}

	before(async () => {
		cluster = await startStaticPodCluster({ size: 1, supervisor: 'systemd' });
		const { dir, configFile } = cluster.hosts;
		const [{ folder, port }, own] = [cluster.host('cp-1'), await freePort()];
		await onHost(`set -e
			install -d -o ops -m 700 /var/lib/ops /var/lib/ops/.ssh
			install -o ops -m 600 /etc/ssh/authorized_keys /var/lib/ops/.ssh/
			sed -i '/^ops:/s,:/:,:/var/lib/ops:,' /etc/passwd
			dropbearconvert openssh dropbear ${folder}/host_key /run/host_key 2>&1
			dropbear -E -r /run/host_key -P /run/dropbear.pid -p 127.0.0.1:${own} >/run/dropbear.log 2>&1`);
		dropbearConfig = join(dir, 'dropbear_config');
		const settings = `Port ${own}\nHostKeyAlias [127.0.0.1]:${port}\n`;
		writeFileSync(dropbearConfig, settings + readFileSync(configFile, 'utf8'));
		usual = await reportWith(configFile);
	});
	after(() => cluster.close());

	it('logs in once', () => {
		assert.deepEqual(
			[usual.members.map(({ reachable }) => reachable), cluster.host('cp-1').loginsOf('ops')],
			[[true], 1],
		);
	});

	it('has the same results with Dropbear, in one login', async () => {
		assert.deepEqual(resultsOf(await reportWith(dropbearConfig)), resultsOf(usual));
		assert.equal(await onHost(`grep -c 'auth succeeded' /run/dropbear.log`), '1\n');
	});

	it('runs a step with a long script and its own input with Dropbear', async () => {
		const host = { name: 'cp-1', destination: 'cp-1', configFile: dropbearConfig, sudo: true };
		const argv = ['sh', '-c', `# ${'x'.repeat(20_000)}\ncat; exit 3`];
		const ran = await runOnHost(host, argv, { signal: AbortSignal.timeout(20_000), stdin: 'given' });
		assert.deepEqual(ran, { code: 3, stdout: 'given', stderr: '' });
	});

	it('has the same results with the shell and the tools of BusyBox', async () => {
		await onHost(`busybox --install -s ${cluster.host('cp-1').folder}/bin`);
		assert.deepEqual(resultsOf(await reportWith(dropbearConfig)), resultsOf(usual));
	});

	it("reads the revisions of kine's database with BusyBox", async () => {
		const file = join(cluster.hosts.dir, 'state.db');
		const database = new DatabaseSync(file);
		database.exec(`create table kine(id integer primary key, name, created, deleted, create_revision, prev_revision, value);
			insert into kine values(1, 'compact_rev_key', 1, 0, 0, 4999000000, '');
			with recursive ids(id) as (select 5000000000 union select id + 1 from ids limit 500)
			insert into kine select id, '/registry/a', 1, 0, 0, 0, zeroblob(900) from ids`);
		database.close();
		const script = `readable() { true; }; put() { cat; }; p=${file}\ncase sqlite in ${sqliteCase}\nesac`;
		const output = await cluster.hosts.run('cp-1', 'awk --help 2>&1 | head -n 1; sh', script);
		assert.match(output, /^BusyBox[^]*\nrevision=5000000499\ncompacted=4999000000\n$/);
	});

	it('runs commands on a host without bash', async () => {
		// Only in the mount namespace of this host. The login shell of root is gone, too.
		await onHost(`sed -i '/^ops:/s,/bin/bash,/bin/sh,' /etc/passwd; mount --bind /dev/null /bin/bash`);
		const session = new HostSession({ name: 'cp-1', destination: 'cp-1', configFile: dropbearConfig, sudo: false });
		const script = 'bash -c true 2>/dev/null || echo "no bash $1"; cat; exit 4';
		const running = ['a', 'b'].map(word =>
			session.run(['sh', '-c', script, 'sh', word], AbortSignal.timeout(20_000), { stdin: word }),
		);
		assert.deepEqual(
			await Promise.all(running).finally(() => session.close()),
			['a', 'b'].map(word => ({ code: 4, stdout: `no bash ${word}\n${word}`, stderr: '' })),
		);
	});
});
