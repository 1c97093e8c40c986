import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { Script } from 'node:vm';
import { cacheFolder } from '../base/node/state-folder.ts';

type Wrapper = (module: { exports: unknown }, folder: string, require: (path: string) => unknown) => void;

/** The exports of the chunks that were loaded, by their paths. */
const chunks = new Map<string, unknown>();

/** Each stores the code of a file that had to be compiled. */
const compiled: (() => void)[] = [];

/**
 * Runs a bundled CommonJS file with the code that V8 compiled in an earlier run, and stores it after a run that had to
 * compile. Node's own compile cache contains only what is compiled while a module loads; this one contains each
 * function that a run called, which saves a tenth of a diagnosis. V8 rejects code of another version.
 */
export function loadKept(file: string): unknown {
	const kept = join(cacheFolder(), 'code', nameFor(file));
	const cachedData = readKept(kept);
	const script = new Script(`(function (module, __dirname, require) {${readFileSync(file, 'utf8')}\n})`, {
		filename: file,
		...(cachedData && { cachedData }),
	});
	if (cachedData === undefined || script.cachedDataRejected) {
		if (compiled.length === 0) {
			process.once('exit', () => compiled.forEach(store => store()));
		}
		compiled.push(() => keep(kept, file, script.createCachedData()));
	}
	const module = { exports: {} as unknown };
	// Safe because the script above is this function.
	(script.runInThisContext() as Wrapper)(module, dirname(file), path => loadChunk(join(dirname(file), path)));
	return module.exports;
}

function loadChunk(file: string): unknown {
	if (!chunks.has(file)) {
		chunks.set(file, loadKept(file));
	}
	return chunks.get(file);
}

/** V8 checks versions and flags, but only the length of the source. All files of npm packages have the same `mtime`. */
function nameFor(file: string): string {
	const { size, ctimeMs } = statSync(file);
	return `${basename(file)}-${process.version}-${size}-${Math.round(ctimeMs)}`;
}

/** Undefined if there is none, or if it is not readable or belongs to another user: the script is then compiled again. */
function readKept(path: string): Buffer | undefined {
	try {
		return isOwn(path) ? readFileSync(path) : undefined;
	} catch {
		return undefined;
	}
}

function isOwn(path: string): boolean {
	const { uid, mode } = statSync(path);
	return process.getuid === undefined || (uid === process.getuid() && (mode & 0o022) === 0);
}

/** Errors are ignored: without a writable home directory, only the speed is lost. Deletes the code of older builds. */
function keep(path: string, file: string, data: Buffer): void {
	const folder = dirname(path);
	try {
		mkdirSync(folder, { recursive: true, mode: 0o700 });
		const draft = `${path}.${process.pid}`;
		writeFileSync(draft, data, { mode: 0o600 });
		renameSync(draft, path);
		// The name of a chunk changes with its content.
		const otherScripts = readdirSync(dirname(file)).filter(name => name !== basename(file));
		const isCurrent = (each: string) =>
			each === basename(path) || otherScripts.some(name => each.startsWith(`${name}-`));
		const older = readdirSync(folder).filter(each => !isCurrent(each));
		older.forEach(each => rmSync(join(folder, each), { force: true }));
	} catch {
		// Storing the code is optional.
	}
}
