import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { Drill } from './drill.ts';

/** Practice drills that differ in kind. `test/corpus` replays them. */
export const keptFolder = join(import.meta.dirname, 'kept');

const extension = '.json.br';

export function hasDrill(folder: string, name: string): boolean {
	return existsSync(join(folder, name + extension));
}

/** An interruption leaves no half of a file. */
export function writeDrill(folder: string, drill: Pick<Drill, 'name'>): void {
	const path = join(folder, drill.name + extension);
	const params = { [constants.BROTLI_PARAM_QUALITY]: 7, [constants.BROTLI_PARAM_LGWIN]: 24 };
	mkdirSync(folder, { recursive: true });
	writeFileSync(`${path}.part`, brotliCompressSync(JSON.stringify(drill), { params }));
	renameSync(`${path}.part`, path);
}

export function readDrill<T = Drill>(folder: string, name: string): T {
	return JSON.parse(brotliDecompressSync(readFileSync(join(folder, name + extension))).toString());
}

export function listDrills(folder: string): string[] {
	const files = existsSync(folder) ? readdirSync(folder).filter(file => file.endsWith(extension)) : [];
	return files.map(file => file.slice(0, -extension.length)).sort();
}

export function removeDrill(folder: string, name: string): void {
	rmSync(join(folder, name + extension), { force: true });
}
