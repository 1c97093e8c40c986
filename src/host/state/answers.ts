import { lineCleaner } from '../../base/secrets.ts';
import { withoutMiddle } from '../../base/whole-message.ts';
import { isLineOfProbe } from '../../model/connections/probe-lines.ts';
import type { HostLog, LocalHealth, NamedPath } from '../../model/host.ts';
import { variablesIn } from '../etcd-setup.ts';
import type { HostFacts } from '../host-facts.ts';

type Defined<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
	[K in keyof T as undefined extends T[K] ? K : never]?: Exclude<T[K], undefined>;
};

/** The object without its undefined fields. */
export function defined<const T extends object>(value: T): Defined<T> {
	return Object.fromEntries(Object.entries(value).filter(([, each]) => each !== undefined)) as Defined<T>;
}

export function linesOf(text: string | undefined): string[] {
	return (text ?? '').split('\n').filter(line => line !== '');
}

/** From lines like `name=value`; an empty value is missing. */
export function fieldsOf(text: string | undefined): Partial<Record<string, string>> {
	return variablesIn(linesOf(text).filter(line => line.indexOf('=') < line.length - 1));
}

export function numberOf(text: string | undefined): number | undefined {
	return text !== undefined && /^\d+\s*$/.test(text) ? Number(text) : undefined;
}

export function modifiedAt(facts: HostFacts, path: string): number | undefined {
	const seconds = numberOf(facts.get('modified', path));
	return seconds === undefined ? undefined : seconds * 1000;
}

export function foundAt(facts: HostFacts, path: string): NamedPath['found'] {
	const answer = facts.ask('found', path)?.trim();
	return (['file', 'empty-file', 'folder', 'other', 'nothing'] as const).find(each => each === answer) ?? 'unknown';
}

export function logOf(facts: HostFacts, kind: 'podlog' | 'journal', name: string): HostLog | undefined {
	const source = facts.ask(kind, name)?.trim();
	if (!source) {
		return undefined;
	}
	// Cleaning is slow, and only the last round counts.
	const read = (part: string): string[] =>
		facts.open.size > 0
			? []
			: linesOf(facts.get(part, source))
					.filter(line => !isLineOfProbe(line))
					.map(lineCleaner());
	const attempt = numberOf(/\/(\d+)\.log$/.exec(source)?.[1]);
	const runs = linesOf(facts.get('runs', source)).flatMap(line => {
		const [first, last] = [Date.parse(line.split(' ')[0] ?? ''), numberOf(line.split(' ')[1])];
		// The log of a run that has just begun is empty.
		return last === undefined ? [] : [{ first: first || last * 1000, last: last * 1000 }];
	});
	return defined({
		source,
		lines: read('lines'),
		previous: read('previous'),
		writtenAt: modifiedAt(facts, source),
		attempt,
		runs: runs.length > 0 ? runs : undefined,
	});
}

/** From the output of curl or wget. */
export function healthAt(facts: HostFacts, url: string): LocalHealth | undefined {
	const text = /^https?:\/\/\S+$/.test(url) ? facts.ask('health', url) : undefined;
	if (text === undefined) {
		return undefined;
	}
	const status = Number(/^(?:status=| {2}HTTP\/\S+ )(\d+)/m.exec(text)?.[1] ?? 0);
	const lines = linesOf(text).filter(line => !/^(?:status|exit)=/.test(line));
	const failed = lines.filter(line => line.startsWith('[-]'));
	const detail = withoutMiddle((failed.length > 0 ? failed : lines).map(lineCleaner()).join('\n'));
	if (status >= 200 && status < 400) {
		return { url, outcome: 'ok', detail: '' };
	}
	if (status === 401 || status === 403 || /certificate required|bad certificate/.test(text)) {
		return { url, outcome: 'denied', detail };
	}
	if (status > 0) {
		return { url, outcome: status >= 500 ? 'failing' : 'error', detail };
	}
	// A client that overruns its own limit is ended with the script, before anything is printed.
	if (/^exit=(?:28|124|143)$/m.test(text) || text === '') {
		return { url, outcome: 'timeout', detail };
	}
	return { url, outcome: /^exit=7$|refused/m.test(text) ? 'refused' : 'error', detail };
}
