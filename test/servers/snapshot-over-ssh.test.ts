import assert from 'node:assert/strict';
import { existsSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MiB } from '../../src/base/bytes.ts';
import { quorum } from '../support/command-line.ts';
import { createEtcdPods } from '../support/etcd-in-pods.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { clusterIdOf, planIds } from '../support/operations.ts';
import { startSshHosts, type SshHosts } from '../support/ssh-hosts.ts';

/** The kubelet is a double that runs the real etcdctl. The host of sshd sees the data directory at its own path. */
describe('A snapshot that etcdctl saves in its pod, with SSH to the node @release', function () {
	this.timeout(120_000);
	let server: KubeApiServer;
	let kubelet: KubeletDouble;
	let hosts: SshHosts;

	before(async () => {
		const etcd = { names: ['cp-1'], tls: true, metricsUrls: true, quotaBytes: 16 * MiB };
		server = await startKubeApiServer({ etcd, isStacked: true });
		kubelet = await startKubelet(server.pki);
		await createEtcdPods(server, kubelet, server.etcd, kubelet.port, path => path);
		hosts = await startSshHosts({ names: ['cp-1'], programs: {} });
	});
	after(async () => {
		await hosts?.close();
		await kubelet?.close();
		await server?.close();
	});

	const state = () => join(server.dir, 'state');
	const dataDir = () => server.etcd.member(0).dataDir;
	const onNode = () => readdirSync(dataDir()).filter(name => name !== 'member');
	const run = (...args: string[]) => quorum(args, { XDG_STATE_HOME: state() });
	const operate = async (...args: string[]) =>
		run(...args, '--kubeconfig', server.kubeconfig(), '--unlock', '--yes', '--cluster', await clusterIdOf(server.etcd));
	const overSsh = (...args: string[]) => operate(...args, '--ssh', 'cp-1', '--ssh-config', hosts.configFile);
	const resume = () => operate('plan', 'resume', planIds(state()).at(-1) ?? '');

	it('is downloaded, verified, listed, and deleted on the node', async () => {
		const file = join(server.dir, 'first.db');
		const saved = await overSsh('snapshot', 'save', file);
		assert.equal(saved.code, 0, saved.stderr);
		assert.deepEqual([onNode(), statSync(file).mode & 0o777], [[], 0o600]);
		assert.doesNotMatch(saved.stdout + saved.stderr, /Could not read the free space|Move it to another machine/);
		const { stdout } = await run('snapshot', 'list');
		assert.deepEqual([stdout.includes(file), stdout.includes('not a backup yet')], [true, false], stdout);
	});

	it('is not saved while the disk of the node is nearly full', async () => {
		await hosts.run('cp-1', `mount -t tmpfs -o size=8m 'a disk' ${dataDir()} && mkdir ${dataDir()}/member`);
		const refused = await overSsh('snapshot', 'save').finally(() => hosts.run('cp-1', `umount ${dataDir()}`));
		assert.match(refused.stderr, /could fill the disk of etcd: \S+ on cp-1 needs [\d.]+ MiB free.* 8\.0M /);
		assert.deepEqual([refused.code, onNode()], [1, []]);
		const resumed = await resume();
		assert.deepEqual([resumed.code, onNode()], [0, []], resumed.stderr);
	});

	it('stays on the node if the download is incomplete, until a resumed plan has all of it', async () => {
		const cat = join(hosts.host('cp-1').folder, 'bin', 'cat');
		const file = join(server.dir, 'cut.db');
		writeFileSync(cat, '#!/bin/sh\nhead -c 8192 "$1"\n', { mode: 0o755 });
		const cut = await overSsh('snapshot', 'save', file).finally(() => rmSync(cat));
		assert.match(cut.stderr, /snapshot is incomplete/);
		assert.deepEqual([cut.code, existsSync(file), onNode().length], [1, false, 1]);
		assert.match((await run('snapshot', 'list')).stdout, /not a backup yet/);

		const resumed = await resume();
		assert.deepEqual([resumed.code, onNode()], [0, []], resumed.stderr);
	});

	it('is refused with the reason if the login cannot become root', async () => {
		const file = join(server.dir, 'guest.db');
		const ran = await operate('snapshot', 'save', file, '--ssh', 'guest@cp-1', '--ssh-config', hosts.configFile);
		assert.match(ran.stderr, /cp-1: permission denied/);
		assert.deepEqual([ran.code, onNode()], [2, []]);
	});

	it('precedes the compaction that resolves NOSPACE, without a manual step', async () => {
		await assert.rejects(server.etcd.fill({ bytes: 40 * MiB, keys: 1 }), /space exceeded/);
		const file = join(server.dir, 'full.db');
		const resolved = await overSsh('alarm', 'resolve', '--output', file);
		assert.deepEqual([resolved.code, onNode()], [0, []], resolved.stderr);
		assert.ok(statSync(file).size > 8 * MiB);
		assert.equal((await server.etcd.etcdctl(['alarm', 'list'])).trim(), '');
	});
});
