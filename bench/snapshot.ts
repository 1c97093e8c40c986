import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { spawn } from 'node:child_process';
import { join, resolve } from 'node:path';
import { parseJournal } from '../src/operations/journal.ts';
import { startCluster } from '../test/support/etcd-cluster.ts';
import { sized } from './size.ts';

/**
 * Compares `quorum snapshot` with `etcdctl snapshot save` on a member of 1 GiB, alternating. The journal contains the time
 * until the file is saved, without its verification. Also measures the processor time of saving, which does not depend on
 * other load. The argument is the target folder, because the default for temporary files may be in memory.
 */
const bytes = sized(1024, 8) * 1024 ** 2;
const rounds = sized(5, 1);
const median = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? 0;

/** Processor time of all completed child processes in ms; Linux counts in ticks of 10 ms. */
const childrenMs = () => {
	const fields = readFileSync('/proc/self/stat', 'utf8').replace(/^.*\)/, '').trim().split(' ');
	return (Number(fields[13]) + Number(fields[14])) * 10;
};

const folder = mkdtempSync(resolve(process.argv[2] ?? '.', 'bench-snapshot-'));
const cluster = await startCluster({ size: 1, quotaBytes: 8 * 1024 ** 3 });

function run(command: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
	return new Promise((done, reject) => {
		const since = performance.now();
		const child = spawn(command, args, { stdio: ['ignore', 'ignore', 'inherit'], env });
		child.on('error', reject);
		child.on('close', code =>
			code === 0 ? done(performance.now() - since) : reject(new Error(`${command} ended with ${code}`)),
		);
	});
}

/** Time between the journal lines before and after the step, both of which are synced to disk. */
function savingMs(state: string): number {
	const plans = join(state, 'quorum', 'plans');
	const [name = ''] = readdirSync(plans);
	const entries = parseJournal(readFileSync(join(plans, name), 'utf8'))?.entries ?? [];
	const at = (kind: 'before' | 'after') =>
		entries.find(entry => entry.kind === kind && entry.step === 'snapshot')?.at ?? NaN;
	return at('after') - at('before');
}

try {
	await cluster.fill({ bytes, valueBytes: 16 * 1024 });
	const list = await cluster.etcdctl(['member', 'list'], { json: true });
	const id = BigInt(/"cluster_id":(\d+)/.exec(list)?.[1] ?? 0).toString(16);
	const endpoint = `--endpoints=${cluster.endpoints.join()}`;
	const costs = { etcdctl: [] as number[], saving: [] as number[], quorum: [] as number[] };
	const processor = { etcdctl: [] as number[], saving: [] as number[] };
	for (let round = 0; round < rounds; round++) {
		const path = join(folder, `${round}.db`);
		const { etcdctl } = cluster.member(0).binaries;
		const before = childrenMs();
		costs.etcdctl.push(await run(etcdctl, [endpoint, 'snapshot', 'save', path], process.env));
		processor.etcdctl.push(childrenMs() - before);
		rmSync(path);
		const state = join(folder, `state-${round}`);
		const args = ['dist/cli.js', 'snapshot', 'save', path, endpoint, '--yes', '--cluster', id, '--unlock'];
		costs.quorum.push(await run(process.execPath, args, { ...process.env, XDG_STATE_HOME: state }));
		costs.saving.push(savingMs(state));
		rmSync(path);
		const since = childrenMs();
		const own = [join(import.meta.dirname, 'save-only.ts'), cluster.endpoints.join(), id, path];
		await run(process.execPath, own, process.env);
		processor.saving.push(childrenMs() - since);
		rmSync(path);
	}
	const print = (what: string, all: Readonly<Record<string, readonly number[]>>) =>
		Object.entries(all).forEach(([name, ms]) =>
			console.log(`${what} ${name} ${Math.round(median(ms))} ms (${ms.map(Math.round).join(', ')})`),
		);
	print('wall', costs);
	print('processor', processor);
	const ratio = ({ saving, etcdctl }: typeof processor) => (median(saving) / median(etcdctl)).toFixed(2);
	console.log(`saving / etcdctl: wall ${ratio(costs)}, processor ${ratio(processor)}`);
} finally {
	await cluster.close();
	rmSync(folder, { recursive: true });
}
