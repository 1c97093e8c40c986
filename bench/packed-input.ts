import { execFileSync, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync, copyFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { backupBytes } from '../test/support/kubernetes-backup.ts';
import { makeTempDir } from '../test/support/temp-dir.ts';
import { readUsage, reportUsage } from './command-cost.ts';

/** Compares time and memory for a packed input and for one of ten times its size. Needs gzip, zstd, zip and tar. */
const smallMiB = Number(process.argv[2] ?? 50);
const dir = makeTempDir('packed');
const root = join(import.meta.dirname, '..');

interface Cost {
	readonly wallMs: number;
	readonly residentMiB: number;
}

const cases: readonly { readonly name: string; readonly pack: string; readonly args: readonly string[] }[] = [
	{ name: 'snapshot, gzip', pack: 'gzip -1 <snapshot.db >packed', args: ['inspect', 'packed', 'buckets'] },
	{ name: 'snapshot, zstd', pack: 'zstd -q1 <snapshot.db >packed', args: ['inspect', 'packed', 'buckets'] },
	{ name: 'snapshot, zip', pack: 'zip -q1 - snapshot.db >packed', args: ['inspect', 'packed', 'buckets'] },
	{ name: 'snapshot, tar.gz', pack: 'tar -c snapshot.db | gzip -1 >packed', args: ['inspect', 'packed', 'buckets'] },
	{
		name: 'bundle, tar.gz',
		pack: 'tar -c snapshot.db status.json | gzip -1 >packed',
		args: ['diagnose', '--import', 'packed'],
	},
];

/** A real database, followed by unused pages of which a quarter cannot be compressed. */
function writeSnapshot(mebibytes: number): void {
	const path = join(dir, 'snapshot.db');
	writeFileSync(path, backupBytes);
	for (let written = 0; written < mebibytes; written++) {
		appendFileSync(path, Buffer.concat([randomBytes(2 ** 18)], 2 ** 20));
	}
}

function run(args: readonly string[], expected: number): Cost {
	const started = performance.now();
	const words = [reportUsage, join(root, 'dist', 'cli.js'), ...args];
	const { status, stderr } = spawnSync(process.execPath, words, { cwd: dir, encoding: 'utf8', timeout: 600_000 });
	if (status !== expected) {
		throw new Error(`${args.join(' ')} ended with ${status}: ${stderr}`);
	}
	return { wallMs: performance.now() - started, residentMiB: readUsage(stderr).peakMiB };
}

copyFileSync(join(root, 'test/cases/endpoint-status-with-nospace/input/status.json'), join(dir, 'status.json'));
const [small = [], large = []] = [smallMiB, 10 * smallMiB].map(mebibytes => {
	writeSnapshot(mebibytes);
	return cases.map(({ pack, args }) => {
		execFileSync('sh', ['-c', pack], { cwd: dir });
		return run(args, args[0] === 'diagnose' ? 1 : 0);
	});
});
for (const [index, { name }] of cases.entries()) {
	const figures = (['wallMs', 'residentMiB'] as const).map(unit => {
		const [a = NaN, b = NaN] = [small[index]?.[unit], large[index]?.[unit]];
		return `${unit} ${a.toFixed(0)} and ${b.toFixed(0)}, ratio ${(b / a).toFixed(1)}`;
	});
	console.log(`${name}: ${figures.join('; ')}`);
}
rmSync(join(dir, 'snapshot.db'));
// The header of a zstd frame that declares 128 GiB.
writeFileSync(join(dir, 'packed'), Buffer.from('28b52ffdc0580000000020000000', 'hex'));
console.log(`refusal by declared size: wallMs ${run(['inspect', 'packed'], 2).wallMs.toFixed(0)}`);
