import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/setup/exec.mjs';
import { k3sDataDir, k3sToken, startK3sServers, type K3sServers } from '../support/k3s-servers.ts';
import { runInProcess, type Printed } from '../support/run-in-process.ts';
import { zipOf } from '../support/zip-of.ts';

describe('The printed recovery of K3s @release', function () {
	this.timeout(600_000);
	const server = `${k3sDataDir}/server`;
	const unit = '/etc/systemd/system/k3s.service';
	const stateHome = process.env['XDG_STATE_HOME'];
	let rig: K3sServers;
	before(async () => {
		rig = await startK3sServers({ config: 'etcd-s3: true' });
		writeFileSync(join(rig.hosts.dir, 'hosts.json'), JSON.stringify(rig.names.map(host => ({ host }))));
		process.env['XDG_STATE_HOME'] = rig.hosts.dir;
	});
	after(() => {
		Reflect.deleteProperty(process.env, 'XDG_STATE_HOME');
		Object.assign(process.env, stateHome === undefined ? {} : { XDG_STATE_HOME: stateHome });
		return rig?.close();
	});

	const on = (name: string, script: string): Promise<string> => rig.hosts.run(name, 'sh -e', script);
	const onAll = (script: string): Promise<string[]> => Promise.all(rig.names.map(name => on(name, script)));
	const settings = (): Promise<string[]> => onAll('systemctl cat k3s; grep -r . /etc/rancher');
	const plan = (...args: string[]): Promise<Printed> =>
		runInProcess([...args, '--hosts=hosts.json', `--ssh-config=${rig.hosts.configFile}`, '--dry-run'], rig.hosts.dir);

	/** Runs each block of commands on this machine if its step says so, and otherwise on the host in its title. */
	async function follow({ code, stdout, stderr }: Printed): Promise<void> {
		assert.equal(code, 0, stderr);
		assert.ok(!stdout.includes(k3sToken));
		for (const step of stdout.split('\n### ').slice(1)) {
			const command = step.split('```sh\n')[1]?.split('\n```')[0] ?? 'false';
			const host = /\bs\d\b/.exec(step)?.[0] ?? '';
			const printed = step.includes('on this machine')
				? run('sh', ['-c', command], { cwd: rig.hosts.dir })
				: rig.hosts.run(host, 'timeout 150 sh || { journalctl -u k3s -n 20; exit 1; }', command);
			await printed.catch((error: unknown) => assert.fail(`${step}\n${String(error)}`));
		}
	}

	async function saveSnapshot(value: string): Promise<string> {
		const file = join(rig.hosts.dir, 'saved.db');
		await on('s2', `etcdctl put key '${value}'; etcdctl snapshot save /run/saved.db`);
		writeFileSync(file, Buffer.from(await on('s2', 'base64 /run/saved.db'), 'base64'));
		return file;
	}

	async function assertCluster(value: string): Promise<void> {
		assert.deepEqual(await onAll('etcdctl get key --print-value-only'), Array(3).fill(`${value}\n`));
		assert.equal((await on('s1', 'etcdctl member list')).match(/started, s\d-.*, false$/gm)?.length, 3);
	}

	it('gets quorum back with flags in the units, a JSON drop-in, and servers without data', async () => {
		const address = rig.spareAddress(2);
		await on('s3', 'etcdctl put key kept');
		await Promise.all([
			on('s1', `systemctl stop k3s; rm -r ${server}/db ${server}/token ${unit}.env; systemctl daemon-reload`),
			on(
				's2',
				`systemctl stop k3s; rm -r ${server}/db
				sed -i "s,'--node-name',--server https://${rig.network.address(0)}:6443 &," ${unit}; systemctl daemon-reload`,
			),
			on(
				's3',
				`ip address add ${address}/24 dev eth0
				sed -i "s,'--node-name','--node-ip' '${address}' &," ${unit}; systemctl daemon-reload`,
			),
		]);
		await on('s3', `until curl -s http://127.0.0.1:2381/metrics | grep -q 'has_leader 0'; do sleep 1; done`);
		const before = await settings();
		await follow(await plan('recover', 'run', '--lost=s1', '--lost=s2'));
		await assertCluster('kept');
		assert.ok((await on('s1', 'etcdctl member list')).includes(`https://${address}:2380`));
		assert.deepEqual(await settings(), before);
	});

	it('refuses a snapshot with another token, and restores it from a .zip with the right one', async () => {
		const saved = `${server}/db/snapshots/etcd-snapshot-s2-1`;
		await on('s2', `etcdctl put key saved; mkdir -p ${server}/db/snapshots; etcdctl snapshot save ${saved}`);
		const bytes = Buffer.from(await on('s2', `base64 ${saved}`), 'base64');
		const file = join(rig.hosts.dir, 'etcd-snapshot-s2-1');
		writeFileSync(file, bytes);
		writeFileSync(`${file}.zip`, zipOf({ 'etcd-snapshot-s2-1': readFileSync(file) }));
		const hash = createHash('sha256').update(k3sToken).digest('hex').slice(0, 12);
		assert.match((await runInProcess(['inspect', file], rig.hosts.dir)).stdout, new RegExp(`token hash: +${hash}`));

		await on('s1', `etcdctl put key later; mv ${server}/token /root/token; echo other >${server}/token`);
		const refused = await plan('snapshot', 'restore', file);
		assert.deepEqual([refused.code, refused.stdout], [2, '']);
		assert.ok(refused.stderr.includes(`s1: the token in ${server}/token is a different one.`), refused.stderr);

		await on('s1', `mv /root/token ${server}/token`);
		await follow(await plan('snapshot', 'restore', `${file}.zip`));
		await assertCluster('saved');
		await on('s2', `test -s ${saved}`);
		await on('s1', `grep -q later ${server}/db/snapshots/before-restore-s1-*`);
	});

	it('does not call a reset complete that K3s gives up with exit code 0, although an earlier one has succeeded', async () => {
		const { stdout } = await plan('snapshot', 'restore', await saveSnapshot('before the failure'));
		const steps = stdout.split('\n### ');
		const reset = steps.findIndex(step => step.includes('Reset the cluster on s1'));
		const part = (...range: number[]): Printed => ({
			code: 0,
			stderr: '',
			stdout: ['', ...steps.slice(...range)].join('\n### '),
		});
		await follow(part(1, reset + 1));
		await on('s1', 'touch /run/containerd-exits; sleep 1');
		await assert.rejects(follow(part(reset, reset + 1)), /Shutdown request received/);
		// K3s moves its data to a folder that it names by the second, so two resets in one second collide.
		await on('s1', `test -e ${server}/db/reset-flag; rm /run/containerd-exits; sleep 1`);
		await follow(part(reset));
		await assertCluster('before the failure');
	});

	it('restores the snapshot of an earlier cluster, although the tokens name the CA of the new one', async () => {
		const file = await saveSnapshot('before the rebuild');
		await on('s1', `echo 'token: ${k3sToken}' >/etc/rancher/k3s/config.yaml.d/80.yaml`);
		await rig.reinstall();
		await on('s2', `echo "token: $(cat ${server}/token)" >/etc/rancher/k3s/config.yaml.d/80.yaml`);
		await on('s3', `sed -i /K3S_TOKEN/d ${unit}.env`);
		const printed = await plan('snapshot', 'restore', file);
		// The members of the earlier cluster are gone, so the step by hand that keeps them stopped is done.
		const steps = printed.stdout.split('\n### ').filter(step => !step.includes('Make sure that etcd cannot start on'));
		await follow({ ...printed, stdout: steps.join('\n### ') });
		await assertCluster('before the rebuild');
		assert.deepEqual(await onAll(`find ${server} -name '*.token'`), ['', '', '']);
	});
});
