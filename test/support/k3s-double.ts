// A double of the program `k3s`, which cannot be built. It is written after pkg/etcd/etcd.go and pkg/cli/server/server.go of K3s, and
// starts a real etcd with the same files and ports. It has no API server, no agent and no SQLite.
// Arguments: the folder with `k3s-server` (etcd), `etcdctl` and `etcdutl`, then those of `k3s`.
import { spawn, spawnSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { hostname, networkInterfaces } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse, stringify } from 'yaml';
import { readSettings } from './k3s-double-settings.ts';

const [programs = '', command = '', ...args] = process.argv.slice(2);
const settings = readSettings(args);
const setting = (name: string): string | undefined => settings.get(name)?.at(-1) || undefined;
const root = `${setting('data-dir') ?? '/var/lib/rancher/k3s'}/server`;
const [data, tls, resetFlag] = [`${root}/db/etcd`, `${root}/tls/etcd`, `${root}/db/reset-flag`];
const node = setting('node-name') ?? hostname();
const address = setting('node-ip') ?? networkInterfaces()['eth0']?.[0]?.address ?? '';
const peerUrl = `https://${address}:2380`;
const textOf = (path: string): string | undefined => (existsSync(path) ? readFileSync(path, 'utf8').trim() : undefined);
const token = textOf(setting('token-file') ?? '') ?? setting('token') ?? textOf(`${root}/token`) ?? '';
const password = token.replace(/^K10.*?::server:/, '');
const tokenHash = createHash('sha256').update(password);
const bootstrapKey = `/bootstrap/${tokenHash.digest('hex').slice(0, 12)}`;
/** While this file exists, containerd exits during a reset. */
const containerdFault = '/run/containerd-exits';
/** Stands for the certificates that a server gets from the cluster when it joins. */
const sharedTls = `${root}/../tls-of-cluster`;

function log(level: string, message: string): void {
	console.error(`time="${new Date().toISOString().slice(0, 19)}Z" level=${level} msg=${JSON.stringify(message)}`);
}

function fatal(message: string): never {
	log('fatal', message);
	process.exit(1);
}

/** Undefined if it fails. */
function etcdctl(host: string, ...words: string[]): string | undefined {
	const access = [`--cacert=${tls}/server-ca.crt`, `--cert=${tls}/client.crt`, `--key=${tls}/client.key`];
	const all = [`--endpoints=https://${host}:2379`, ...access, '--command-timeout=3s', ...words];
	const { status, stdout } = spawnSync(`${programs}/etcdctl`, all, { encoding: 'utf8', env: {} });
	return status === 0 ? stdout : undefined;
}

function listMembers(host: string) {
	const lines = etcdctl(host, 'member', 'list')?.trim().split('\n');
	return lines?.map(line => {
		const [id = '', , name = '', peer = '', , learner] = line.split(', ');
		return { id, name, peer, isLearner: learner === 'true' };
	});
}

/** Repeats it without a limit, as K3s does, and logs `waiting` every 5 s. */
async function until<T>(attempt: () => T | undefined, waiting: () => string): Promise<T> {
	for (let loggedAt = Date.now(); ; await sleep(500)) {
		const result = attempt();
		if (result !== undefined) return result;
		if (Date.now() - loggedAt > 5000) {
			log('info', waiting());
			loggedAt = Date.now();
		}
	}
}

function checkToken(host: string): void {
	const keys = etcdctl(host, 'get', '/bootstrap/', '--prefix', '--keys-only')?.trim();
	if (keys && keys !== bootstrapKey) fatal('bootstrap data already found and encrypted with different token');
}

/** Each new cluster has another CA. Its hash stands for the encrypted CAs in the data. */
function readCaHash(host: string): string | undefined {
	return etcdctl(host, 'get', bootstrapKey, '--print-value-only')?.trim();
}

/** As in pkg/clientaccess/token.go. */
function checkCaHash(host: string): void {
	const [given, actual] = [/^K10(\w+)::/.exec(token)?.[1], readCaHash(host)];
	if (given && given !== actual) {
		fatal(`token CA hash does not match the Cluster CA certificate hash: ${given} != ${actual}`);
	}
}

/** K3s writes a tombstone when its member is removed. Here, the journal of the last run stands for that file. */
function moveRemovedData(): void {
	const started = statSync(`${data}/config`, { throwIfNoEntry: false });
	const since = `--since=@${Math.floor((started?.mtimeMs ?? 0) / 1000)}`;
	const found = started && spawnSync('sh', ['-c', `journalctl -u k3s ${since} | grep -q 'member must be removed'`]);
	if (found?.status === 0) {
		log('info', 'tombstone file has been detected, removing data dir to rejoin the cluster');
		renameSync(data, `${data}-backup-${Date.now()}`);
	}
}

