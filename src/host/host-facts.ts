import { folderOf } from '../base/host-paths.ts';

/** One value that a script printed with `put`. */
export interface Entry {
	readonly kind: string;
	/** A path, a unit or a process ID; can be empty. */
	readonly subject: string;
	readonly text: string;
}

/** Defines `put NAME`, which prints its input as one line for `HostFacts`. */
export const putFunction = `put() { printf '%s\\t' "$1"; base64 | tr -d '\\n'; echo; }`;

/** What only `exactAnswerScript` can add. */
export type PlanQuestion =
	'member' | 'inode' | 'entries' | 'moved' | 'version' | 'tool' | 'log' | 'api' | 'served' | 'copies';

/** What `stateAnswerScript` can add. */
export type StateQuestion =
	| 'file'
	| 'environment'
	| 'config'
	| 'folder'
	| 'members'
	| 'access'
	| 'survey'
	| 'stamps'
	| 'digests'
	| 'keys'
	| 'kernel'
	| 'firewall'
	| 'service'
	| 'process'
	| 'descriptors'
	| 'found'
	| 'certificate'
	| 'pki'
	| 'resolved'
	| 'pair'
	| 'kubeconfig'
	| 'podlog'
	| 'pod'
	| 'journal'
	| 'data'
	| 'mounting'
	| 'sqlite'
	| 'glob'
	| 'disk'
	| 'health'
	| 'cri'
	| 'resolve'
	| 'clock';

/**
 * The output of the scripts that ran on a host so far. Which files matter is often written in other files, so a reader asks for
 * what it needs, and the collector repeats it until no question is open.
 */
export class HostFacts {
	/** Questions without an answer, as arguments of `stateScript`. */
	readonly open = new Set<string>();
	readonly #byKind: ReadonlyMap<string, readonly Entry[]>;

	/** With `texts`, the host looks as if the files at these paths had them. */
	constructor(output: string, texts: ReadonlyMap<string, string> = new Map()) {
		const entries = output.split('\n').flatMap(parseEntry);
		const all =
			texts.size === 0
				? entries
				: [...entries.map(entry => replaceTexts(entry, texts)), ...listNewFiles(entries, texts)];
		this.#byKind = Map.groupBy(all, ({ kind }) => kind);
	}

	all(kind: string): readonly Entry[] {
		return this.#byKind.get(kind) ?? [];
	}

	get(kind: string, subject?: string): string | undefined {
		return this.all(kind).find(entry => subject === undefined || entry.subject === subject)?.text;
	}

	/** Undefined if the host has no such thing, or was not asked yet. */
	ask(question: PlanQuestion | StateQuestion, path: string): string | undefined {
		if (this.get('asked', `${question} ${path}`) === undefined) {
			this.open.add(`${question} ${path}`);
		}
		return this.get(question, path);
	}
}

/** The value is in base64. Lines can also stand between colons, with escapes as in a URL, which saves the host a program. */
function parseEntry(line: string): Entry[] {
	const tab = line.lastIndexOf('\t');
	const [, kind, subject = ''] = /^(\w+)(?: (.*))?\t$/.exec(line.slice(0, tab + 1)) ?? [];
	const text = kind === undefined ? undefined : parseValue(line.slice(tab + 1));
	return kind === undefined || text === undefined ? [] : [{ kind, subject, text }];
}

/** Undefined if it is cut off. */
function parseValue(value: string): string | undefined {
	if (value === '::' || (value.startsWith(':') && value.endsWith('%0A:'))) {
		const text = value.slice(1, -1).replace(/%(?:0[9AD]|25)/g, escape => decodeURIComponent(escape));
		return text.replace(/^\uFEFF/, '');
	}
	return value.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(value) ? decode(value) : undefined;
}

const fileKinds = ['file', 'config', 'environment'];

/** The answers that a host would give if it had the files that it lacks. */
function listNewFiles(entries: readonly Entry[], texts: ReadonlyMap<string, string>): Entry[] {
	const has = (kind: string, subject: string): boolean =>
		entries.some(each => each.kind === kind && each.subject === subject);
	return [...texts].flatMap(([subject, text]) => {
		const isAsked = (kind: string): boolean =>
			has('asked', `${kind} ${subject}`) || (kind === 'file' && has('asked', `folder ${folderOf(subject)}`));
		return fileKinds.filter(kind => isAsked(kind) && !has(kind, subject)).map(kind => ({ kind, subject, text }));
	});
}

function replaceTexts(entry: Entry, texts: ReadonlyMap<string, string>): Entry {
	if (entry.kind === 'service') {
		// `systemctl cat` puts the path before each file.
		const parts = entry.text.split(/^(?=# \/\S+$)/m).map(part => {
			const [heading = ''] = part.split('\n', 1);
			const text = texts.get(heading.slice(2));
			return text === undefined ? part : `${heading}\n${text}\n`;
		});
		return { ...entry, text: parts.join('') };
	}
	const isFile = fileKinds.includes(entry.kind);
	return isFile ? { ...entry, text: texts.get(entry.subject) ?? entry.text } : entry;
}

/** `Uint8Array.from` takes ten times as long as this loop, and each round of questions decodes the answers again. */
function decode(base64: string): string {
	const binary = atob(base64);
	const bytes = new Uint8Array(binary.length);
	for (let index = 0; index < binary.length; index++) {
		bytes[index] = binary.charCodeAt(index);
	}
	return new TextDecoder().decode(bytes);
}
