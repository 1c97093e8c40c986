import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format, resolveConfig } from 'prettier';
import { root } from '../setup/paths.mjs';

/** Reads a table by its path below `src`. The project writes these files itself, so the caller knows the type. */
export function readTable<Table>(path: string): Table {
	return JSON.parse(readFileSync(join(root, 'src', path), 'utf8')) as Table;
}

export async function writeTable(path: string, table: object): Promise<void> {
	const filepath = join(root, 'src', path);
	writeFileSync(filepath, await format(JSON.stringify(table), { ...(await resolveConfig(filepath)), filepath }));
}
