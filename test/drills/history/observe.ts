/** Reads the state of a lab without Quorum. */
import { setTimeout } from 'node:timers/promises';
import type { Host } from '../drill.ts';
import { listServing, listUnserved, type LabState, type Listener, type Served } from './invariant.ts';
import { keyPattern, keyPrefix } from './keys.ts';
import { answersHttp, onEach, succeeds, type HistoryLab } from './lab.ts';
import { listConfigured } from './settings.ts';

/** How long running members get for an election. */
const electionMs = 8000;
/** etcd allocates its files in advance. The data of a drill fits in this first part. */
const usedBytes = '4M';

export async function observe(lab: HistoryLab): Promise<LabState> {
	const { acknowledged, served } = await readMembers(lab);
	const hosts = await onEach(lab.hosts, async host => ({
		name: host.name,
		served: served[lab.hosts.indexOf(host)],
		copies: await readCopies(lab, host),
		configured: listConfigured(await lab.readSettings(host)),
		listening: await readSockets(host),
	}));
	return { acknowledged, hosts };
}

/** Waits until the cluster works again after an event of its past. Keys that it lacks now are not Quorum's fault. */
export async function settle(lab: HistoryLab): Promise<void> {
	await lab.awaitReady();
	await lab.awaitWrites();
	const state = await observe(lab);
	if (listServing(state).length !== lab.running.length) throw new Error('A member does not serve after an event.');
	for (const key of listUnserved(state)) lab.writtenOff.add(key);
}

async function readMembers(lab: HistoryLab): Promise<{ acknowledged: string[]; served: (Served | undefined)[] }> {
	for (const end = Date.now() + electionMs; ; await setTimeout(500)) {
		const acknowledged = lab.listAcknowledged();
		const served = await onEach(lab.hosts, host => readServed(lab, host));
		const processes = (await onEach(lab.hosts, host => succeeds(host, 'pidof etcd'))).filter(Boolean).length;
		const serving = served.filter(Boolean).length;
		const hasNoQuorum = serving === 0 && processes < lab.majority;
		if (serving >= processes || hasNoQuorum || Date.now() > end) return { acknowledged, served };
	}
}

async function readServed(lab: HistoryLab, host: Host): Promise<Served | undefined> {
	if (!(await succeeds(host, 'systemctl is-active etcd'))) return undefined;
	const ask = (args: string) => lab.etcdctl(host, `${args} -w json`).then(JSON.parse, (): undefined => undefined);
	const range = await ask(`get --prefix ${keyPrefix}`);
	const list = range && (await ask('member list'));
	if (!list) return undefined;
	const data = new Map<string, string>((range.kvs ?? []).map(({ key, value }) => [atob(key), atob(value)]));
	return { data, members: list.members.length };
}

async function readCopies(lab: HistoryLab, host: Host): Promise<Set<string>[]> {
	const text = await host.run(`for db in $(find /var/lib ${lab.disksOf(host)} -path '*/snap/db' 2>/dev/null); do
			echo copy
			head -q -c ${usedBytes} $db \${db%/snap/db}/wal/*.wal | tr -s '\\0' '\\n' | grep -aoE '${keyPattern}' | sort -u
		done`);
	return text
		.split('copy\n')
		.slice(1)
		.map(keys => new Set(keys.split('\n').slice(0, -1)));
}

/** A socket that does not answer plain HTTP counts as protected. The settings show whether it checks its clients. */
async function readSockets(host: Host): Promise<Listener[]> {
	const sockets = await host.run(`ss -Hltnp | awk '/"etcd"/ { print $4 }'`);
	const read = async ([socket, address, port]: RegExpExecArray): Promise<Listener> => {
		const hasTls = !(await answersHttp(host, socket.replace('*', '127.0.0.1')));
		return { port: Number(port), address, hasTls, checksClients: hasTls };
	};
	return Promise.all(sockets.matchAll(/^(.+):(\d+)$/gm).map(read));
}
