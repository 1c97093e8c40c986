import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import type { BuildOptions, Plugin } from 'esbuild';
import protobuf from 'protobufjs';
import { nodeBuiltins } from './node-builtins.ts';
import { oldestEditorNode } from './setup/node-versions.mjs';

/**
 * The bundles. The extension has lazy chunks for a fast start. The command line is started by a small script that uses
 * cached compiled code. Its first chunk has all that `diagnose` needs for endpoints, and it loads others on demand.
 * `lint` has a bundle of its own. Large libraries have files of their own, which both load on first use.
 */
export const entries = {
	cli: 'src/cli.ts',
	'cli-start': 'src/cli/start.ts',
	'cli-lint': 'src/cli/start-lint.ts',
	'cli-mcp': 'src/mcp/server.ts',
	'library-client-node': 'src/operations/run/kubernetes/client-node.ts',
	'library-etcd3': 'src/etcd/client/etcd3.ts',
	'library-ws': 'src/kubernetes/client/ws.ts',
	'library-x509': 'src/net/x509.ts',
	extension: 'src/extension.ts',
	webview: 'src/webview/main.ts',
	'webview-cluster': 'src/webview/cluster-screen.ts',
	web: 'src/web.ts',
} as const;

/** The bundles that `cli` starts. */
export function isChunkedScript(name: string): boolean {
	return name === 'cli-start' || name === 'cli-lint';
}

/** The files that are loaded by a dynamic import, with their exports. */
const apartFiles = [
	{ source: /\/cli\/start\.ts$/, file: 'cli-start', exports: 'run' },
	{ source: /\/cli\/start-lint\.ts$/, file: 'cli-lint', exports: 'run' },
	{ source: /\/mcp\/server\.ts$/, file: 'cli-mcp', exports: 'serve' },
	{ source: /\/client-node\.ts$/, file: 'library-client-node', exports: 'applyObject, changeObject' },
	{ source: /\/etcd3\.ts$/, file: 'library-etcd3', exports: 'openEtcd3' },
	{ source: /\/ws\.ts$/, file: 'library-ws', exports: 'Receiver, Sender' },
	{ source: /\/x509\.ts$/, file: 'library-x509', exports: 'x509' },
];

/** Keeps these files and the translations out of the other bundles. */
const apart: Plugin = {
	name: 'apart',
	setup(build) {
		const isExtension = Object.hasOwn(Object(build.initialOptions.entryPoints), 'extension');
		build.onResolve({ filter: /\.ts$/, namespace: 'file' }, ({ path, kind }) => {
			const found = kind === 'dynamic-import' && apartFiles.find(({ source }) => source.test(path));
			return found ? { path: found.file, namespace: 'kept' } : undefined;
		});
		build.onLoad({ filter: /.*/, namespace: 'kept' }, ({ path }) => {
			const names = apartFiles.find(({ file }) => file === path)?.exports ?? '';
			// In the extension, every dynamic import is a chunk in a folder of its own.
			const [from, folder] = isExtension ? ['import.meta.url', '..'] : ['import.meta.filename', '.'];
			const load = `createRequire(${from})('${folder}/${path}.cjs')`;
			const contents = `
				${isChunkedScript(path) ? "import { loadWithCompileCache } from './compile-cache.ts';" : ''}
				const { createRequire } = process.getBuiltinModule('node:module');
				export const { ${names} } = ${isChunkedScript(path) ? `loadWithCompileCache(() => ${load})` : load};`;
			return { contents, resolveDir: resolve('src/cli') };
		});
		build.onResolve({ filter: /\/l10n\/bundle\.l10n\.[a-z-]+\.json$/ }, ({ path }) => ({
			path: path.split('/').at(-1) ?? '',
			namespace: 'words',
		}));
		build.onLoad({ filter: /.*/, namespace: 'words' }, ({ path }) => ({
			contents: `
				const { readFileSync } = process.getBuiltinModule('node:fs');
				module.exports = JSON.parse(readFileSync(__dirname + ${JSON.stringify(`/../l10n/${path}`)}, 'utf8'));`,
		}));
	},
};

/**
 * Puts all code that the start needs into one chunk instead of about fifty, each of which costs a round trip to the module
 * loader. esbuild groups modules by the entry points that reach them, so each dynamic import also imports the entry.
 */