/** Returns the command of etcd. */
function writeConfig(name: string, initial: object): string[] {
	const security = (file: string, ca: string) => ({
		'cert-file': `${tls}/${file}.crt`,
		'key-file': `${tls}/${file}.key`,
		'trusted-ca-file': `${tls}/${ca}.crt`,
		'client-cert-auth': true,
	});
	const extra = (settings.get('etcd-arg') ?? []).map(each => each.replace(/^-+/, '').split(/=(.*)/));
	const exposed = setting('etcd-expose-metrics') === 'true' ? `,http://${address}:2381` : '';
	const config = {
		name,
		'data-dir': data,
		'advertise-client-urls': `https://${address}:2379`,
		'listen-client-urls': `https://127.0.0.1:2379,https://${address}:2379`,
		'listen-peer-urls': `https://127.0.0.1:2380,${peerUrl}`,
		'listen-metrics-urls': `http://127.0.0.1:2381${exposed}`,
		'listen-client-http-urls': 'https://127.0.0.1:2382',
		'client-transport-security': security('server-client', 'server-ca'),
		'peer-transport-security': security('peer-server-client', 'peer-ca'),
		'heartbeat-interval': 500,
		'election-timeout': 5000,
		'snapshot-count': 10_000,
		...initial,
		...Object.fromEntries(extra.map(([key, value = '']) => [key, parse(value)])),
	};
	mkdirSync(data, { recursive: true, mode: 0o700 });
	writeFileSync(`${data}/name`, name);
	writeFileSync(`${data}/config`, stringify(config));
	return [`${programs}/k3s-server`, `--config-file=${data}/config`];
}

const newName = (): string => `${node}-${randomBytes(4).toString('hex')}`;
const serverHost = (): string => new URL(setting('server') ?? '').hostname;

async function join(name: string): Promise<object> {
	if (!setting('token') && !setting('token-file')) fatal('K3S_TOKEN is required to join a cluster');
	const host = serverHost();
	const waiting = () => `Waiting to retrieve etcd cluster member list from ${setting('server')}`;
	const members = await until(() => listMembers(host), waiting);
	checkCaHash(host);
	checkToken(host);
	if (members.some(each => each.name.slice(0, -9) === node)) {
		fatal('etcd cluster join failed: duplicate node name found, please use a unique name for this node');
	}
	if (!members.some(({ peer }) => peer === peerUrl)) {
		const add = () => etcdctl(host, 'member', 'add', name, '--learner', `--peer-urls=${peerUrl}`);
		await until(add, () => 'Waiting for other members to finish joining etcd cluster');
	}
	const others = (await until(() => listMembers(host), waiting)).filter(({ peer }) => peer !== peerUrl);
	const cluster = [...others.map(each => `${each.name || each.id}=${each.peer}`), `${name}=${peerUrl}`];
	return { 'initial-cluster': cluster.join(), 'initial-cluster-state': 'existing' };
}

async function serve(): Promise<void> {
	rmSync(resetFlag, { force: true });
	moveRemovedData();
	const [from, to] = existsSync(tls) ? [tls, sharedTls] : [sharedTls, tls];
	cpSync(from, to, { recursive: true });
	const hasData = existsSync(`${data}/member/wal`);
	const name = textOf(`${data}/name`) ?? newName();
	if (!hasData && !setting('server') && setting('cluster-init') !== 'true') fatal('This double has no SQLite.');
	const alone = { 'initial-advertise-peer-urls': peerUrl, 'initial-cluster': `${name}=${peerUrl}` };
	const etcd = writeConfig(name, hasData ? {} : setting('server') ? await join(name) : alone);
	spawn(process.execPath, [import.meta.filename, programs, 'after-start', ...args], { stdio: 'inherit' });
	// As in K3s, the main process of the unit is the member.
	const { NOTIFY_SOCKET: _socket, ...env } = process.env;
	process.execve?.(etcd[0] ?? '', etcd, env);
}

