import { mkdirSync, statSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { cacheFolder } from '../base/node/state-folder.ts';

/**
 * Lets Node.js store the compiled code of the modules that are loaded from now on. It stores only what was compiled while a module
 * loaded, so `load` compiles all functions at once. That makes later runs a sixth faster. Electron may forbid changing a flag of V8.
 */
export function loadWithCompileCache<Loaded>(load: () => Loaded): Loaded {
	const folder = join(cacheFolder(), 'code');
	const isCached = makePrivate(folder) && enableCompileCache(folder).directory !== undefined;
	if (!isCached || process.versions['electron'] !== undefined) {
		return load();
	}
	setFlagsFromString('--no-lazy');
	try {
		return load();
	} finally {
		setFlagsFromString('--lazy');
	}
}

/** Node.js runs what it finds there, whoever wrote it. False if others can write to the folder, or if it cannot be created. */
function makePrivate(folder: string): boolean {
	try {
		mkdirSync(folder, { recursive: true, mode: 0o700 });
		const { uid, mode } = statSync(folder);
		return process.getuid === undefined || (uid === process.getuid() && (mode & 0o022) === 0);
	} catch {
		return false;
	}
}
