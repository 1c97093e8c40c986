import { execFileSync } from 'node:child_process';
import { Command } from 'commander';
import { allCommands } from '../../src/cli/main.ts';
import type { PrintedCommand } from './printed-commands.ts';
import { anyWords } from './source-texts.ts';

/** What a program says about one of its commands. */
export interface Help {
	readonly commands: readonly string[];
	/** Whether each flag takes a value. */
	readonly flags: ReadonlyMap<string, boolean>;
	/** Flags that take all words up to the next flag. */
	readonly lists?: readonly string[];
	/** The ways to call it; none if it only prints help. */
	readonly forms: readonly { readonly flags: readonly string[]; readonly leastArguments: number }[];
	readonly maxArguments: number;
}

/** `path` are the names of commands below the program. */
export type ReadHelp = (path: readonly string[]) => Help;

/** Why the program would not run the command; undefined if it would. */
export function problemOf({ words, isMention }: PrintedCommand, readHelp: ReadHelp): string | undefined {
	const path: string[] = [];
	const flags: string[] = [];
	const operands: string[] = [];
	const rest = words.slice(1);
	const isOpen = words.includes(anyWords);
	let help = readHelp(path);
	for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
		if (word === 'help' && path.length === 0) {
			return undefined;
		} else if (word === '--') {
			operands.push(...rest.splice(0));
		} else if (/^--?[a-z]/i.test(word)) {
			const [flag = '', value] = word.startsWith('--') ? word.split('=') : [word.slice(0, 2), word[2]];
			const takesValue = help.flags.get(flag);
			if (takesValue === undefined) {
				return `unknown flag ${flag}`;
			}
			if (takesValue && value === undefined && rest.shift() === undefined && !isMention) {
				return `${flag} has no value`;
			}
			while (value === undefined && help.lists?.includes(flag) && rest[0]?.startsWith('-') === false) {
				rest.shift();
			}
			flags.push(flag);
		} else if (help.commands.length > 0 && operands.length === 0) {
			// etcdctl accepts the start of a name, such as "compact".
			const started = help.commands.filter(name => words[0] === 'etcdctl' && name.startsWith(word));
			const name = help.commands.includes(word) ? word : started.length === 1 ? started[0] : undefined;
			if (name !== undefined) {
				path.push(name);
				help = readHelp(path);
			} else if (word === anyWords && rest.some(each => help.commands.includes(each))) {
				continue;
			} else if (/\{[\d*?]+\}/.test(word) || (isMention && /^[A-Z…<[]/.test(word))) {
				return undefined;
			} else if (help.forms.length === 0) {
				return `unknown command ${word}`;
			} else {
				operands.push(word);
			}
		} else {
			operands.push(word);
		}
	}
	if (isMention || isOpen || flags.includes('--help') || (path.length === 0 && flags.includes('--version'))) {
		return undefined;
	}
	if (help.forms.length === 0) {
		return 'only prints help';
	}
	if (operands.length > help.maxArguments) {
		return 'too many arguments';
	}
	// kubectl reads TYPE/NAME as two arguments.
	const count = operands.length + (words[0] === 'kubectl' && operands[0]?.includes('/') ? 1 : 0);
	const fits = help.forms.some(form => count >= form.leastArguments && form.flags.every(flag => flags.includes(flag)));
	return fits ? undefined : 'a required argument or flag is missing';
}

