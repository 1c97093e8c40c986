import { mkdirSync, statSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { join } from 'node:path';
import { cacheFolder } from '../base/node/state-folder.ts';

/** Lets Node.js store the compiled code of the modules that are loaded from now on. */
export function useCompileCache(): void {
	const folder = join(cacheFolder(), 'code');
	if (makePrivate(folder)) {
		enableCompileCache(folder);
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
