import { t } from '../base/localize.ts';
import { programOf, splitWords } from '../base/shell/shell-words.ts';
import { textEntriesOf } from '../config/parse/text-document.ts';
import { isMember, setupOf, variablesIn, type EtcdSetup, type Invocation } from './etcd-setup.ts';
import type { HostFacts } from './host-facts.ts';

/** The prefix makes systemd read them last, and identifies the drop-ins of recovery plans. */
export const dropInPrefix = 'zz-quorum-';

export const defaultUnit = 'etcd.service';

/** A service that starts etcd. */
export interface EtcdUnit extends EtcdSetup {
	readonly unit: string;
	/** The command line as it is written; undefined if it starts another program, such as a shell. */
	readonly execStart?: string | undefined;
	readonly program: string;
	readonly mainPid: number;
}

interface Service extends Invocation {
	readonly line: string;
	readonly program: string;
	/** A variable, specifier or file that the command depends on is not known. */
	readonly isIncomplete: boolean;
	readonly hasOwnPaths: boolean;
	readonly environmentFiles: readonly string[];
}

/** The units that start a member. One with a script counts only under the default name, or if the user named it. */
export function memberUnitsOf(facts: HostFacts, named: string | undefined): string[] {
	const given = named === undefined ? undefined : `${named.replace(/\.service$/, '')}.service`;
	const units = given === undefined ? [defaultUnit, ...(facts.get('units')?.match(/.+/g) ?? [])] : [given];
	return [...new Set(units)].filter(unit => {
		const text = facts.ask('service', unit);
		const { args = [], program } = serviceOf(facts, unit, text ?? '') ?? {};
		return isMember(args) && (unit === (given ?? defaultUnit) ? text : programOf(program) === 'etcd');
	});
}

export function etcdUnitsOf(facts: HostFacts, named: string | undefined): EtcdUnit[] {
	const units = memberUnitsOf(facts, named).flatMap((unit): EtcdUnit[] => {
		const service = serviceOf(facts, unit, facts.get('service', unit) ?? '');
		if (!service) {
			return [];
		}
		const isEtcd = programOf(service.program) === 'etcd';
		const setup = setupOf(facts, isEtcd ? service : { ...service, args: [] });
		const own = {
			unit,
			execStart: isEtcd ? service.line : undefined,
			program: service.program,
			mainPid: Number(/^MainPID=(\d+)/m.exec(facts.get('state', unit) ?? '')?.[1] ?? 0),
		};
		if (service.hasOwnPaths) {
			return [{ ...own, flags: setup.flags, unclear: t('{0} changes the paths that etcd sees.', unit) }];
		}
		return [isEtcd && !service.isIncomplete ? { ...setup, ...own } : { ...setup, ...own, isDataDirAssumed: true }];
	});
	// An alias has the same files as its unit.
	const textOf = ({ unit }: EtcdUnit) => `${/@.*/.exec(unit)?.[0]} ${facts.get('service', unit)}`;
	return units.filter((unit, index) => units.findIndex(other => textOf(other) === textOf(unit)) === index);
}

/**
 * The command that systemd runs for the output of `systemctl cat`, without the drop-ins of earlier recoveries. Source:
 * systemd.service(5), "Command lines", and systemd.exec(5).
 */
export function serviceOf(facts: HostFacts, unit: string, text: string): Service | undefined {
	const own = text
		.split(/^(?=# \/)/m)
		.filter(part => !part.startsWith('# /') || !part.split('\n', 1)[0]?.includes(`/${dropInPrefix}`))
		.join('');
	const entries = textEntriesOf(own).filter(({ section }) => section === 'Service');
	// An empty value clears the earlier ones.
	const valuesOf = (name: string) => {
		const values = entries.filter(({ key }) => key === name).map(({ value }) => joinLines(value));
		return values.slice(values.lastIndexOf('') + 1);
	};
	const line = valuesOf('ExecStart').at(-1);
	if (line === undefined) {
		return undefined;
	}
	let isIncomplete = false;
	const known = (value: string | undefined): string => {
		isIncomplete ||= value === undefined;
		return value ?? '';
	};
	const specifiers = specifiersOf(unit, facts.get('hostname')?.trim() ?? '');
	const resolve = (value: string) => value.replace(/%(.)/g, (_, letter: string) => known(specifiers[letter]));
	const variables = variablesIn(valuesOf('Environment').flatMap(wordsOf).map(resolve));
	const environmentFiles: string[] = [];
	for (const value of valuesOf('EnvironmentFile')) {
		const path = resolve(value.replace(/^-/, ''));
		environmentFiles.push(path);
		const file = facts.ask('environment', path);
		Object.assign(
			variables,
			variablesInFile(value.startsWith('-') && !path.includes('*') ? (file ?? '') : known(file)),
		);
	}
	valuesOf('UnsetEnvironment')
		.flatMap(wordsOf)
		.forEach(name => Reflect.deleteProperty(variables, name));
	const [marks = ''] = /^[-@:+!|]*/.exec(line) ?? [];
	const [program = '', ...words] = wordsOf(line.slice(marks.length)).map(resolve);
	const expand = (word: string): string[] =>
		/^\$\w+$/.test(word)
			? wordsOf(variables[word.slice(1)] ?? '')
			: [word.replace(/\$\$|\$\{(\w+)\}/g, (_, name?: string) => (name === undefined ? '$' : known(variables[name])))];
	const args = words.slice(marks.includes('@') ? 1 : 0).flatMap(word => (marks.includes(':') ? [word] : expand(word)));
	const directory = resolve(valuesOf('WorkingDirectory').at(-1)?.replace(/^-/, '') ?? '/');
	const hasOwnPaths = ['RootDirectory', 'RootImage', 'BindPaths'].some(name => valuesOf(name).length > 0);
	return { line, program, args, variables, directory, isIncomplete, hasOwnPaths, environmentFiles };
}

function specifiersOf(unit: string, hostname: string): Readonly<Record<string, string>> {
	const name = unit.replace(/\.service$/, '');
	const [prefix = '', instance = ''] = name.split('@');
	const [short = ''] = hostname.split('.');
	return { H: hostname, l: short, n: unit, N: name, p: prefix, i: instance, S: '/var/lib', E: '/etc', '%': '%' };
}

function joinLines(value: string): string {
	return value.replace(/(?<!\s)\s*\\\r?\n\s*/g, ' ').trim();
}

function wordsOf(value: string): string[] {
	return splitWords(value).map(({ text }) => text);
}

/** A value in quotes can have several lines. systemd ignores a line with `export`. */
function variablesInFile(text: string): Record<string, string> {
	const assignment = /^[ \t]*(\w+)[ \t]*=[ \t]*(?:"((?:\\[^]|[^"\\])*)"|'([^']*)'|((?:\\[^]|[^\n\\])*))/gm;
	return Object.fromEntries(
		[...text.matchAll(assignment)].map(([, name = '', double, single, bare = '']) => [
			name,
			single ?? (double ?? bare.trim()).replace(/\\\n/g, '').replace(/\\(["\\$`])/g, '$1'),
		]),
	);
}
