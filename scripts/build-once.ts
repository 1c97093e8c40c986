import { createHash } from 'node:crypto';
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';

/** Builds for the tests, unless `dist` was built from the same files. Any other build removes the stamp. */
const stamp = 'dist/meta/sources.sha256';
const sources = globSync(['src/**/*.*', 'scripts/*.ts', 'package*.json', 'tsconfig.json']).sort();
const hash = createHash('sha256');
for (const file of sources) {
	hash.update(`${file}\0`).update(readFileSync(file));
}
const digest = hash.digest('hex');

if (existsSync(stamp) && readFileSync(stamp, 'utf8') === digest) {
	console.log('dist is up to date.');
} else {
	await import('./build.ts');
	writeFileSync(stamp, digest);
}
