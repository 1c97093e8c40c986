import { spawn } from 'node:child_process';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { writeVsix } from './vsix.ts';
import { problemsOfTranslation } from './words.ts';

/** `npm run package`: creates a VSIX from production bundles, and on Linux the executables. `-- vsix` skips them. */
const untranslated = problemsOfTranslation();
if (untranslated.length > 0) {
	throw new Error(`Sentences without a Chinese translation:\n${untranslated.join('\n')}`);
}

const maxBytes = 8_000_000;
const { name, version } = JSON.parse(await readFile('package.json', 'utf8')) as { name: string; version: string };
const packagePath = `${name}-${version}.vsix`;

await buildForProduction();
await writeVsix(packagePath, 'release');
const { size } = await stat(packagePath);
if (size > maxBytes) {
	throw new Error(`${packagePath} has ${size} bytes; ${maxBytes} are allowed.`);
}
console.log(`${packagePath}: ${Math.ceil(size / 1024)} KiB`);
if (process.platform === 'linux' && !process.argv.includes('vsix')) {
	await import('./executables.ts');
}

function buildForProduction(): Promise<void> {
	return new Promise((resolve, reject) => {
		const build = spawn(process.execPath, [join('scripts', 'build.ts'), '--production'], { stdio: 'inherit' });
		build.on('error', reject);
		build.on('close', code => (code === 0 ? resolve() : reject(new Error(`The build ended with ${code}.`))));
	});
}
