import { typeOfFlag } from '../schema/flags/kubernetes-flags.ts';
import { goBoolean } from '../../base/formats/go-values.ts';
import { isObject } from '../../base/shapes.ts';
import { flagOfVariable, type Flags } from '../../model/flags.ts';

export interface CommandFlag {
	/** Without dashes, and with `_` replaced by `-`, as the components do. */
	readonly flag: string;
	/** As written, with dashes but without the value. */
	readonly written: string;
	/** Missing if the command ends where the value should be. */
	readonly value?: string;
	/** Index of its word. */
	readonly index: number;
	/** The value is the next word. */
	readonly isApart: boolean;
}

export interface CommandLine {
	readonly flags: readonly CommandFlag[];
	/** Indexes of words that are neither a flag nor its value. The components reject them. */
	readonly others: readonly number[];
}

/**
 * Parses the words after the program like etcd and the Kubernetes components: `--flag=value`, `--flag value`, or
 * `--flag` for a boolean flag, which never uses the next word. An unknown flag uses the next word if that is not a
 * flag.
 */
export function readCommandLine(component: string, words: readonly string[]): CommandLine {
	const flags: CommandFlag[] = [];
	const others: number[] = [];
	for (let index = 0; index < words.length; index++) {
		const [, dashes = '', name, inline] = /^(-{1,2})([^-=\s\d][^=\s]*)(?:=([^]*))?$/.exec(words[index] ?? '') ?? [];
		if (name === undefined) {
			others.push(index);
			continue;
		}
		const flag = name.replaceAll('_', '-');
		const type = typeOfFlag(component, flag);
		const next = words[index + 1];
		const isApart =
			inline === undefined && type !== 'bool' && next !== undefined && (type !== undefined || !/^--?[a-z]/i.test(next));
		const value = inline ?? (isApart ? next : type === undefined || type === 'bool' ? 'true' : undefined);
		flags.push({ flag, written: dashes + name, ...(value !== undefined && { value }), index, isApart });
		index += isApart ? 1 : 0;
	}
	return { flags, others };
}

/** One spelling for a boolean flag, so that values can be compared. Other values stay as they are. */
export function normalizedValue(component: string, flag: string, value: string): string {
	return typeOfFlag(component, flag) === 'bool' ? String(goBoolean(value) ?? value) : value;
}

/** What a program is started with. */
export interface Start {
	/** Without the program. */
	readonly args: readonly string[];
	readonly variables: Readonly<Record<string, string>>;
}

/**
 * Values by flag; the last one if a flag is repeated. etcd also reads its variables, unless they are empty. A flag wins here;
 * etcd itself does not start with both. With `config-file`, it ignores all of them: see `flagsInEtcdConfig`.
 */
export function flagValues(
	component: string,
	words: readonly string[],
	variables: Start['variables'] = {},
): Record<string, string> {
	const inVariables = Object.entries(component === 'etcd' ? variables : {}).flatMap(([name, value]) => {
		const flag = flagOfVariable(name) ?? '';
		return typeOfFlag(component, flag) === undefined || value === '' ? [] : [{ flag, value }];
	});
	return Object.fromEntries(
		[...inVariables, ...readCommandLine(component, words).flags].flatMap(({ flag, value }) =>
			value === undefined ? [] : [[flag, normalizedValue(component, flag, value)]],
		),
	);
}

/** The flags that the parsed configuration file of etcd stands for. Go matches its keys in any case. */
export function flagsInEtcdConfig(config: Readonly<Record<string, unknown>>): Flags {
	const prefixes = new Map([
		['client-transport-security', ''],
		['peer-transport-security', 'peer-'],
	]);
	const scalars = (section: unknown, prefix: string | undefined): [string, string][] =>
		Object.entries(prefix !== undefined && isObject(section) ? section : {})
			.filter(([, value]) => value !== null && typeof value !== 'object')
			.map(([key, value]) => [`${prefix}${key.toLowerCase()}`, String(value)]);
	const sections = Object.entries(config).flatMap(([key, value]) => scalars(value, prefixes.get(key.toLowerCase())));
	return Object.fromEntries([...scalars(config, ''), ...sections]);
}

/** An item of a container's `env`; without a value if it has `valueFrom`. */
export interface ContainerVariable {
	readonly name: string;
	readonly value?: unknown;
}

/** Replaces `$(NAME)` as the kubelet does. A value that is not known stays such a reference. */
export function containerStart(words: readonly string[], env: readonly ContainerVariable[]): Start {
	const values = new Map<string, string>();
	const expand = (text: string): string =>
		// Each variable can double the one before it. Linux refuses a word above 128 KiB.
		text.replace(/\$\((\w+)\)/g, (whole, name: string) => values.get(name) ?? whole).slice(0, 131_072);
	for (const { name, value } of env) {
		values.set(name, value === undefined ? `$(${name})` : expand(String(value ?? '')));
	}
	return { args: words.map(expand), variables: Object.fromEntries(values) };
}

/** The flags of a program in a container. `words` are those after the program. */
export function flagsInContainer(
	component: string,
	words: readonly string[],
	env: readonly ContainerVariable[],
): Flags {
	const { args, variables } = containerStart(words, env);
	return flagValues(component, args, variables);
}
