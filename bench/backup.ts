import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { startCluster } from '../test/support/etcd-cluster.ts';
import { backupHistory, compactedBytes } from '../test/support/kubernetes-backup.ts';
import { Writer } from '../test/support/load.ts';
import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';
import { sized } from './size.ts';

/**
 * Measures `quorum serve` on the database of a large cluster: 45,000 pods, 90,000 events and 15,000 other objects. They are
 * copies of objects that an API server wrote, with other names of the same length. Build first. The argument is the
 * path of a database to use instead.
 */
const pods = sized(45_000, 600);
const eventfulPod = 'coredns-589f44dc88-djwz8';

/** Clock ticks per second of Linux, in `/proc/PID/stat`. */
const ticksPerSecond = 100;

const [given] = process.argv.slice(2);
if (given === undefined) {
	const cluster = await startCluster({ version: '3.6', size: 1, quotaBytes: 8 * 1024 ** 3 });
	try {
		const member = cluster.member(0);
		await fill(member.clientUrl);
		await member.stop();
		await measure(join(member.dataDir, 'member', 'snap', 'db'));
	} finally {
		await cluster.close();
	}
} else {
	await measure(given);
}

async function fill(url: string): Promise<void> {
	const history = backupHistory(compactedBytes);
	const valueOf = (key: string) => Buffer.from(history.at(key, history.newest)?.value ?? []);
	/** Copies the object with the given name, whose last characters become a number. */
	const copies = (part: string, name: string) => {
		const key = history.names.find(each => each.includes(`${part}${name}`));
		if (key === undefined) throw new Error(`The fixture has no object ${part}${name}.`);
		const text = valueOf(key).toString('latin1');
		return (index: number): [key: string, value: Buffer] => {
			const renamed = numbered(name, index);
			return [key.replace(name, renamed), Buffer.from(text.replaceAll(name, renamed), 'latin1')];
		};
	};
	const pod = copies('/pods/kube-system/', 'kube-apiserver-cp1');
	const scheduled = copies('/events/kube-system/', eventfulPod);
	const configMap = copies('/configmaps/kube-system/', 'kubeadm-config');
	const writer = new Writer(url);
	for (const key of history.names) {
		const value = valueOf(key);
		if (value.length > 0) await writer.put(key, value);
	}
	let next = 0;
	const work = async () => {
		while (next < pods) {
			const index = next++;
			await writer.put(...pod(index), 60_000);
			const [key, event] = scheduled(index);
			await writer.put(key, event, 60_000);
			await writer.put(`${key}0`, event, 60_000);
			if (index % 3 === 0) await writer.put(...configMap(index), 60_000);
		}
	};
	await Promise.all(Array.from({ length: 32 }, work));
	writer.close();
}

function numbered(name: string, index: number): string {
	const digits = String(index).padStart(6, '0');
	return name.slice(0, -digits.length) + digits;
}

async function measure(database: string): Promise<void> {
	const folder = makeTempDir('bench');
	const kubeconfig = join(folder, 'config');
	const since = performance.now();
	const server = spawn(process.execPath, [join('dist', 'cli.js'), 'serve', database, '--output', kubeconfig], {
		stdio: 'inherit',
	});
	try {
		while (!existsSync(kubeconfig)) {
			if (server.exitCode !== null) throw new Error('quorum serve ended.');
			await new Promise(resolve => setTimeout(resolve, 20));
		}
		const size = (statSync(database).size / 1024 ** 2).toFixed(0);
		console.log(`open ${size} MiB: ${seconds(performance.now() - since)}, ${memoryOf(server)}`);
		const url = serverOf(kubeconfig);
		const eventsOf = (index: number) =>
			`${url}/api/v1/events?limit=500&fieldSelector=involvedObject.name%3D${numbered(eventfulPod, index)}`;
		const onePod = `${url}/api/v1/namespaces/kube-system/pods/${numbered('kube-apiserver-cp1', 7)}`;
		await timed(server, 'one object', () => read(onePod));
		await timed(server, 'get pods -A', () => allPages(`${url}/api/v1/pods?limit=500`));
		await timed(server, 'one object again', () => read(onePod));
		await timed(server, 'events of one object', () => read(eventsOf(7)));
		await timed(server, 'events of another object', () => read(eventsOf(8)));
		console.log(`at the end: ${memoryOf(server)}`);
	} finally {
		server.kill();
		await once(server, 'exit');
		removeTempDir(folder);
	}
}

function serverOf(kubeconfig: string): string {
	return /"server": "([^"]+)"/.exec(readFileSync(kubeconfig, 'utf8'))?.[1] ?? '';
}

async function timed(server: ChildProcess, what: string, work: () => Promise<unknown>): Promise<void> {
	const [since, before] = [performance.now(), processorMs(server)];
	await work();
	const processor = seconds(processorMs(server) - before);
	console.log(`${what}: ${seconds(performance.now() - since)}, processor time ${processor}`);
}

/** Like kubectl: tables, 500 rows at a time. */
async function allPages(url: string): Promise<void> {
	let rows = 0;
	for (let next = ''; ;) {
		const table = await read(url + next);
		rows += table.rows?.length ?? 0;
		if (!table.metadata.continue) break;
		next = `&continue=${encodeURIComponent(table.metadata.continue)}`;
	}
	if (rows < pods) throw new Error(`Only ${rows} pods.`);
}

interface Table {
	readonly metadata: { readonly continue?: string };
	readonly rows?: readonly unknown[];
}

function read(url: string): Promise<Table> {
	return new Promise((resolve, reject) => {
		const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
		const sent = request(url, { headers }, response => {
			const chunks: Buffer[] = [];
			response.on('data', (chunk: Buffer) => chunks.push(chunk));
			response.on('end', () => {
				const text = Buffer.concat(chunks).toString();
				if (response.statusCode === 200) {
					resolve(JSON.parse(text) as Table);
				} else {
					reject(new Error(`${url}: ${text}`));
				}
			});
		});
		sent.on('error', reject);
		sent.end();
	});
}

function processorMs({ pid }: ChildProcess): number {
	const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
	return ((Number(fields[11]) + Number(fields[12])) * 1000) / ticksPerSecond;
}

function memoryOf({ pid }: ChildProcess): string {
	const [, kilobytes] = /VmHWM:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
	return `${(Number(kilobytes) / 1024).toFixed(0)} MiB resident`;
}

function seconds(ms: number): string {
	return `${(ms / 1000).toFixed(2)} s`;
}
