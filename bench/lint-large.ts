import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readUsage, reportUsage } from './command-cost.ts';
import { manifestShapes } from './rendered-manifests.ts';
import { sized } from './size.ts';

/**
 * `npm run build && node bench/lint-large.ts [SHAPE…]` compares `quorum lint` on 1 MB and 10 MB of manifests with the YAML
 * library on the same 10 MB, each as a process. Every input ends with one faulty pod, which lint must report.
 */
const library = `for (const path of process.argv.slice(1)) require('yaml').parseAllDocuments(fs.readFileSync(path, 'utf8'));`;

interface Measured {
	readonly seconds: number;
	readonly peakMiB: number;
	readonly output: string;
}

function measure(...args: readonly string[]): Measured {
	const { stdout, stderr } = spawnSync(process.execPath, [reportUsage, ...args], {
		encoding: 'utf8',
		maxBuffer: 2 ** 30,
		timeout: 600_000,
	});
	const { cpuSeconds, peakMiB } = readUsage(stderr);
	return { seconds: cpuSeconds, peakMiB, output: stdout };
}

function lint(folder: string): Measured {
	const measured = measure('dist/cli.js', 'lint', folder);
	if (!measured.output.includes('"8GB" is not an integer')) {
		throw new Error(`The faulty pod was not reported:\n${measured.output.slice(0, 1000)}`);
	}
	return measured;
}

function writeTexts(folder: string, texts: readonly string[]): string[] {
	mkdirSync(folder);
	return texts.map((text, index) => {
		const path = join(folder, `${index}.yaml`);
		writeFileSync(path, text);
		return path;
	});
}

const wanted = process.argv.slice(2);
for (const [name, textsOf] of Object.entries(manifestShapes)) {
	if (wanted.length > 0 && !wanted.includes(name)) {
		continue;
	}
	const root = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
	try {
		writeTexts(join(root, 'small'), textsOf(sized(1_000_000, 100_000)));
		const paths = writeTexts(join(root, 'large'), textsOf(sized(10_000_000, 200_000)));
		const [small, large] = [lint(join(root, 'small')), lint(join(root, 'large'))];
		const alone = measure('-e', library, ...paths);
		console.log(
			`${name}: ${large.seconds.toFixed(1)} s, ${(large.seconds / alone.seconds).toFixed(2)}× the library (goal 1.5×), ` +
				`${(large.seconds / small.seconds).toFixed(1)}× a tenth (goal 12×), ${large.peakMiB.toFixed(0)} MiB (goal 500)`,
		);
	} finally {
		rmSync(root, { recursive: true });
	}
}