const oneStartupChunk = (entry: string): Plugin => ({
	name: 'one-startup-chunk',
	setup(build) {
		build.onResolve({ filter: /^lazy:/ }, ({ path }) => ({ path: path.slice('lazy:'.length), namespace: 'lazy' }));
		build.onResolve({ filter: /^\..*\.ts$/, namespace: 'file' }, ({ path, kind, resolveDir }) =>
			kind === 'dynamic-import' ? { path: relative('.', resolve(resolveDir, path)), namespace: 'lazy' } : undefined,
		);
		build.onLoad({ filter: /.*/, namespace: 'lazy' }, async ({ path }) => {
			const names = /^export default |\bdefault }/m.test(await readFile(path, 'utf8')) ? ['*', '{ default }'] : ['*'];
			const exports = names.map(each => `export ${each} from ${JSON.stringify(`./${path}`)};`);
			return { contents: [`import './${entry}';`, ...exports].join('\n'), resolveDir: resolve('.') };
		});
	},
});

/** Chooses among the files that libraries publish. Their code is bundled as it is. */
export const libraries: Plugin = {
	name: 'libraries',
	setup(build) {
		// For each token, yaml's build for Node.js reads a variable that makes it print the file, which can be a kubeconfig.
		// Its default build reads none.
		build.onResolve({ filter: /^yaml(\/|$)/ }, ({ path }) => {
			const { exports } = JSON.parse(readFileSync('node_modules/yaml/package.json', 'utf8'));
			return { path: resolve('node_modules/yaml', exports[path.replace('yaml', '.')].default) };
		});
		// Lets esbuild omit the modules of client-node of which nothing is used, as "sideEffects" in its package.json would.
		// Among them is its own transport with undici, which Quorum does not use.
		build.onResolve({ filter: /^\..*\.js$/ }, ({ path, resolveDir }) =>
			/@kubernetes[/\\]client-node[/\\]dist/.test(resolveDir)
				? { path: resolve(resolveDir, path), sideEffects: false }
				: undefined,
		);
	},
};

const etcdProtocol = new protobuf.Root().loadSync('node_modules/etcd3/proto/rpc.proto', { keepCase: true });
const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
const constants = {
	QUORUM_VERSION: JSON.stringify(version),
	QUORUM_ETCD_PROTOCOL: JSON.stringify(JSON.stringify(etcdProtocol)),
};

export function bundleOptions(name: keyof typeof entries): BuildOptions & { metafile: true } {
	return {
		...common(name),
		...(name === 'web' && forBrowser),
		...(/^(cli|library)-/.test(name) && forScripts),
		// esbuild splits only ES modules. The build converts each chunk to a script.
		...(isChunkedScript(name) && { format: 'esm', chunkNames: `${name}-[hash]` }),
		...(name === 'cli-start' && withMainChunk),
	};
}

/** CommonJS, which loads without the round trips of the loader of ES modules. */
const forScripts: Omit<BuildOptions, 'metafile'> = {
	format: 'cjs',
	outExtension: { '.js': '.cjs' },
	define: { ...constants, 'import.meta.dirname': '__dirname', 'import.meta.filename': '__filename' },
};

/** The chunk with the list of all commands has a fixed name, so that tools can compare releases. */
const withMainChunk: Omit<BuildOptions, 'metafile'> = {
	entryPoints: { 'cli-start': entries['cli-start'], 'cli-main': `lazy:${join('src', 'cli', 'main.ts')}` },
};

/** The web extension host needs a single CommonJS file without Node.js modules. */
const forBrowser: Omit<BuildOptions, 'metafile'> = {
	platform: 'browser',
	format: 'cjs',
	target: 'es2024',
	outExtension: { '.js': '.cjs' },
	plugins: [],
};

function common(name: keyof typeof entries): BuildOptions & { metafile: true } {
	const isSplit = name === 'extension' || isChunkedScript(name);
	const isWebview = name.startsWith('webview');
	return {
		entryPoints: { [name]: entries[name] },
		chunkNames: `chunks/${name}-[hash]`,
		outdir: 'dist',
		bundle: true,
		// Runs in a webview without Node.js modules.
		...(isWebview
			? { platform: 'browser', format: 'iife', target: 'es2024' }
			: { platform: 'node', format: 'esm', target: `node${oldestEditorNode}` }),
		splitting: isSplit,
		minify: true,
		legalComments: 'none',
		metafile: true,
		// The CommonJS build of jsonc-parser cannot be bundled.
		mainFields: ['module', 'main'],
		logLevel: 'warning',
		define: constants,
		plugins: isWebview ? [] : [nodeBuiltins, libraries, apart, ...(isSplit ? [oneStartupChunk(entries[name])] : [])],
		// Provided by VS Code.
		external: ['vscode'],
	};
}
