import { setImmediate } from 'node:timers/promises';

/** The list sections of a kubeconfig. */
const sections = ['clusters', 'contexts', 'users'] as const;
export type Section = (typeof sections)[number];

/** One list item: its position, and its lines without long ones, which are certificates and keys. */
export interface KubeconfigItem {
	readonly section: Section;
	readonly start: number;
	readonly end: number;
	readonly lines: readonly string[];
}

export interface KubeconfigItems {
	readonly currentContext?: string;
	readonly items: readonly KubeconfigItem[];
	/** False if the file is not formatted like kubectl's output; then `items` may be incomplete. */
	readonly isPlain: boolean;
}

const lineFeed = 0x0a;
/** Longer lines are base64 data. */
const longestLine = 1024;
/** Yields to the event loop after this time. */
const sliceMs = 10;

/**
 * Splits a kubeconfig by indentation, because a YAML parser takes seconds for thousands of embedded certificates. Yields to
 * the event loop every few milliseconds.
 */
export async function kubeconfigItems(bytes: Buffer): Promise<KubeconfigItems> {
	const items: KubeconfigItem[] = [];
	let section: Section | undefined;
	let indent: number | undefined;
	let currentContext: string | undefined;
	let open: { section: Section; start: number; lines: string[] } | undefined;
	let isPlain = true;
	let hasKey = false;
	const close = (end: number) => {
		if (open) {
			items.push({ ...open, end });
			open = undefined;
		}
	};
	let since = performance.now();
	for (let start = 0, count = 0, end = 0; start < bytes.length; start = end + 1) {
		end = bytes.indexOf(lineFeed, start);
		end = end === -1 ? bytes.length : end;
		const line = bytes.toString('utf8', start, Math.min(end, start + longestLine)).replace(/\r$/, '');
		if (++count % 512 === 0 && performance.now() - since > sliceMs) {
			await setImmediate();
			since = performance.now();
		}
		// A YAML alias can refer to another item.
		isPlain &&= !line.includes('*') || !/(^|[\s{[,])\*[\w-]/.test(line);
		const [, blank = '', dash] = /^( *)(- )?/.exec(line) ?? [];
		const isTop = blank === '' && dash === undefined && /^[\w"'{[&*!%.-]/.test(line) && line !== '-';
		if (isTop) {
			close(start);
			hasKey = true;
			const [, key, value = ''] = /^([\w-]+):(?:\s+(.*))?$/.exec(line) ?? [];
			section = sections.find(name => name === key);
			indent = undefined;
			// `clusters: []` and `clusters: null` are empty; any other value on the same line is flow style.
			isPlain &&= (key !== undefined || line === '---') && (section === undefined || /^(\[\]|null|~)?\s*$/.test(value));
			currentContext = key === 'current-context' ? parseScalar(value) : currentContext;
			continue;
		}
		if (section === undefined) {
			// Only comments are allowed before the first key.
			isPlain &&= hasKey || /^\s*(#|$)/.test(line);
			continue;
		}
		if (dash !== undefined && blank.length === (indent ??= blank.length)) {
			close(start);
			open = { section, start, lines: [] };
		}
		if (end - start <= longestLine) {
			open?.lines.push(line);
		}
	}
	close(bytes.length);
	return { ...(currentContext !== undefined && { currentContext }), items, isPlain };
}

/** A plain or quoted scalar on one line; `undefined` if it needs a YAML parser. */
export function parseScalar(text: string): string | undefined {
	const trimmed = text.trim();
	const [, single, double] = /^(?:'([^']*)'|"([^"\\]*)")(?:\s+#.*)?$/.exec(trimmed) ?? [];
	if (single !== undefined || double !== undefined) {
		return single ?? double;
	}
	if (trimmed === '' || /^[[\]{}"'|>&*!%@`#?,]/.test(trimmed) || /:\s|:$/.test(trimmed)) {
		return undefined;
	}
	return trimmed.replace(/(?<!\s)\s+#.*$/, '');
}
