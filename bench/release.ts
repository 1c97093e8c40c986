import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { startCluster } from '../test/support/etcd-cluster.ts';
import { makeTempDir } from '../test/support/temp-dir.ts';
import { correctKubeadmFileOf } from './lint-corpus.ts';
import { sized } from './size.ts';

/** Compares short commands with those of another built checkout, as alternating processes. */
const [, , other, ...recordings] = process.argv;
if (other === undefined) {
	throw new Error('Usage: node bench/release.ts BUILT_CHECKOUT [RECORDING…]');
}
const roots = [resolve(other), join(import.meta.dirname, '..')];
const rounds = sized(21, 1);

function compare(name: string, args: readonly string[]): void {
	const builds = roots.map(root => ({ root, env: { HOME: makeTempDir('home') }, times: [] as number[] }));
	for (let round = 0; round < rounds; round++) {
		for (const { root, env, times } of builds) {
			const started = performance.now();
			const words = [join(root, 'dist', 'cli.js'), ...args, '--fail-on', 'never'];
			const { status, stderr } = spawnSync(process.execPath, words, { env, timeout: 30_000 });
			if (status !== 0) throw new Error(`${words.join(' ')} ended with ${status}: ${stderr}`);
			times.push(performance.now() - started);
		}
	}
	const [theirs = NaN, ours = NaN] = builds.map(({ times }) => times.sort((a, b) => a - b)[Math.floor(rounds / 2)]);
	console.log(
		`${name}: other build ${theirs.toFixed(0)} ms, this build ${ours.toFixed(0)} ms, ratio ${(ours / theirs).toFixed(2)}`,
	);
}

const file = join(makeTempDir('bench'), 'kubeadm.yaml');
writeFileSync(file, correctKubeadmFileOf(30));
compare('lint of a small file', ['lint', file]);
for (const recording of recordings) {
	compare(recording, ['diagnose', '--replay', recording]);
}
const cluster = await startCluster({ version: '3.6' });
try {
	compare('three members', ['diagnose', '--endpoints', cluster.endpoints.join(), '--window', '0']);
} finally {
	await cluster.close();
}
