import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { splitWords } from '../../src/base/shell/shell-words.ts';
import { patchMemberData } from './corrupt.ts';
import { runInProcess, type Printed } from './run-in-process.ts';
import { startStaticPodCluster, type StaticPodCluster } from './static-pod-cluster.ts';
import { makeTempDir } from './temp-dir.ts';

// States of the hosts against the plans that replace data, with `--yes` and every manual step confirmed. One cluster at a time.

export const all = ['cp-1', 'cp-2', 'cp-3'];
export const keysNamed = (prefix: string): string[] => Array.from({ length: 20 }, (_, at) => `${prefix}-${10 + at}`);
export const orders = keysNamed('orders');

const stateHome = process.env['XDG_STATE_HOME'];
let cluster: StaticPodCluster;
let onHosts: string[];
let consent: string[];
let snapshot: string;

/**
 * etcd allocates 64 MB for its log and 16 MB for its database in advance, and each assessment copies all of it. Only zeros are
 * cut off, and etcd extends the files when it needs to. `recovery.test.ts` has files of the full size.
 */
const dropUnusedSpace = 'cd /var/lib/etcd/member && truncate --size="<1M" wal/*.wal snap/db';

export async function close(): Promise<void> {
	Reflect.deleteProperty(process.env, 'XDG_STATE_HOME');
	Object.assign(process.env, stateHome === undefined ? {} : { XDG_STATE_HOME: stateHome });
	await cluster.close();
}

/** Short logs, as in any older cluster: a member that joins gets the database of the source, and does not replay its writes. */
export async function start(): Promise<StaticPodCluster> {
	cluster = await startStaticPodCluster({
		hasTools: true,
		// With the strict check, each new member has to wait until the others have been connected for five seconds.
		flags: ['--snapshot-count=10', '--snapshot-catchup-entries=2', '--strict-reconfig-check=false'],
	});
	const { dir, configFile } = cluster.hosts;
	writeFileSync(join(dir, 'hosts.json'), JSON.stringify(all.map(host => ({ host }))));
	process.env['XDG_STATE_HOME'] = makeTempDir('s');
	onHosts = ['--hosts', join(dir, 'hosts.json'), '--ssh-config', configFile];
	const list = await cluster.etcdctl(['member', 'list', '--write-out=json']);
	consent = ['--unlock', '--yes', '--cluster', BigInt(/"cluster_id":(\d+)/.exec(list)?.[1] ?? 0).toString(16)];
	await write(['early']);
	await Promise.all(all.map(host => cluster.hosts.run(host, dropUnusedSpace)));
	snapshot = join(dir, 'saved.db');
	await cluster.etcdctl(['snapshot', 'save', snapshot], ['cp-1']);
	return cluster;
}

/** Returns when all of these members have applied the writes. */
export async function write(keys: readonly string[], on = all): Promise<void> {
	for (const key of keys) await cluster.etcdctl(['put', key, 'value'], on);
	for (const host of on) await cluster.etcdctl(['get', 'early'], [host]);
}

export async function stop(...hosts: readonly string[]): Promise<void> {
	await Promise.all(hosts.map(host => cluster.stop(host)));
}

export async function startAgain(...hosts: readonly string[]): Promise<void> {
	for (const host of hosts) await cluster.hosts.run(host, 'cd /etc/kubernetes; mv etcd.yaml manifests/');
}

/** Renames the 20 keys in the database of a stopped member. Its pages and its position in the log stay valid. */
export function damage(host: string): void {
	const dataDir = join(cluster.host(host).folder, 'disk', 'var-lib', 'etcd');
	patchMemberData(dataDir, Buffer.from('orders-'), Buffer.from('broken-'));
}

/** Leaves the member running as a cluster of its own, without the flag in its manifest. */
export async function forceByHand(host: string): Promise<void> {
	const forced = "sed 's/^    - etcd$/&\\n    - --force-new-cluster/' etcd.yaml >forced; mv etcd.yaml plain";
	await cluster.hosts.run(host, `cd /etc/kubernetes; ${forced}; mv forced manifests/etcd.yaml`);
	await cluster.etcdctl(['endpoint', 'health'], [host]);
	await stop(host);
	await cluster.hosts.run(host, 'cd /etc/kubernetes; mv plain etcd.yaml');
}

const quorum = (...args: readonly string[]): Promise<Printed> => runInProcess(args, cluster.hosts.dir);
export const assess = (): Promise<Printed> => quorum('recover', 'assess', ...onHosts);
export const recover = (...args: readonly string[]): Promise<Printed> =>
	quorum('recover', 'run', ...onHosts, ...args, ...consent);
export const dryRunFrom = (host: string): Promise<Printed> =>
	quorum('recover', 'run', ...onHosts, '--from', host, '--dry-run');
export const force = (): Promise<Printed> => recover('--way', 'force-new-cluster');
export const restore = (...args: readonly string[]): Promise<Printed> =>
	quorum('snapshot', 'restore', snapshot, ...onHosts, ...args, ...consent);

/** Runs the command that follows these words. */
export function follow({ stderr }: Printed, words: string): Promise<Printed> {
	const [, command = ''] = new RegExp(`${words}.*run: quorum (.*)`).exec(stderr) ?? assert.fail(stderr);
	return quorum(...splitWords(command).map(({ text }) => text));
}

/** Confirms the manual steps until the plan is completed. Returns all that it has printed, and the full plan. */
export async function complete(first: Printed): Promise<string> {
	let last = first;
	let printed = first.stdout + first.stderr;
	for (let stops = 0; stops < 3 && last.stderr.includes('--by-hand-done'); stops++) {
		last = await follow(last, 'To continue');
		printed += last.stdout + last.stderr;
	}
	assert.equal(last.code, 0, printed);
	const [, runbook = ''] = /details: (\S+)/.exec(printed) ?? assert.fail(printed);
	return printed + readFileSync(runbook, 'utf8');
}

export async function missingOf(keys: readonly string[], on = all): Promise<string[]> {
	const lists = await Promise.all(on.map(host => cluster.etcdctl(['get', '', '--prefix', '--keys-only'], [host])));
	return keys.filter(key => lists.some(list => !list.split('\n').includes(key)));
}

export function assertNamed(keys: readonly string[], printed: string): void {
	const named = [...printed.matchAll(/(?:Lost|Only on \S+|new cluster on \S+): (\S+)$/gm)].map(([, key]) => key);
	assert.deepEqual(
		keys.filter(key => !named.includes(key)),
		[],
		printed,
	);
}
