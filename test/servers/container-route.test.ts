import assert from 'node:assert/strict';
import { chmodSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ensureEtcd } from '../../scripts/setup/etcd.mjs';
import { run } from '../../scripts/setup/exec.mjs';
import { ensurePodman } from '../../scripts/setup/podman.mjs';
import { ensureSshd } from '../../scripts/setup/sshd.mjs';
import { shellCommand } from '../../src/base/shell/shell-command.ts';
import { commandThrough } from '../../src/net/ssh/ssh-command.ts';
import { parseDestination } from '../../src/net/ssh/ssh-host.ts';
import { makeCgroups, removeCgroup } from '../support/cgroups.ts';
import { quorum } from '../support/command-line.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

const name = 'lab-control-plane';

const unit = `[Unit]
StartLimitIntervalSec=0
[Service]
ExecStart=/opt/bin/etcd --name=lab --data-dir=/var/lib/etcd --heartbeat-interval=100
Restart=always
RestartSec=1
`;

/** The container has the programs of this machine, its own network without a way out, and systemd as in the drills. */
describe('A node in a container of Podman @release', function () {
	this.timeout(180_000);
	let dir: string, cgroup: string, env: NodeJS.ProcessEnv;
	const podman = (...args: string[]) => run('podman', args, { env: { ...process.env, ...env } });
	const inside = (script: string) => podman('exec', name, 'timeout', '30', 'sh', '-ec', script);
	const awaitHealth = () => inside('until /opt/bin/etcdctl endpoint health 2>&1; do sleep 0.3; done');
	const cli = (...args: string[]) => quorum([...args, '--container', name], env);

	before(async () => {
		await ensureSshd();
		await ensurePodman();
		const { etcd, etcdctl } = await ensureEtcd('3.6');
		dir = makeTempDir('podman');
		chmodSync(dir, 0o755);
		env = {
			CONTAINERS_CONF: join(dir, 'containers.conf'),
			CONTAINERS_STORAGE_CONF: join(dir, 'storage.conf'),
			XDG_STATE_HOME: join(dir, 'state'),
		};
		const engine = ['runtime="runc"', 'cgroup_manager="cgroupfs"', 'events_logger="none"', `tmp_dir="${dir}/tmp"`];
		const limits = 'default_ulimits=["nofile=1024:1024", "nproc=4096:4096"]';
		writeFileSync(env.CONTAINERS_CONF, ['[engine]', ...engine, '[containers]', limits, ''].join('\n'));
		writeFileSync(
			env.CONTAINERS_STORAGE_CONF,
			`[storage]\ndriver="vfs"\ngraphroot="${dir}/store"\nrunroot="${dir}/run"\n`,
		);
		const root = join(dir, 'root');
		for (const folder of ['usr', 'etc/systemd/system', 'var/lib/etcd', 'opt/bin', 'tmp']) {
			mkdirSync(join(root, folder), { recursive: true });
		}
		['bin', 'sbin', 'lib', 'lib64'].forEach(folder => symlinkSync(`usr/${folder}`, join(root, folder)));
		writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0::/:/bin/sh\n');
		writeFileSync(join(root, 'etc/group'), 'root:x:0:\n');
		writeFileSync(join(root, 'etc/machine-id'), `${'ab'.repeat(16)}\n`);
		writeFileSync(join(root, 'etc/systemd/system/etcd.service'), unit);
		// The lab has no sshd here.
		symlinkSync('/dev/null', join(root, 'etc/systemd/system/ssh.service'));
		const boot = readFileSync(join(import.meta.dirname, '..', 'drills', 'systemd.sh'), 'utf8');
		writeFileSync(join(root, 'boot.sh'), boot);
		const shared = {
			'/usr': '/usr',
			'/etc/alternatives': '/etc/alternatives',
			[etcd]: '/opt/bin/etcd',
			[etcdctl]: '/opt/bin/etcdctl',
		};
		[cgroup] = makeCgroups(basename(dir), false);
		const first = `echo 0 >/own-cgroup/cgroup.procs
			exec unshare --cgroup sh -ec 'mount -t cgroup2 cgroup2 /sys/fs/cgroup; exec sh /boot.sh /'`;
		await podman(
			...['run', '--detach', `--name=${name}`, `--hostname=${name}`, '--network=none', '--cap-add=SYS_ADMIN'],
			...['--security-opt=seccomp=unconfined', '--tmpfs=/run', `--volume=${cgroup}:/own-cgroup`],
			...Object.entries(shared).map(([from, to]) => `--volume=${from}:${to}:ro`),
			...['--rootfs', root, 'sh', '-ec', first],
		);
		await inside('until systemctl start etcd 2>/dev/null; do sleep 0.2; done');
		await awaitHealth();
	});

	after(async () => {
		await podman('rm', '--force', '--time=0', '--ignore', name);
		await removeCgroup(cgroup);
		removeTempDir(dir);
	});

	it('is diagnosed with its etcd, which only the container reaches', async () => {
		const { stdout, stderr } = await cli('diagnose', '--window=0', '--format=json');
		assert.deepEqual(
			JSON.parse(stdout || assert.fail(stderr)).members.map(member => [member.name, member.reachable]),
			[['lab', true]],
		);
	});

	it('runs the printed form of a command', async () => {
		const command = shellCommand(commandThrough(parseDestination(`podman://${name}`), ['sh', '-c', 'uname -n; cat']));
		assert.equal(await run('sh', ['-c', command], { env: { ...process.env, ...env }, input: 'a' }), `${name}\na`);
	});

	it('is fixed, and keeps its data', async () => {
		await inside(`/opt/bin/etcdctl put kept value
			sed -i s/heartbeat-interval/heartbeat-intervall/ /etc/systemd/system/etcd.service
			systemctl daemon-reload; systemctl restart etcd || true
			until journalctl -u etcd | grep 'not defined'; do sleep 0.3; done`);
		const dryRun = await cli('fix', '--dry-run', '--window=1s');
		const cluster = /^Cluster: (\S+)$/m.exec(dryRun.stdout)?.[1];
		assert.ok(cluster, dryRun.stdout + dryRun.stderr);
		const fixed = await cli('fix', '--window=1s', '--unlock', '--yes', `--cluster=${cluster}`);
		assert.equal(fixed.code, 0, fixed.stdout + fixed.stderr);
		assert.equal(await inside('/opt/bin/etcdctl get kept --print-value-only'), 'value\n');
	});

	it('is named as unreachable after it has stopped, and another name is refused', async () => {
		await podman('stop', '--time=0', name);
		const { stdout, stderr } = await cli('diagnose', '--window=0');
		assert.match(stdout + stderr, /lab-control-plane is not reachable: .*running/);
		assert.equal((await quorum(['diagnose', '--container', 'other'], env)).code, 2);
	});
});
