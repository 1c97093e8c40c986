import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { copyFileSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { executePlan, resumePlan, type PlanRunner } from '../../src/operations/run/execute-plan.ts';
import { planOf, survey, type PlanChoice, type Survey } from '../../src/operations/run/recover/recover.ts';
import type { HostsFile } from '../../src/operations/recovery/hosts-file.ts';
import { quorum } from '../support/command-line.ts';
import { run } from '../../scripts/setup/exec.mjs';
import { etcdBinaries } from '../support/etcd-binaries.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { yesHost } from '../support/plans.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { zipOf } from '../support/zip-of.ts';

/** Recovers from quorum loss on hosts with a real sshd that run etcd in a static pod or a systemd unit. */
describe('Recovery', function () {
	this.timeout(480_000);
	let cluster: StaticPodCluster | undefined;
	afterEach(async () => {
		await cluster?.close();
		cluster = undefined;
	});

	it('starts members whose manifest was moved away, with their data', async () => {
		cluster = await startStaticPodCluster();
		const written = await write(cluster, 10);
		for (const host of ['cp-2', 'cp-3']) {
			await cluster.crash(host);
			await cluster.hosts.run(host, 'mkdir /etc/kubernetes/old; mv /etc/kubernetes/etcd.yaml /etc/kubernetes/old/');
		}
		const surveyed = await surveyOf(cluster);
		assert.deepEqual(
			surveyed.decision.ways.map(({ kind }) => kind),
			['start', 'force-new-cluster', 'restore-snapshot'],
		);
		await recover(cluster, surveyed);
		assert.deepEqual(await keysOf(cluster), written);
	});

	it('starts a new cluster from the only survivor, and the others rejoin: etcd 3.5, systemd, --config-file, separate WAL', async () => {
		cluster = await startStaticPodCluster({
			version: '3.5',
			supervisor: 'systemd',
			hasWalDir: true,
			hasConfigFile: true,
		});
		const written = await write(cluster, 10);
		await loseMajority(cluster);
		const surveyed = await surveyOf(cluster);
		assert.equal(surveyed.decision.ways[0]?.kind, 'force-new-cluster');
		assert.deepEqual(surveyed.decision.unknown, [
			'The files of a minority do not show which writes the other members acknowledged.',
		]);
		await recover(cluster, surveyed);
		assert.deepEqual(await keysOf(cluster), written);
		await assertRecovered(cluster);
	});

	it('recovers rebooted nodes whose kubelet does not act, with a copy of the manifest and moved data: etcd 3.4 @release', async () => {
		cluster = await startStaticPodCluster({ version: '3.4' });
		const { hosts } = cluster;
		await cluster.stop('cp-1');
		const member = cluster.member('cp-1');
		member.manifest = member.manifest.replace('path: /var/lib/etcd', 'path: /var/lib/etcd-restored');
		const move = 'cp -a /var/lib/etcd /var/lib/etcd-restored; cd /etc/kubernetes; cat >etcd.yaml';
		await hosts.run(
			'cp-1',
			`${move}; cp -p etcd.yaml manifests/etcd.yaml.bak; mv etcd.yaml manifests/`,
			member.manifest,
		);
		const written = await write(cluster, 10, 'k', ['cp-1']);
		await loseMajority(cluster);
		const stall = (host: string) => hosts.run(host, 'touch /run/kubelet-stalled');
		await stall('cp-1');
		const messages: string[] = [];
		let stalled: Promise<unknown> | undefined;
		const host = yesHost({
			progress: (_number, _all, { id }, message = '') => {
				stalled ??= id === 'force-cp-1' ? stall('cp-3') : undefined;
				messages.push(`${id} ${message}`);
			},
		});
		const end = await executePlan(await planFor(await surveyOf(cluster)), runnerOf(cluster), host);
		await stalled;
		assert.equal(end.outcome, 'completed', 'reported' in end ? end.reported : '');
		assert.match(
			messages.join('\n'),
			/^start-cp-3 Waiting since \d\d:\d\d:\d\dZ \(\d+ s\): etcd is not running on cp-3\./m,
		);
		assert.match(messages.join('\n'), /^start-cp-3 .*Restart the kubelet on cp-3\./m);
		assert.deepEqual(await keysOf(cluster), written);
		assert.equal(await hosts.run('cp-1', 'ls /etc/kubernetes/manifests'), 'etcd.yaml\n');
		assert.match(await hosts.run('cp-1', 'ls /var/lib/etcd-restored/quorum-*'), /backup/);
		await assertRecovered(cluster);
	});

	it('keeps entries that only the WAL of the survivor contains: systemd', async () => {
		cluster = await startStaticPodCluster({ supervisor: 'systemd' });
		const written = await write(cluster, 5);
		const status = await cluster.etcdctl(['endpoint', 'status', '--write-out=json'], ['cp-1']);
		const [own, leader] = ['member_id', 'leader'].map(name => new RegExp(`"${name}":(\\d+)`).exec(status)?.[1] ?? '0');
		if (own !== leader) {
			await cluster.etcdctl(['move-leader', BigInt(own ?? 0).toString(16)]);
		}
		for (const host of ['cp-2', 'cp-3']) {
			await cluster.hosts.run(host, 'pkill -STOP -x etcd');
		}
		const { clientUrl } = cluster.member('cp-1');
		const put = [`--endpoints=${clientUrl}`, '--command-timeout=1s', 'put'];
		await assert.rejects(run((await etcdBinaries('3.6')).etcdctl, [...put, 'late', 'value']), /deadline|timed out/);
		await loseMajority(cluster);
		const surveyed = await surveyOf(cluster);
		assert.match(surveyed.decision.ways[0]?.losses.join(' ') ?? '', /put late/);
		await recover(cluster, surveyed);
		assert.deepEqual(await keysOf(cluster), [...written, 'late']);
	});

	it('restores a snapshot with the tools of the hosts if all data is lost: etcd 3.4 in static pods @release', async () => {
		cluster = await startStaticPodCluster({ version: '3.4', hasTools: true });
		const { saved, snapshot } = await saveBetweenWrites(cluster);
		const id = await clusterIdOf(cluster);
		for (const { host } of cluster.members) {
			await cluster.crash(host);
			await cluster.wipe(host);
		}
		const surveyed = await surveyOf(cluster);
		assert.deepEqual(
			surveyed.decision.ways.map(({ kind }) => kind),
			['restore-snapshot'],
		);
		await assert.rejects(planFor(surveyed), /Specify the snapshot file with --snapshot/);
		const cut = `${snapshot}.cut`;
		copyFileSync(snapshot, cut);
		truncateSync(cut, 4096 * 3 + 100);
		await assert.rejects(planFor(surveyed, { snapshot: cut }), /is corrupt|no SHA-256/);
		assert.equal(
			(await planFor(surveyed, { snapshot })).cluster.id,
			id,
			'the ID for --cluster is that of the lost cluster',
		);
		await recover(cluster, surveyed, { snapshot });
		assert.deepEqual(await keysOf(cluster), saved);
		await assertRecovered(cluster);
	});

	it('starts from the undamaged survivor with the most entries, and lists writes that may be lost', async () => {
		cluster = await startStaticPodCluster({ size: 5 });
		await write(cluster, 5, 'early');
		// cp-1 does not receive the later writes.
		await cluster.crash('cp-1');
		const acknowledged = [...(await write(cluster, 10, 'late', ['cp-2', 'cp-3', 'cp-4', 'cp-5']))];
		for (const host of ['cp-2', 'cp-3', 'cp-4', 'cp-5']) {
			await cluster.crash(host);
		}
		for (const host of ['cp-4', 'cp-5']) {
			await cluster.wipe(host);
		}
		// Damages an acknowledged entry in the middle of the WAL of cp-2.
		await cluster.hosts.run(
			'cp-2',
			`cd /var/lib/etcd/member/wal; for f in *.wal; do
				at=$(grep -abom 1 late004 $f | cut -d : -f 1); [ -z "$at" ] || printf torn | dd of=$f bs=1 seek=$at conv=notrunc
			done`,
		);
		const surveyed = await surveyOf(cluster);
		const [way] = surveyed.decision.ways;
		assert.deepEqual([way?.kind, way?.from], ['force-new-cluster', 'cp-3']);
		const torn = surveyed.decision.ranking.find(({ host }) => host === 'cp-2');
		assert.ok(
			torn?.rank.obstacles.some(({ kind }) => kind === 'damaged'),
			JSON.stringify(torn),
		);
		const listed = surveyed.decision.discarded.flatMap(({ keys }) => keys);
		await recover(cluster, surveyed);
		const there = await keysOf(cluster);
		const lost = acknowledged.filter(key => !there.includes(key));
		assert.deepEqual(
			lost.filter(key => !listed.includes(key)),
			[],
			'every acknowledged write exists or was listed as lost',
		);
		await assertRecovered(cluster);
	});

	it('does not start members whose database is older than their last raft snapshot, and keeps all keys', async () => {
		cluster = await startStaticPodCluster();
		const { hosts } = cluster;
		const damaged = ['cp-2', 'cp-3'];
		const startAgain = 'cd /etc/kubernetes; mv etcd.yaml manifests/';
		for (const host of damaged) {
			await cluster.stop(host);
			const member = cluster.member(host);
			member.manifest = member.manifest.replace('    - --heartbeat', '    - --snapshot-count=5\n$&');
			const keep = 'cp /var/lib/etcd/member/snap/db /var/lib/old.db; cat >/etc/kubernetes/etcd.yaml';
			await hosts.run(host, `${keep}; ${startAgain}`, member.manifest);
			await cluster.etcdctl(['endpoint', 'health']);
		}
		const written = await write(cluster, 20);
		await cluster.etcdctl(['get', 'k000'], ['cp-1']);
		for (const host of ['cp-1', ...damaged]) {
			await cluster.crash(host);
		}
		// The double of the kubelet keeps no logs of pods.
		const logs = '/var/log/pods/kube-system_etcd-a/etcd';
		for (const host of damaged) {
			await hosts.run(host, `cat /var/lib/old.db >/var/lib/etcd/member/snap/db; ${startAgain}`);
			const log = (): string => hosts.host(host).etcdLog();
			while (!log().includes('panic: ')) {
				await setTimeout(100);
			}
			await hosts.run(host, `mount -t tmpfs tmpfs /var/log && mkdir -p ${logs} && cat >${logs}/0.log`, log());
		}
		const surveyed = await surveyOf(cluster);
		const { ways, ranking } = surveyed.decision;
		assert.deepEqual(
			ways.map(({ kind, from }) => [kind, from]),
			[
				['force-new-cluster', 'cp-1'],
				['restore-snapshot', undefined],
			],
			surveyed.decision.unknown.join(' '),
		);
		assert.deepEqual(
			ranking.map(({ rank }) => rank.obstacles.map(({ kind }) => kind)),
			[[], ['log-incomplete'], ['log-incomplete']],
		);
		assert.deepEqual(
			surveyed.assessments.map(each => ('look' in each ? each.look?.loggedFault?.kind : undefined)),
			[undefined, 'damaged', 'damaged'],
		);
		const copies = ranking.map(({ rank }) => rank.document);
		const inspected = (await quorum(['inspect', ...copies])).stdout;
		assert.match(inspected, /Most complete data: cp-1/);
		assert.match(inspected, /disk\/database-behind-wal/);
		assert.equal(inspected.match(/Entries are missing between the database and the WAL/g)?.length, 2);
		await recover(cluster, surveyed);
		assert.deepEqual(await keysOf(cluster), written);
		await assertRecovered(cluster);
	});

	it('requires manual fencing of an unreachable host, and stops at a host that does not respond', async () => {
		cluster = await startStaticPodCluster();
		await write(cluster, 5);
		await cluster.crash('cp-2');
		await cluster.wipe('cp-2');
		await cluster.host('cp-3').kill();
		const surveyed = await surveyOf(cluster);
		assert.match(surveyed.decision.unknown.join(' '), /cp-3: cp-3/);
		const plan = await planFor(surveyed);
		const end = await executePlan(plan, runnerOf(cluster), yesHost({ byHand: async () => false }));
		assert.equal(end.outcome, 'cancelled', 'the plan stops without fencing');
		assert.match(await cluster.hosts.run('cp-1', 'ls /etc/kubernetes/manifests'), /etcd\.yaml/);

		const folder = join(cluster.host('cp-3').folder, 'disk', 'var-lib', 'etcd');
		const [first, second] = hostsOf(cluster).hosts;
		assert.ok(first && second);
		const withDisk = await surveyOf(cluster, { hosts: [first, second, { name: 'disk', folder }], secrets: {} });
		assert.ok(withDisk.decision.comparison.hasMajority, 'the disk of a stopped host counts');
		assert.deepEqual([withDisk.decision.unknown, withDisk.decision.ways[0]?.kind], [[], 'force-new-cluster']);

		await cluster.hosts.run('cp-2', '(sleep 0.2; pkill -STOP sshd) >/dev/null 2>&1 &');
		await setTimeout(1000);
		const stopped = await resumePlan(plan.id, runnerOf(cluster), yesHost());
		assert.ok(stopped.outcome === 'failed', stopped.outcome);
		assert.match(stopped.stopped.id, /-cp-2$/);
		assert.match(stopped.reported, /cp-2|No response within/);
		assert.match(await cluster.hosts.run('cp-1', 'ls /etc/kubernetes/manifests'), /etcd\.yaml/);
	});

	it('goes on while etcd hangs on the survivor, and stops once for two lost hosts', async () => {
		cluster = await startStaticPodCluster();
		const { hosts, members } = cluster;
		const written = await write(cluster, 3);
		const id = await clusterIdOf(cluster);
		await Promise.all(['cp-2', 'cp-3'].map(host => cluster?.host(host).kill()));
		await hosts.run('cp-1', 'pkill -STOP -x etcd');
		const hostsFile = join(hosts.dir, 'hosts.json');
		writeFileSync(hostsFile, JSON.stringify(members.map(({ host }) => ({ host, username: 'root' }))));
		const env = { XDG_STATE_HOME: makeTempDir('s') };
		const options = ['--hosts', hostsFile, '--ssh-config', hosts.configFile, '--lost', 'cp-2', '--lost', 'cp-3'];
		const first = await quorum(['recover', 'run', ...options, '--unlock', '--yes', '--cluster', id], env);
		assert.match(first.stdout, /etcd on cp-1 runs, but does not respond/, first.stderr);
		assert.match(first.stderr, /Stopped at step "Make sure that etcd cannot start on cp-2, cp-3"/);
		const [, printed = ''] = /To continue, run: quorum (.*)/.exec(first.stderr) ?? [];
		const { code, stdout, stderr } = await quorum(printed.split(' '), env);
		assert.equal(code, 0, stderr);
		assert.match(stdout, /After the plan\n.*Do not start etcd.* cp-2 and cp-3[^]*quorum member add/);
		const keys = await cluster.etcdctl(['get', '', '--prefix', '--keys-only'], ['cp-1']);
		assert.deepEqual(keys.split('\n').filter(Boolean), written);
	});

	for (const way of ['force-new-cluster', 'restore-snapshot'] as const) {
		it(`resumes with the same result after it is killed at each step: ${way} @release`, async function () {
			// About twenty processes, each of which reads all hosts again.
			this.timeout(600_000);
			const isRestore = way === 'restore-snapshot';
			// The restore uses systemd, so that the steps for both supervisors are killed.
			cluster = await startStaticPodCluster(
				isRestore ? { supervisor: 'systemd', hasTools: true, hasWalDir: true } : {},
			);
			const { saved, snapshot } = await saveBetweenWrites(cluster);
			const id = await clusterIdOf(cluster);
			await loseMajority(cluster);
			const all = await keysOf(cluster, 's');
			const { hosts, members } = cluster;
			const hostsFile = join(hosts.dir, 'hosts.json');
			const entries = members.map(({ host }) => ({
				name: host,
				host,
				username: 'root',
				backedup_manifest: '/etc/kubernetes/etcd.yaml',
			}));
			writeFileSync(hostsFile, JSON.stringify(entries));
			const env = { XDG_STATE_HOME: makeTempDir('s') };
			const common = ['--hosts', hostsFile, '--ssh-config', hosts.configFile, '--lost', 'cp-2', '--lost', 'cp-3'];
			// Packed as by K3s, so that each process that resumes the plan has to unpack it again.
			writeFileSync(`${snapshot}.zip`, zipOf({ 'etcd-snapshot-cp-1': readFileSync(snapshot) }));
			const chosen = isRestore ? ['--way', way, '--snapshot', `${snapshot}.zip`] : [];
			const consent = ['--unlock', '--yes', '--cluster', id];
			let ran = await killAtNextStep(['recover', 'run', ...common, ...chosen, ...consent], env);
			const plan = /(\d{8}T\d{6}-recover)/.exec((await quorum(['plan', 'list'], env)).stdout)?.[1] ?? '';
			let kills = 0;
			let rerun = '';
			while (ran.code !== 0 && kills < 40) {
				assert.equal(ran.code, undefined, ran.stderr);
				kills++;
				if (!isRestore && /Move the old data of cp-2 aside: done/.test(ran.stderr)) {
					rerun = (await quorum(['recover', 'run', ...common, ...consent], env)).stderr;
				}
				ran = await killAtNextStep(['plan', 'resume', plan, ...consent], env);
			}
			assert.ok(kills > 15, `killed ${kills} times`);
			assert.deepEqual(await keysOf(cluster), isRestore ? saved : all);
			if (isRestore) {
				assert.ok(
					(await revisionOf(cluster)) > 1_000_000_000,
					'the revision is higher, so that watches notice the restore',
				);
			} else {
				assert.match(rerun, new RegExp(`is not completed.* quorum plan resume ${plan} --hosts .* --cluster ${id}`));
			}
			await assertRecovered(cluster);
		});
	}

	it('stops if a host fails, and resumes when the host is back: password authentication @release', async () => {
		cluster = await startStaticPodCluster();
		const written = await write(cluster, 5);
		await cluster.etcdctl(['user', 'add', 'root:secret']);
		await cluster.etcdctl(['auth', 'enable']);
		const anonymous = runnerOf(cluster);
		const endpoints = [cluster.member('cp-1').clientUrl];
		const runner = {
			...anonymous,
			connection: { ...anonymous.connection, endpoints, user: 'root' },
			secrets: { password: 'secret' },
		};
		await loseMajority(cluster);
		const plan = await planFor(await surveyOf(cluster));
		const dying = cluster.host('cp-3');
		let death: Promise<void> | undefined;
		const host = yesHost({
			progress: (_number, _all, step) => {
				if (step.id === 'add-cp-3') {
					death ??= dying.kill();
				}
			},
		});
		await assert.rejects(executePlan(plan, anonymous, host), /No changes were made. Specify --user/);
		const end = await executePlan(plan, runner, host);
		await death;
		assert.equal(end.outcome, 'failed');
		assert.match('reported' in end ? end.reported : '', /cp-3/);
		await dying.boot();
		const resumed = await resumePlan(plan.id, runner, yesHost());
		assert.equal(resumed.outcome, 'completed', 'reported' in resumed ? resumed.reported : '');
		await cluster.etcdctl(['--user=root:secret', 'auth', 'disable']);
		assert.deepEqual(await keysOf(cluster), written);
		await assertRecovered(cluster);
	});

	it('stops nothing if a disk does not have enough space, or a manifest cannot be moved', async () => {
		cluster = await startStaticPodCluster({ diskSize: '260m' });
		await write(cluster, 5);
		await loseMajority(cluster);
		// Leaves 2 MiB.
		const free = "$(($(df -Pk /var/lib/etcd | tail -n 1 | awk '{ print $4 }') - 2048))";
		await cluster.hosts.run('cp-1', `head -c "${free}k" /dev/zero > /var/lib/etcd/filler`);
		const plan = await planFor(await surveyOf(cluster));
		const end = await executePlan(plan, runnerOf(cluster), yesHost());
		assert.equal(end.outcome, 'failed');
		assert.match('reported' in end ? end.reported : '', /disk of cp-1 does not have enough space/);
		const folder = '/etc/kubernetes/manifests';
		await cluster.hosts.run('cp-1', 'rm /var/lib/etcd/filler');
		await cluster.hosts.run('cp-3', `mount --bind -o ro ${folder} ${folder}`);
		const resumed = await resumePlan(plan.id, runnerOf(cluster), yesHost());
		assert.match('reported' in resumed ? resumed.reported : '', /cp-3.*Read-only file system/);
		assert.match(await cluster.hosts.run('cp-1', `pgrep -x etcd && ls ${folder}`), /etcd\.yaml/);
	});
});

async function loseMajority(cluster: StaticPodCluster): Promise<void> {
	for (const host of ['cp-2', 'cp-3']) {
		await cluster.crash(host);
		await cluster.wipe(host);
	}
}

async function clusterIdOf(cluster: StaticPodCluster): Promise<string> {
	const list = await cluster.etcdctl(['member', 'list', '--write-out=json']);
	return BigInt(/"cluster_id":(\d+)/.exec(list)?.[1] ?? 0).toString(16);
}

/** A host that is declared lost is still used if it can be read. */
function hostsOf({ hosts, members }: StaticPodCluster): HostsFile {
	return {
		hosts: members.map(({ host }) => ({
			name: host,
			ssh: { name: host, destination: host, configFile: hosts.configFile, sudo: false },
			manifestBackup: '/etc/kubernetes/etcd.yaml',
			isLost: host !== 'cp-1',
		})),
		secrets: {},
	};
}

function surveyOf(cluster: StaticPodCluster, hosts = hostsOf(cluster)): Promise<Survey> {
	const callbacks = { signal: AbortSignal.timeout(60_000), progress: () => undefined };
	return survey(hosts, callbacks, join(cluster.hosts.dir, 'state'));
}

function runnerOf(cluster: StaticPodCluster): PlanRunner {
	return {
		connection: { name: '', endpoints: [], access: 'operations' },
		secrets: {},
		folder: join(cluster.hosts.dir, 'state'),
	};
}

function planFor(surveyed: Survey, choice: PlanChoice = {}) {
	return planOf(surveyed, choice, AbortSignal.timeout(60_000));
}

async function recover(cluster: StaticPodCluster, surveyed: Survey, choice: PlanChoice = {}): Promise<void> {
	const end = await executePlan(await planFor(surveyed, choice), runnerOf(cluster), yesHost());
	assert.equal(end.outcome, 'completed', 'reported' in end ? `${end.stopped.title}: ${end.reported}` : '');
}

/** Runs one step: kills the process when its second step begins. Then `code` is undefined. */
function killAtNextStep(args: readonly string[], env: NodeJS.ProcessEnv) {
	return new Promise<{ code: number | undefined; stderr: string }>((resolve, reject) => {
		const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.js');
		const child = spawn(process.execPath, [cli, ...args], {
			env: { ...process.env, LC_ALL: 'C', ...env },
			stdio: ['ignore', 'ignore', 'pipe'],
		});
		let stderr = '';
		child.stderr.on('data', data => {
			stderr += data;
			if (new Set(stderr.match(/^\d+(?=\/\d+ )/gm)).size > 1) {
				child.kill('SIGKILL');
			}
		});
		child.once('error', reject);
		child.once('close', code => resolve({ code: code ?? undefined, stderr }));
	});
}

/** Writes 10 keys, saves a snapshot, and writes 5 more keys. */
async function saveBetweenWrites(cluster: StaticPodCluster): Promise<{ saved: string[]; snapshot: string }> {
	const saved = await write(cluster, 10);
	const snapshot = join(cluster.hosts.dir, 'saved.db');
	await cluster.etcdctl(['snapshot', 'save', snapshot], ['cp-1']);
	await write(cluster, 5, 'later');
	return { saved, snapshot };
}

/** Returns the written keys in order. */
async function write(
	cluster: StaticPodCluster,
	count: number,
	prefix = 'k',
	on?: readonly string[],
): Promise<string[]> {
	const keys = Array.from({ length: count }, (_, index) => `${prefix}${String(index).padStart(3, '0')}`);
	for (const key of keys) {
		await cluster.etcdctl(['put', key, 'value'], on);
	}
	return keys;
}

async function keysOf(cluster: StaticPodCluster, consistency = 'l'): Promise<string[]> {
	const printed = await cluster.etcdctl(['get', '', '--prefix', '--keys-only', `--consistency=${consistency}`]);
	return printed.split('\n').filter(key => key !== '');
}

async function revisionOf(cluster: StaticPodCluster): Promise<number> {
	return Number(/"revision":(\d+)/.exec(await cluster.etcdctl(['get', 'k000', '--write-out=json']))?.[1]);
}

/** Every member is a voter and runs without --force-new-cluster; its manifest differs only in --initial-cluster flags. */
async function assertRecovered(cluster: StaticPodCluster): Promise<void> {
	const list = (await cluster.etcdctl(['member', 'list'])).trim().split('\n');
	assert.equal(list.length, cluster.members.length);
	assert.ok(
		list.every(line => line.includes('started') && line.endsWith('false')),
		list.join('\n'),
	);
	for (const { host, manifest } of cluster.members) {
		if (manifest === '') {
			const leftovers =
				'ls -d /etc/systemd/system/etcd.service.d/* /run/systemd/system/etcd.service.d/* /etc/quorum-*.yml 2>/dev/null; true';
			assert.equal(await cluster.hosts.run(host, leftovers), '');
			assert.doesNotMatch(await cluster.hosts.run(host, "tr '\\0' '\\n' </proc/$(pgrep -x etcd)/cmdline"), /force/);
			continue;
		}
		const text = await cluster.hosts.run(
			host,
			'stat -c %a /etc/kubernetes/manifests/etcd.yaml; cat /etc/kubernetes/manifests/etcd.yaml',
		);
		assert.match(text, /^600\n/);
		assert.doesNotMatch(text, /force-new-cluster/);
		const unchangedLines = (text: string) =>
			text.split('\n').filter(line => line !== '600' && !line.includes('--initial-cluster'));
		assert.deepEqual(unchangedLines(text), unchangedLines(manifest));
	}
}
