import { memoize } from '../../../base/memoize.ts';
import { splitWords } from '../../../base/shell/shell-words.ts';
import type { Enclosure } from './enclosures.ts';
import { listSiblings, type Host, type HostCommand } from './host-commands.ts';

/** A place in a file that can make something else of an embedded text before its program reads it. */
export interface LaterUse {
	/** `appends`: the text is only a part of the result. `unknown`: the text goes where it cannot be followed. */
	readonly kind: 'appends' | 'edits' | 'unknown';
	readonly offset: number;
}

const editor =
	/(?<![\w./-])(?:sed|yq|jq|g?awk|perl|ed|ex|patch|replace|yamlpatch|yamldecode|lineinfile|blockinfile)(?![\w./-])/;
const appending = /(?:>>|\btee +(?:-a|--append))\s*(\S+)/g;
const writing = /(?:(?<![>\d=-])>(?![>&])|\btee +(?![-\s]))\s*([^\s<|]+)/g;
const fileField = /^[\s-]*(?:path|dest|destination|filename)\s*[:=]\s*(\S+)/;
/** Programs that read a configuration, or pass it on unchanged. */
const reader = /\b(?:kubeadm|kubectl|kind|clusterctl)\s/;
const passingOn = /(?:^|[\s"'])(?:tee|cat|envsubst)(?:\s|$)/;

/** Each text is compared with each command, so a larger file is not followed. */
const maxCommands = 5000;
const maxCopies = 10;

/**
 * The gravest doubt that the program gets an embedded text as it is written. Undefined only if the text goes straight to its
 * program, or into a file that nothing else in the host changes.
 */
export function findLaterUse(host: Host, enclosure: Enclosure): LaterUse | undefined {
	if (enclosure.form === 'fence') {
		return undefined;
	}
	const offset = enclosure.start - 1;
	if (host.commands.length > maxCommands) {
		return { kind: 'unknown', offset };
	}
	const own = host.commands.filter(
		({ start, end }) =>
			(start <= offset && offset <= end) ||
			(enclosure.form === 'string' && start <= enclosure.end && enclosure.end < end),
	);
	const text = own.map(each => each.text).join(' ');
	const isField = enclosure.form === 'block' || enclosure.form === 'map' || /^\s*[\w"-]+\s*[=:]\s*<</.test(text);
	const { files, kind } = isField ? followField(host, enclosure, text) : followCommand(text);
	const uses = [...(kind ? [{ kind, offset }] : []), ...listUses(host, own, files)];
	return uses.find(use => use.kind === 'appends') ?? uses.find(use => use.kind === 'edits') ?? uses[0];
}

/** The offset of the first command that edits or extends the file with this name, or a copy of it. */
export function findEditOf(host: Host, name: string): number | undefined {
	return [...listUses(host, [], [name])].find(({ kind }) => kind !== 'unknown')?.offset;
}

/** Where the command or the field that has the text puts it. */
interface Destination {
	/** Names without their folders. */
	readonly files: readonly string[];
	readonly kind?: LaterUse['kind'];
}

function followCommand(command: string): Destination {
	const appended = listTargets(command, appending);
	const files = [...listTargets(command, writing), ...appended];
	if (appended.length > 0 || editor.test(command)) {
		return { files, kind: appended.length > 0 ? 'appends' : 'edits' };
	}
	const [first = '', ...piped] = command.split('|');
	const isCaptured = /(?:\$\(|`)\s*(?:cat|echo|printf)\b/.test(first);
	const isPassedOn = piped.every(stage => passingOn.test(stage) || reader.test(stage));
	const arrives = files.length > 0 ? /\b(?:cat|tee|echo|printf|envsubst)\b/.test(first) : reader.test(command);
	return arrives && isPassedOn && !isCaptured ? { files } : { files, kind: 'unknown' };
}

/** A file of Ansible, cloud-init or Terraform, or a local value of Terraform. */
function followField(host: Host, { form, start }: Enclosure, command: string): Destination {
	const siblings = listSiblings(host, start - 1);
	const key = /[\w-]+/.exec(command.replace(/^[\s-]+/, ''))?.[0] ?? '';
	if (/^\s*locals\s*\{/.test(siblings[0]?.text ?? '')) {
		return { files: [`local.${key}`] };
	}
	const files = host.commands
		.filter(each => siblings.some(line => line.start === each.start))
		.flatMap(each => fileField.exec(each.text)?.[1] ?? [])
		.map(nameOf);
	if (readEntry(host, start - 1)) {
		return { files, kind: 'appends' };
	}
	return form !== 'map' && key === 'content' && files.length > 0 ? { files } : { files, kind: 'unknown' };
}

/** What the task or the entry with this field does to a file that exists. */
function readEntry(host: Host, offset: number): LaterUse['kind'] | undefined {
	const entry = listSiblings(host, offset)
		.map(({ text }) => text)
		.join('\n');
	if (/\b(?:lineinfile|blockinfile):|^[ \t-]*append[ \t]*[:=][ \t]*["']?(?:true|yes)/im.test(entry)) {
		return 'appends';
	}
	return /\b(?:replace|patch|yedit):/.test(entry) ? 'edits' : undefined;
}

function* listUses(host: Host, own: readonly HostCommand[], first: readonly string[]): Generator<LaterUse> {
	const others = first.length === 0 ? [] : effectsOf(host).filter(({ command }) => !own.includes(command));
	const files = [...first];
	for (const { command, copied, named } of others) {
		if (copied === undefined || files.includes(copied) || !named.some(name => files.includes(name))) {
			continue;
		}
		if (files.push(copied) > maxCopies) {
			yield { kind: 'unknown', offset: command.start };
			break;
		}
	}
	for (const effect of others) {
		const kind = judgeEffect(effect, files);
		if (kind) {
			yield { kind, offset: effect.command.start };
		}
	}
}

/** What a command does with files, by their names. */
interface Effect {
	readonly command: HostCommand;
	/** Those whose text it may use. */
	readonly named: readonly string[];
	/** What that means for them. Undefined if it only shows or copies them. */
	readonly use: LaterUse['kind'] | undefined;
	/** Those that it changes in place, and how. */
	readonly changed: readonly { readonly name: string; readonly kind: LaterUse['kind'] }[];
	/** The name of the copy that it makes. */
	readonly copied?: string | undefined;
}

function judgeEffect({ named, use, changed }: Effect, files: readonly string[]): LaterUse['kind'] | undefined {
	const mayBeOurs = (name: string): boolean => files.some(file => mayBeSame(file, name));
	const isNamed = (name: string): boolean =>
		files.includes(name) || (name.length > 1 && name.includes('*') && mayBeOurs(name));
	const certain =
		changed.find(({ name }) => files.includes(name))?.kind ?? (use && named.some(isNamed) ? use : undefined);
	return certain ?? (changed.some(({ name }) => mayBeOurs(name)) ? 'unknown' : undefined);
}

const effectsOf = memoize((host: Host): Effect[] => host.commands.map(command => readEffect(host, command)));

/** What can come before the name of a program: keywords, `sudo`, or the key of a task. */
const lead = String.raw`^[\s"'\[{(!-]*(?:\w+: +["']?)?(?:(?:if|then|else|do|sudo|!) +(?:-\w+ +)?){0,8}`;
const copying = new RegExp(String.raw`${lead}(?:cp|mv|scp|rsync|install|ln) [^|>]*$`);
const looking = new RegExp(
	String.raw`${lead}(?:(?:cat|echo|printf|chmod|chown|chgrp|rm|ls|test|touch|mkdir|stat|trap|grep|diff) |(?:\[ *)?-[efrs] |(?:name|creates|removes|msg|description)\s*[:=])`,
);
const givenToProgram = /(?:--(?:old-)?config|\bapply +-f|\bcreate +-f)[=\s,"']+[^\s,]+/g;
const wholeLocal = /^\s*(?:content|value)\s*=\s*local\.[\w-]+\s*$/;

function readEffect(host: Host, command: HostCommand): Effect {
	const { text, start } = command;
	const field = fileField.exec(text)?.[1];
	if (field !== undefined) {
		const kind = readEntry(host, start);
		return { command, named: [], use: undefined, changed: kind ? [{ name: nameOf(field), kind }] : [] };
	}
	const appended = listTargets(text, appending);
	// A command that writes the file again does not depend on its text.
	const rest = text.replace(givenToProgram, ' ').replace(writing, ' >');
	const named = [...new Set([...listNames(rest), ...(text.match(/\blocal\.[\w-]+/g) ?? [])])];
	const isShownOnly =
		looking.test(text) && !/[|`]|\$\(/.test(text) && listTargets(text, writing).length + appended.length === 0;
	const isCopied = copying.test(text);
	const isEditor = editor.test(text);
	const otherUse = isShownOnly || isCopied || wholeLocal.test(text) ? undefined : 'unknown';
	return {
		command,
		named,
		use: isEditor ? 'edits' : otherUse,
		changed: [
			...appended.map(name => ({ name, kind: 'appends' as const })),
			...(isEditor ? listEditedInPlace(text) : []).map(name => ({ name, kind: 'edits' as const })),
		],
		copied: isCopied ? listNames(text).at(-1) : undefined,
	};
}

/** The last word of a command such as `sed -i`, and each path with a variable. */
function listEditedInPlace(command: string): string[] {
	if (!/\s(?:-[a-zA-Z]{0,3}i|--in-?place)/.test(command)) {
		return [];
	}
	if (/\b(?:find|xargs)\s/.test(command)) {
		return ['*'];
	}
	const words = splitWords(command.replace(/\s[\d&]?>\s*\S+/g, '')).map(({ text }) => text);
	const paths = words.filter((word, index) => index === words.length - 1 || /^(?=.*\$)[\w./$-]+$/.test(word));
	return paths.map(nameOf).filter(name => name !== '');
}

function listTargets(command: string, pattern: RegExp): string[] {
	return [...command.matchAll(pattern)]
		.filter(([, path = '']) => !path.startsWith('/dev/'))
		.map(([, path = '']) => nameOf(path));
}

function listNames(command: string): string[] {
	return command
		.split(/[\s=,<>|()[\]:`]+/)
		.map(nameOf)
		.filter(name => name !== '');
}

/** A script can change its directory, so folders are not compared. */
function nameOf(path: string): string {
	return path.replace(/["'\\]/g, '').replace(/^.*\//, '');
}

/** Whether two names can be those of one file, for some values of their variables and patterns. */
function mayBeSame(a: string, b: string): boolean {
	if (!/[$*?`]/.test(a + b)) {
		return a === b;
	}
	const [partsOfA, partsOfB] = [a, b].map(name => name.split(/\$\(.*|\$[\w@]*|[*?`]/)) as [string[], string[]];
	const [startOfA = '', startOfB = ''] = [partsOfA[0], partsOfB[0]];
	const [endOfA = '', endOfB = ''] = [partsOfA.at(-1), partsOfB.at(-1)];
	return (
		(startOfA.startsWith(startOfB) || startOfB.startsWith(startOfA)) &&
		(endOfA.endsWith(endOfB) || endOfB.endsWith(endOfA))
	);
}
