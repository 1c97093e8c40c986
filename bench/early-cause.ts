import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster, type Cluster } from '../test/support/etcd-cluster.ts';
import { makeTempDir } from '../test/support/temp-dir.ts';

/** Measures when `quorum diagnose` shows a proved cause, or the preliminary report of a healthy etcd: `node bench/early-cause.ts`. Build first. */
const cli = join(import.meta.dirname, '..', 'dist', 'cli.js');

const faults: Readonly<Record<string, (cluster: Cluster) => unknown>> = {
	'all members are healthy': () => undefined,
	'one member is stopped': cluster => cluster.member(2).stop(),
	'two members are stopped': cluster => Promise.all([cluster.member(1).stop(), cluster.member(2).stop()]),
	'one member hangs': cluster => cluster.member(2).pause(),
};

for (const [name, make] of Object.entries(faults)) {
	const cluster = await startCluster({ size: 3 });
	try {
		await make(cluster);
		// An election in progress is no proof.
		await sleep(4000);
		const [causeMs, endMs] = await timesOf(cluster.endpoints);
		const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
		console.log(`${name}: ${seconds(causeMs)}; all: ${seconds(endMs)}`);
	} finally {
		await cluster.close();
	}
}

async function timesOf(endpoints: readonly string[]): Promise<[causeMs: number, endMs: number]> {
	const since = performance.now();
	const env = { PATH: process.env['PATH'], XDG_STATE_HOME: makeTempDir('bench') };
	// `script` of util-linux provides a terminal.
	const command = `'${process.execPath}' '${cli}' diagnose --endpoints ${endpoints.join(',')}`;
	const child = spawn('script', ['-qfc', command, '/dev/null'], { env, stdio: ['ignore', 'pipe', 'pipe'] });
	let causeMs = Infinity;
	for (const stream of [child.stdout, child.stderr]) {
		stream.on('data', (chunk: Buffer) => {
			if (/act now|Preliminary/.test(String(chunk))) causeMs = Math.min(causeMs, performance.now() - since);
		});
	}
	await once(child, 'close');
	if (causeMs === Infinity) throw new Error('No early report was shown.');
	return [causeMs, performance.now() - since];
}
