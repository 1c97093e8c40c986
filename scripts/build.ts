import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { build, transform, type Metafile } from 'esbuild';
import { bundleOptions, entries, isChunkedScript } from './bundles.ts';
import { noticeOf } from './notice.ts';

/** Builds all bundles into `dist`; the metafiles list their content. */
const isProduction = process.argv.includes('--production');
const sourcemap = isProduction ? false : 'linked';
const metafiles: Metafile[] = [];

await rm('dist', { recursive: true, force: true });
await mkdir('dist/meta', { recursive: true });
// The keys of the object literal match its type.
for (const name of Object.keys(entries) as (keyof typeof entries)[]) {
	const { metafile } = await build({ ...bundleOptions(name), sourcemap: !isChunkedScript(name) && sourcemap });
	for (const path of Object.keys(metafile.outputs).filter(each => /\/cli-.*\.cjs$/.test(each))) {
		// esbuild does not escape characters in regular expressions. One of them doubles the size of the source in memory.
		const escape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
		const text = await readFile(path, 'utf8');
		const script = isChunkedScript(name) ? await toScript(text) : text;
		await writeFile(path, script.replace(/[\u0080-\uffff]/g, escape));
	}
	await writeFile(`dist/meta/${name}.json`, JSON.stringify(metafile));
	metafiles.push(metafile);
}
if (isProduction) {
	await writeFile('dist/THIRD_PARTY_NOTICES.txt', await noticeOf(metafiles));
}

/** The chunks require each other. */
async function toScript(module: string): Promise<string> {
	const supported = { 'dynamic-import': false };
	return (await transform(module, { format: 'cjs', minify: true, supported })).code;
}
