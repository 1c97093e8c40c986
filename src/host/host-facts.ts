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
export type PlanQuestion = 'member' | 'inode' | 'entries' | 'moved' | 'version' | 'tool' | 'log' | 'api';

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
	| 'pair'
	| 'kubeconfig'
	| 'podlog'
	| 'pod'
	| 'journal'
	| 'data'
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
	readonly #entries: readonly Entry[];

	/** With `texts`, the host looks as if the files at these paths had them. */
	constructor(output: string, texts: ReadonlyMap<string, string> = new Map()) {
		const entries = output.split('\n').flatMap(line => {
			const [, kind, subject = '', base64 = ''] = /^(\w+)(?: (.*))?\t([A-Za-z\d+/]*={0,2})$/.exec(line) ?? [];
			return kind === undefined || base64.length % 4 !== 0 ? [] : [{ kind, subject, text: decode(base64) }];
		});
		this.#entries = texts.size === 0 ? entries : entries.map(entry => replaceTexts(entry, texts));
	}

	all(kind: string): Entry[] {
		return this.#entries.filter(entry => entry.kind === kind);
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
	const isFile = ['file', 'config', 'environment'].includes(entry.kind);
	return isFile ? { ...entry, text: texts.get(entry.subject) ?? entry.text } : entry;
}

/** `Uint8Array.from` takes ten times as long as this loop, and each round of questions decodes the logs again. */
function decode(base64: string): string {
	const binary = atob(base64);
	const bytes = new Uint8Array(binary.length);
	for (let index = 0; index < binary.length; index++) {
		bytes[index] = binary.charCodeAt(index);
	}
	return new TextDecoder().decode(bytes);
}