export function helpOfQuorum(): ReadHelp {
	const program = new Command('quorum').version('0');
	allCommands.forEach(make => program.addCommand(make(() => undefined)));
	return path => {
		const command = path.reduce(
			(parent, name) => parent.commands.find(each => each.name() === name) ?? parent,
			program,
		);
		const options = command.createHelp().visibleOptions(command);
		const { registeredArguments: operands, commands } = command;
		const form = {
			flags: [
				...options.flatMap(({ mandatory, long }) => (mandatory && long ? [long] : [])),
				...(/^(?:recover \w+|snapshot restore)$/.test(path.join(' ')) ? ['--hosts'] : []),
			],
			leastArguments: operands.filter(({ required }) => required).length,
		};
		return {
			commands: commands.map(each => each.name()),
			flags: new Map(
				command.options
					.concat(options)
					.flatMap(({ long, short, required }) => [long, short].map(name => [name ?? '', required] as const)),
			),
			lists: command.options.flatMap(({ variadic, long }) => (variadic && long ? [long] : [])),
			forms: commands.length > 0 ? [] : [form],
			maxArguments: operands.some(({ variadic }) => variadic) ? Infinity : operands.length,
		};
	};
}

/** The programs refuse these commands without the flag, but their help does not say so. */
const requiredFlags: Readonly<Record<string, string>> = {
	'member add': '--peer-urls',
	'member update': '--peer-urls',
	'kubeconfig user': '--client-name',
};

/** Asks etcdctl, etcdutl, kubeadm or kubectl, once for each command. Help contacts no server. */
export function helpOfProgram(file: string): ReadHelp {
	const ask = (...args: string[]) => execFileSync(file, args, { encoding: 'utf8', timeout: 30_000 });
	const globalFlags = /kubectl(\.exe)?$/.test(file) ? ask('options') : '';
	const known = new Map<string, Help>();
	return path => {
		const help = known.get(path.join(' ')) ?? parseHelp(ask(...path, '--help') + globalFlags, path);
		known.set(path.join(' '), help);
		return help;
	};
}

function parseHelp(text: string, path: readonly string[]): Help {
	const sections = [...text.matchAll(/^(?=\S).*commands.*:\n((?:[ \t]+\S.*\n)+)/gim)];
	const names = sections.flatMap(([, lines = '']) => lines.match(/(?<=^[ \t]+)\S+/gm) ?? []);
	const commands = [...new Set(names)];
	const flags = new Map([['--help', false]]);
	const required = [requiredFlags[path.join(' ')] ?? []].flat();
	for (const [, short, long = '', rest = ''] of text.matchAll(/^[ \t]+(?:(-\w), )?(--[\w-]+)(.*)/gm)) {
		// `--key=""`, `--key string`; but `--learner[=false]`, `--previous=false:`, `--dry-run   Do not…`.
		const takesValue = /^(=(?!true|false)| \S)/.test(rest);
		flags.set(long, takesValue).set(short ?? long, takesValue);
		if (/\sRequired\./.test(rest)) {
			required.push(long);
		}
	}
	const usage = /^usage:\s+(.*)/im.exec(text)?.[1] ?? '';
	const isGroup = commands.some(name => name !== 'phase') && !usage.includes('FILENAME');
	const forms = alternativesOf(usage.replace(/\(<value> can.*\)|\.\.\. \w+_N=\w+_N| -- |--\S+ \{.*\}/g, ' ')).map(
		form => ({
			flags: [...required, ...(form.match(/(?<= )(?:-\w\b|--[\w-]+(?==))/g) ?? [])],
			leastArguments: (form.replace(/ -\w \w+| --[\w-]+=\S+|\.\.\./g, '').match(/\S+/g) ?? []).length - path.length - 1,
		}),
	);
	if (flags.has('--raw')) {
		forms.push({ flags: ['--raw'], leastArguments: 0 });
	}
	return { commands, flags, forms: isGroup ? [] : forms, maxArguments: Infinity };
}

/** `logs [-f] (POD | TYPE/NAME)` → `logs POD`, `logs TYPE/NAME`. */
function alternativesOf(usage: string): string[] {
	const required = usage.replace(/\[[^[\]]*\]/g, '');
	if (required !== usage) {
		return alternativesOf(required);
	}
	const [group, choices = ''] = /\(([^()]*)\)/.exec(usage) ?? [];
	return group === undefined ? [usage] : choices.split('|').flatMap(each => alternativesOf(usage.replace(group, each)));
}
