import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ensureEtcdDiagnosis } from '../scripts/setup/etcd-diagnosis.mjs';
import { startCluster, type Cluster } from '../test/support/etcd-cluster.ts';

/**
 * Compares `quorum diagnose --window 0` with `etcd-diagnosis`, as alternating processes on the same three members, so that
 * other load affects both equally. Prints medians and their ratio.
 */
const rounds = Number(process.argv[2] ?? 21);
const cli = join(import.meta.dirname, '..', 'dist', 'cli.js');
const folder = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
const report = join(folder, 'report.json');

function timed(command: string, args: readonly string[]): Promise<number> {
	const started = performance.now();
	return new Promise((resolve, reject) => {
		const child = spawn(command, args, { stdio: 'ignore', cwd: folder });
		child.on('error', reject);
		child.on('close', code => {
			const ms = performance.now() - started;
			// For Quorum, 1 means findings. For etcd-diagnosis, it means that it has not run.
			if (code !== 0 && !(code === 1 && args[0] === cli)) {
				reject(new Error(`${command} ended with ${code}`));
			}
			resolve(ms);
		});
	});
}

/** Time until a terminal shows the state in the progress line. `script` of util-linux provides the terminal. */
function untilState(command: string): Promise<number> {
	return new Promise((resolve, reject) => {
		const child = spawn('script', ['-qfc', `echo; exec ${command}`, '/dev/null'], {
			stdio: ['ignore', 'pipe', 'ignore'],
		});
		let started: number | undefined;
		let ms: number | undefined;
		child.stdout.on('data', (text: Buffer) => {
			started ??= performance.now();
			ms ??= text.includes('The cluster is up') ? performance.now() - started : undefined;
		});
		child.on('error', reject);
		child.on('close', () => (ms === undefined ? reject(new Error('The state was not shown.')) : resolve(ms)));
	});
}

function median(values: readonly number[]): number {
	const sorted = [...values].sort((a, b) => a - b);
	return sorted[Math.floor(sorted.length / 2)] ?? NaN;
}

async function compare(name: string, theirs: () => Promise<number>, ours: () => Promise<number>): Promise<void> {
	await theirs();
	await ours();
	const times = { theirs: [] as number[], ours: [] as number[] };
	for (let round = 0; round < rounds; round++) {
		times.theirs.push(await theirs());
		times.ours.push(await ours());
	}
	const [a, b] = [median(times.theirs), median(times.ours)];
	console.log(`${name}: etcd-diagnosis ${a.toFixed(0)} ms, quorum ${b.toFixed(0)} ms, ratio ${(b / a).toFixed(2)}`);
}

async function faulty(name: string, cluster: Cluster): Promise<void> {
	const ms = await timed(process.execPath, [cli, 'diagnose', '--endpoints', cluster.endpoints.join(), '--window', '0']);
	console.log(`${name}: quorum ${(ms / 1000).toFixed(2)} s, with a budget of 5 s a member`);
}

const reference = ensureEtcdDiagnosis();
const cluster = await startCluster({ version: '3.6' });
try {
	const endpoints = cluster.endpoints.join();
	await compare(
		'three healthy members',
		() => timed(reference, [...referenceArgs(), '--endpoints', endpoints]),
		() => timed(process.execPath, [cli, 'diagnose', '--endpoints', endpoints, '--window', '0']),
	);
	await compare(
		'the first line with the state',
		() => timed(reference, [...referenceArgs(), '--endpoints', endpoints]),
		() => untilState(`'${process.execPath}' '${cli}' diagnose --endpoints ${endpoints} --window 0`),
	);
	await compare(
		'only the requests, in place of quorum',
		() => timed(reference, [...referenceArgs(), '--endpoints', endpoints]),
		() => timed(process.execPath, [join(import.meta.dirname, 'bare-requests.mjs'), endpoints]),
	);
	cluster.member(1).pause();
	await faulty('one of three hung', cluster);
	cluster.member(1).resume();
	await cluster.member(1).kill();
	await faulty('one of three dead', cluster);
} finally {
	await cluster.close();
	rmSync(folder, { recursive: true, force: true });
}

/** VMware's tool has a subcommand and `--output`; its predecessor has neither, and writes to the working directory. */
function referenceArgs(): string[] {
	return process.env['QUORUM_ETCD_DIAGNOSIS_OLD'] ? [] : ['report', '--output', report];
}
