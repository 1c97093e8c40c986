import { parseAllDocuments } from 'yaml';
import { getLanguageService } from 'yaml-language-server';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { build } from 'esbuild';
import { bundleOptions } from '../scripts/bundles.ts';
import { defaultSettings } from '../src/engine/check.ts';
import { findingsOf } from '../src/engine/diagnose.ts';
import type { ParsedFile } from '../src/config/parse/index.ts';
import { correctKubeadmFileOf, equivalentSchema, kubeadmFileOf, linesOf } from './lint-corpus.ts';
import '../test/support/fail-on-bugs.ts';
import { sized } from './size.ts';

/**
 * Compares the linter with the validation of yaml-language-server, using an equivalent schema, alternating in one process.
 * Prints medians and ratios for a file of 10,000 lines when opened and after an edit, a kubeadm file of 300 lines for each
 * keystroke, and 1,000 files. Counts the findings of both, to show that they did the work.
 */
const rounds = Number(process.argv[2] ?? 31);
const options = { settings: defaultSettings, targets: {}, now: 0 };

// Measures the code as it is shipped.
const { entryPoints: _entries, outdir: _folder, ...bundling } = bundleOptions('cli');
const modules = [
	'lint/lint',
	'lint/preview-errors',
	'parse/index',
	'kubeadm/render',
	'editor/shown-findings',
	'editor/control-plane-starts',
	'editor/preview-text',
];
const contents = modules.map(name => `export * from './${name}.ts';`).join('\n');
await build({ ...bundling, stdin: { contents, resolveDir: 'src/config' }, outfile: 'out/bench/lint.js' });
type Engine = typeof import('../src/config/lint/lint.ts') &
	typeof import('../src/config/lint/preview-errors.ts') &
	typeof import('../src/config/parse/index.ts') &
	typeof import('../src/config/kubeadm/render.ts') &
	typeof import('../src/config/editor/shown-findings.ts') &
	typeof import('../src/config/editor/control-plane-starts.ts') &
	typeof import('../src/config/editor/preview-text.ts');
const engine: Engine = await import(import.meta.resolve('../out/bench/lint.js'));
const { lintParsed, parseFile } = engine;

const service = getLanguageService({
	schemaRequestService: () => Promise.reject(new Error('No schema is fetched.')),
	workspaceContext: { resolveRelativePath: path => path },
});
service.configure({
	validate: true,
	schemas: [{ uri: 'bench://schema', fileMatch: ['*.yaml'], schema: equivalentSchema() }],
});

let version = 0;

async function theirs(text: string): Promise<number> {
	const document = TextDocument.create('file:///bench.yaml', 'yaml', ++version, text);
	return (await service.doValidation(document, false)).length;
}

let before: ParsedFile | undefined;

function ours(text: string, former?: ParsedFile): number {
	before = parseFile({ path: 'file:///bench.yaml', text }, former);
	return findingsOf(lintParsed([before], options).report).length;
}

/** Milliseconds of this thread's processor time, which does not depend on other load. */
async function timed(work: () => unknown): Promise<number> {
	const started = process.threadCpuUsage();
	await work();
	const { user, system } = process.threadCpuUsage(started);
	return (user + system) / 1000;
}

/** Milliseconds that a user waits. Linux counts processor time in steps of up to 4 ms, which is too coarse for one key. */
function elapsed(work: () => unknown): number {
	const started = performance.now();
	work();
	return performance.now() - started;
}

function quantile(values: readonly number[], part: number): number {
	const sorted = [...values].sort((a, b) => a - b);
	return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))] ?? NaN;
}

/** Changes a key in the document in the middle of the text. */
function edited(text: string, round: number): string {
	const at = text.indexOf('clusterName: ', text.length / 2) + 'clusterName: '.length;
	return `${text.slice(0, at)}x${round}${text.slice(at)}`;
}

const big = linesOf(10_000);
console.log(
	`${big.split('\n').length} lines: ${await theirs(big)} findings of yaml-language-server, ${ours(big)} of quorum`,
);
const times = { theirsFirst: [], theirsEdit: [], oursFirst: [], oursEdit: [] } as Record<string, number[]>;
const record = async (name: string, work: () => unknown) => times[name]?.push(await timed(work));
for (let round = 0; round < rounds; round++) {
	const text = `# ${round}\n${big}`;
	await record('theirsFirst', () => theirs(text));
	await record('oursFirst', () => ours(text));
	await record('theirsEdit', () => theirs(edited(text, round)));
	await record('oursEdit', () => ours(edited(text, round), before));
}
const median = (name: string) => quantile(times[name] ?? [], 0.5);
for (const [what, a, b] of [
	['first opened', 'theirsFirst', 'oursFirst'],
	['one key edited', 'theirsEdit', 'oursEdit'],
] as const) {
	const ratio = median(b) / median(a);
	console.log(
		`${what}: yaml-language-server ${median(a).toFixed(1)} ms, quorum ${median(b).toFixed(1)} ms, ${ratio.toFixed(2)}×`,
	);
}

for (const small of [correctKubeadmFileOf(300), kubeadmFileOf(300)]) {
	const smallLines = small.split('\n');
	const keys = { 'a key': [] as number[], 'a key, with the preview,': [] as number[] };
	const shown = new engine.ShownFindings();
	// Types an argument of the API server again and again. Some versions are not valid YAML.
	const at = smallLines.findLastIndex(line => line.endsWith('name: event-ttl'));
	const indent = /^ */.exec(smallLines[at] ?? '')?.[0] ?? '';
	const typed = `${indent}- name: request-timeout\n${indent}  value: "90s"`;
	const markerCount = ours(small);
	shown.next({ path: 'file:///bench.yaml', text: small }, before, { options });
	for (let round = 0; round < sized(300, 5); round++) {
		const part = typed.slice(0, 1 + (round % typed.length));
		const line = at + part.split('\n').length - 1;
		const typing = { first: line, last: line, isNewLine: part.endsWith('\n') };
		const source = { path: 'file:///bench.yaml', text: smallLines.toSpliced(at, 0, part).join('\n') };
		const markers = elapsed(() => {
			before = parseFile(source, before);
			shown.next(source, before, { options, typing });
			engine.findControlPlaneStarts(before);
		});
		const preview = elapsed(() => {
			const error = before && engine.describePreviewErrors([before], options);
			const rendering = before && engine.renderControlPlanes(before, {});
			return (
				rendering &&
				'controlPlanes' in rendering &&
				engine.findLineLinks(engine.formatPreview('', rendering.controlPlanes, [], undefined, error))
			);
		});
		keys['a key'].push(markers);
		keys['a key, with the preview,'].push(markers + preview);
	}
	for (const [what, ms] of Object.entries(keys)) {
		console.log(
			`${what} in ${smallLines.length} lines with ${markerCount} markers: p50 ${quantile(ms, 0.5).toFixed(1)} ms, p95 ${quantile(ms, 0.95).toFixed(1)} ms`,
		);
	}
}

const files = Array.from({ length: sized(1000, 10) }, (_each, index) => ({
	path: `${index}.yaml`,
	text: `# ${index}\n${kubeadmFileOf(86)}`,
}));
const all = await timed(() =>
	lintParsed(
		files.map(file => parseFile(file)),
		options,
	),
);
console.log(`${files.length} files: ${(all / 1000).toFixed(2)} s`);
const alone = await timed(() => files.map(({ text }) => parseAllDocuments(text)));
console.log(`the same, only parsed by the YAML library: ${(alone / 1000).toFixed(2)} s`);
