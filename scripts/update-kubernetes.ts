/** Adds a release of Kubernetes to the tables of flags, feature gates, values and rules: `node scripts/update-kubernetes.ts 1.38.0`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format, resolveConfig } from 'prettier';
import { mergeRelease, type Tables } from './kubefacts/merge.ts';
import { components, releaseSources } from './kubefacts/release.ts';
import { readRules, toCase } from './kubefacts/rules.ts';
import { root } from './setup/paths.mjs';
import { newestMinor } from '../src/config/schema/flags/kubernetes-flags.ts';

if (Number(process.argv[2]?.split('.')[1]) < newestMinor) {
	throw new Error(`The tables already contain 1.${newestMinor}. An older release would overwrite newer facts.`);
}
const { minor, work, ask } = await releaseSources(process.argv[2]);
const rules = readRules(readFileSync(join(root, 'scripts', 'kubefacts', 'rules.txt'), 'utf8'));
const raw = await ask(`${minor}.json`, ...components);
const cases = join(work, 'cases.txt');
writeFileSync(cases, `${rules.map(toCase).join('\n')}\n`);
const answers = await ask(`${minor}-rules.json`, 'try', cases);

const folder = join(root, 'src', 'config', 'schema', 'data');
const names = ['flags', 'gates', 'values', 'flag-rules'] as const;
const pathOf = (name: string) => join(folder, `kubernetes-${name}.json`);
const read = (path: string) => JSON.parse(readFileSync(path, 'utf8'));
const tables = Object.fromEntries(names.map(name => [name, read(pathOf(name))])) as unknown as Tables;
const notes = mergeRelease(tables, minor, { facts: read(raw), answers: read(answers), rules });
for (const name of names) {
	const path = pathOf(name);
	const options = { ...(await resolveConfig(path)), filepath: path };
	writeFileSync(path, await format(JSON.stringify(tables[name]), options));
}
console.log(notes.length === 0 ? 'Nothing changed.' : notes.join('\n'));
console.log(
	`\nSet newestMinor in src/config/schema/flags/kubernetes-flags.ts to ${minor} if it is lower, and read the release notes.`,
);
