import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mergeRelease, type Tables } from './merge.ts';
import { components, type ReleaseSources } from './release.ts';
import { readRules, toCase } from './rules.ts';
import { readTable, writeTable } from './tables.ts';

const names = ['flags', 'gates', 'values', 'flag-rules'] as const;
const pathOf = (name: string): string => `config/schema/data/kubernetes-${name}.json`;

/** Adds a release to the tables of flags, feature gates, values and rules. Returns one line per change. */
export async function updateFlags({ minor, work, ask, folderOf }: ReleaseSources): Promise<string[]> {
	const rules = readRules(readFileSync(join(import.meta.dirname, 'rules.txt'), 'utf8'));
	const cases = join(work, 'cases.txt');
	writeFileSync(cases, `${rules.map(toCase).join('\n')}\n`);
	const facts = JSON.parse(readFileSync(await ask(`${minor}.json`, ...components), 'utf8'));
	const answers = JSON.parse(readFileSync(await ask(`${minor}-rules.json`, 'try', cases), 'utf8'));
	const source = readFileSync(
		join(folderOf('kubernetes'), 'cmd/kube-controller-manager/names/controller_names.go'),
		'utf8',
	);
	const controllers = [...source.matchAll(/^\t\w+ += "(.+)"/gm)].map(([, name = '']) => name);
	const tables = Object.fromEntries(names.map(name => [name, readTable(pathOf(name))])) as unknown as Tables;
	const notes = mergeRelease(tables, minor, { facts, answers, rules, controllers });
	for (const name of names) {
		await writeTable(pathOf(name), tables[name]);
	}
	return notes;
}
