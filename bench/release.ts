import { execFile } from 'node:child_process';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { startCluster } from '../test/support/etcd-cluster.ts';
import { makeTempDir } from '../test/support/temp-dir.ts';

/** Compares `quorum diagnose --window 0` with that of another built checkout, as alternating processes on three members. */
const [, , other] = process.argv;
if (other === undefined) {
	throw new Error('Usage: node bench/release.ts BUILT_CHECKOUT');
}
const rounds = 61;
const builds = [resolve(other), join(import.meta.dirname, '..')].map(root => ({
	cli: join(root, 'dist', 'cli.js'),
	env: { HOME: makeTempDir('home') },
	times: [] as number[],
}));

const cluster = await startCluster({ version: '3.6' });
try {
	const args = ['diagnose', '--endpoints', cluster.endpoints.join(), '--window', '0', '--fail-on', 'never'];
	for (let round = 0; round < rounds; round++) {
		for (const { cli, env, times } of builds) {
			const started = performance.now();
			await promisify(execFile)(process.execPath, [cli, ...args], { env, timeout: 30_000 });
			times.push(performance.now() - started);
		}
	}
} finally {
	await cluster.close();
}
const [theirs = NaN, ours = NaN] = builds.map(({ times }) => times.sort((a, b) => a - b)[Math.floor(rounds / 2)]);
console.log(
	`other build ${theirs.toFixed(0)} ms, this build ${ours.toFixed(0)} ms, ratio ${(ours / theirs).toFixed(2)}`,
);
