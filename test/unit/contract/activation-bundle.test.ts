import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { build, type Metafile } from 'esbuild';
import { satisfies } from 'semver';
import { bundleOptions, entries } from '../../../scripts/bundles.ts';
import { bundledPackages } from '../../../scripts/notice.ts';
import { oldestEditorNode } from '../../../scripts/setup/node-versions.mjs';
import { commands as table } from '../../../src/vscode/commands.ts';

describe('The activation bundle @ci', () => {
	let metafile: Metafile;

	before(async function () {
		this.timeout(30_000);
		({ metafile } = await build({ ...bundleOptions('extension'), write: false }));
	});

	it('has at most 100 kB', () => {
		const bytes = startup(metafile).reduce((sum, path) => sum + (metafile.outputs[path]?.bytes ?? 0), 0);
		assert.ok(bytes > 10_000, `${bytes} bytes: the entry was not found`);
		assert.ok(bytes <= 100_000, `${bytes} bytes`);
	});

	it('has at most three files', () => {
		assert.ok(startup(metafile).length <= 3, startup(metafile).join(' '));
	});

	it('loads each command from a chunk that exports it', () => {
		const commands = Object.entries(table).map(([name, load]) => [name, /import\('\.(.+)'\)/.exec(String(load))?.[1]]);
		const chunks = Object.values(metafile.outputs);
		const isExported = ([name, file]: string[]) =>
			chunks.some(({ entryPoint, exports }) => entryPoint?.endsWith(`src/vscode${file}`) && exports.includes(name));
		assert.ok(commands.length > 70);
		assert.deepEqual(
			commands.filter(command => !isExported(command)).map(([name]) => name),
			[],
		);
	});

	it('contains no package, adapter, check, or YAML parser', () => {
		const heavy = startup(metafile)
			.flatMap(path => Object.keys(metafile.outputs[path]?.inputs ?? {}))
			.filter(input => /node_modules|src\/(app|config\/parse|[^/]+\/(checks|client|run|inspect))\//.test(input));
		assert.deepEqual(heavy, []);
	});

	it('imports only VS Code', () => {
		const outside = startup(metafile)
			.flatMap(path => metafile.outputs[path]?.imports ?? [])
			.filter(each => each.external)
			.map(each => each.path);
		assert.deepEqual([...new Set(outside)], ['vscode']);
	});
});

describe('The bundle of diagnose @ci', () => {
	it('starts with the checks of etcd, and without those of other sources or a YAML parser', async () => {
		const { metafile } = await build({ ...bundleOptions('cli-start'), write: false });
		const inputs = startup(metafile, entries['cli-start']).flatMap(path =>
			Object.keys(metafile.outputs[path]?.inputs ?? {}),
		);
		assert.ok(inputs.includes('src/etcd/checks/membership/quorum-lost.ts'));
		assert.deepEqual(
			inputs.filter(input => /node_modules\/yaml|src\/(?!etcd)[^/]+\/(checks|causes|rules|client)\//.test(input)),
			[],
		);
	});
});

/** Each is in one file, which is loaded on first use. */
const libraries = {
	'cli-mcp': 'node_modules/@modelcontextprotocol/server',
	'library-client-node': 'node_modules/@kubernetes/client-node',
	'library-etcd3': 'node_modules/etcd3',
	'library-ws': 'node_modules/ws',
	'library-x509': 'node_modules/@peculiar/x509',
	'webview-cluster': 'node_modules/uplot',
} as const;

describe('A shipped library @ci', () => {
	const metafiles = new Map<string, Metafile>();

	before(async function () {
		this.timeout(120_000);
		// The keys of the object literal match its type.
		for (const name of Object.keys(entries) as (keyof typeof entries)[]) {
			metafiles.set(name, (await build({ ...bundleOptions(name), write: false })).metafile);
		}
	});

	/** What our sources import from packages, as they write it. */
	const imported = (): string[] =>
		[...metafiles.values()]
			.flatMap(({ inputs }) => Object.entries(inputs))
			.flatMap(([file, { imports }]) => (file.startsWith('src/') ? imports : []))
			.filter(({ path }) => path.includes('node_modules/'))
			.map(({ original, path }) => original ?? path);
	const packageOf = (path: string): string => path.split('/', path.startsWith('@') ? 2 : 1).join('/');
	const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));

	it('is in "dependencies", or is needed by one that is', () => {
		const { dependencies } = readJson('package.json');
		assert.ok(imported().includes('etcd3') && imported().includes('@kubernetes/client-node'));
		assert.deepEqual(
			imported().filter(path => !(packageOf(path) in dependencies)),
			[],
		);
		const { packages } = readJson('package-lock.json');
		const bundled = [...metafiles.values()].flatMap(bundledPackages);
		assert.deepEqual(
			bundled.filter(folder => packages[folder].dev),
			[],
		);
	});

	it('is imported only through its public entry points', () => {
		// esbuild enforces "exports".
		const isPublic = (path: string) =>
			path === packageOf(path) || 'exports' in readJson(`node_modules/${packageOf(path)}/package.json`);
		assert.deepEqual(
			imported().filter(path => !isPublic(path)),
			[],
		);
	});

	it('supports the Node.js of the oldest editor', () => {
		const bundled = new Set([...metafiles.values()].flatMap(bundledPackages));
		const supports = (folder: string) =>
			satisfies(oldestEditorNode, readJson(`${folder}/package.json`).engines?.node ?? '*');
		assert.deepEqual(
			[...bundled].filter(folder => !supports(folder)),
			[],
		);
	});

	it('is in one file if it is large, without the libraries of other files', () => {
		const places = new Map<string, string[]>();
		for (const [name, metafile] of metafiles) {
			for (const folder of new Set(bundledPackages(metafile))) {
				places.set(folder, [...(places.get(folder) ?? []), name]);
			}
		}
		for (const [name, library] of Object.entries(libraries)) {
			assert.deepEqual(places.get(library), [name]);
			const packages = [...places].filter(([, names]) => names.includes(name));
			assert.deepEqual(
				packages.filter(([, names]) => names.length > 1),
				[],
			);
		}
	});
});

/** The entry and all chunks that it imports statically. */
function startup({ outputs }: Metafile, entry: string = entries.extension): string[] {
	const seen = new Set<string>(Object.keys(outputs).filter(path => outputs[path]?.entryPoint === entry));
	for (const path of seen) {
		for (const each of outputs[path]?.imports ?? []) {
			if (each.kind === 'import-statement' && !each.external) {
				seen.add(each.path);
			}
		}
	}
	return [...seen];
}
