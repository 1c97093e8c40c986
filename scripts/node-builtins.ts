import { builtinModules, createRequire } from 'node:module';
import type { Plugin } from 'esbuild';

/**
 * Loads Node.js modules with `process.getBuiltinModule` on first use instead of `import`. An import evaluates all exports of
 * a module, including lazy ones: `import 'node:http'` loads undici, which takes about 25 ms.
 */
export const nodeBuiltins: Plugin = {
	name: 'node-builtins',
	setup(build) {
		const names = new Set(builtinModules.map(name => name.replace(/^node:/, '')));
		build.onResolve({ filter: /^(node:)?[a-z0-9_]+(\/[a-z0-9_]+)?$/ }, ({ path }) => {
			const name = path.replace(/^node:/, '');
			return names.has(name) ? { path: name, namespace: 'node-builtin', sideEffects: false } : undefined;
		});
		build.onLoad({ filter: /.*/, namespace: 'node-builtin' }, ({ path }) => ({ contents: contentsFor(path) }));
	},
};

function contentsFor(name: string): string {
	const taken = `process.getBuiltinModule(${JSON.stringify(`node:${name}`)})`;
	const known: unknown = createRequire(import.meta.url)(`node:${name}`);
	if (typeof known === 'function') {
		return `module.exports = ${taken};`;
	}
	const keys = JSON.stringify(Object.keys(Object(known)));
	return `let loaded; for (const key of ${keys}) Object.defineProperty(exports, key, { enumerable: true, get: () => (loaded ??= ${taken})[key] });`;
}