/** Tells systemd that the server is ready, once it is a voter of a cluster with quorum. */
async function afterStart(): Promise<void> {
	const name = textOf(`${data}/name`);
	let problem = '';
	const test = (): true | undefined => {
		const members = listMembers('127.0.0.1') ?? (setting('server') ? listMembers(serverHost()) : undefined);
		const own = members?.find(each => each.name === name && each.peer === peerUrl);
		const found = members?.map(each => `${each.name}=${each.peer}`).join(' ');
		problem = 'failed to get etcd status: context deadline exceeded';
		if (members && !own) {
			problem = `this server is not a member of the etcd cluster. Found [${found}], expect: ${name}=${peerUrl}`;
		}
		if (own?.isLearner) etcdctl(serverHost(), 'member', 'promote', own.id);
		return own && !own.isLearner && etcdctl('127.0.0.1', 'get', 'health') !== undefined ? true : undefined;
	};
	await until(test, () => `Failed to test data store connection: ${problem}`);
	if (etcdctl('127.0.0.1', 'alarm', 'list')?.trim()) {
		etcdctl('127.0.0.1', 'defrag');
		etcdctl('127.0.0.1', 'alarm', 'disarm');
	}
	checkToken('127.0.0.1');
	const stored = await until(
		() => readCaHash('127.0.0.1'),
		() => 'Waiting for bootstrap data',
	);
	const caHash = stored || randomBytes(32).toString('hex');
	etcdctl('127.0.0.1', 'put', bootstrapKey, caHash);
	writeFileSync(`${root}/token`, `K10${caHash}::server:${password}\n`, { mode: 0o600 });
	log('info', 'k3s is up and running');
	spawnSync('systemd-notify', ['--ready']);
}

async function reset(): Promise<void> {
	const snapshot = setting('cluster-reset-restore-path');
	if (setting('server')) {
		fatal('cannot perform cluster-reset while server URL is set - remove server from configuration before resetting');
	}
	if (!snapshot && existsSync(resetFlag)) {
		fatal(
			`Managed etcd cluster membership was previously reset, please remove the cluster-reset flag and start k3s normally. If you need to perform another cluster reset, you must first manually delete the ${resetFlag} file`,
		);
	}
	const name = newName();
	if (snapshot) {
		if (setting('etcd-s3') === 'true') fatal(`failed to download snapshot from S3: ${snapshot}`);
		if (!existsSync(snapshot)) fatal(`etcd: snapshot path does not exist: ${snapshot}`);
		if (existsSync(data)) renameSync(data, `${data}-old-${Math.floor(Date.now() / 1000)}`);
		const member = [
			`--name=${name}`,
			`--initial-cluster=${name}=${peerUrl}`,
			`--initial-advertise-peer-urls=${peerUrl}`,
		];
		const restore = ['snapshot', 'restore', snapshot, `--data-dir=${data}`, ...member];
		if (spawnSync(`${programs}/etcdutl`, restore, { stdio: 'inherit' }).status !== 0) fatal('The restore failed.');
	}
	const [program = '', ...flags] = writeConfig(name, { 'force-new-cluster': true });
	writeFileSync(resetFlag, '');
	if (existsSync(containerdFault)) {
		// As in pkg/signals, the exit code is 0.
		return log('error', 'Shutdown request received: "containerd exited: exit status 1"');
	}
	const etcd = spawn(program, flags, { stdio: 'inherit', env: {} });
	process.once('exit', () => etcd.kill());
	etcd.once('exit', () => etcd.killed || fatal('etcd exited during the reset'));
	const findOwn = () => listMembers('127.0.0.1')?.find(each => each.name === name);
	const own = await until(findOwn, () => 'Waiting for etcd server to become available');
	checkToken('127.0.0.1');
	etcdctl('127.0.0.1', 'member', 'update', own.id, `--peer-urls=${peerUrl}`);
	etcd.kill();
	await once(etcd, 'exit');
	log(
		'info',
		'Managed etcd cluster membership has been reset, restart without --cluster-reset flag now. Backup and delete ${datadir}/server/db on each peer etcd server and rejoin the nodes',
	);
}

function saveSnapshot(): void {
	const name = `${args.find(arg => arg.startsWith('--name='))?.slice(7) ?? 'on-demand'}-${node}-${Date.now()}`;
	mkdirSync(`${root}/db/snapshots`, { recursive: true });
	if (etcdctl('127.0.0.1', 'snapshot', 'save', `${root}/db/snapshots/${name}`) === undefined)
		fatal('The snapshot failed.');
	log('info', `Snapshot ${name} saved.`);
}

/** K3s removes the member of a Node that is deleted. */
function deleteNode(): void {
	const members = listMembers('127.0.0.1') ?? fatal('The cluster does not respond.');
	for (const { id } of members.filter(({ name }) => args.includes(name.slice(0, -9)))) {
		if (etcdctl('127.0.0.1', 'member', 'remove', id) === undefined) fatal(`Failed to remove member ${id}`);
	}
}

if (command === 'server') {
	log('info', 'Starting k3s v1.34.1+k3s1 (test double)');
	await (setting('cluster-reset') === 'true' ? reset() : serve());
} else if (command === 'after-start') {
	await afterStart();
} else if (command === 'etcd-snapshot' && args[0] === 'save') {
	saveSnapshot();
} else if (command === 'kubectl' && args.join(' ').startsWith('delete node ')) {
	deleteNode();
} else {
	fatal(`This double of k3s has no command ${command} ${args.join(' ')}.`);
}
