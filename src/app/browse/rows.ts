import { t } from '../../base/localize.ts';
import type { Finding } from '../../model/finding.ts';
import type { ObjectReference } from '../../model/kubernetes.ts';

/** The one scale of all rows, the worst first. `unready`: not ready, and no check reports it yet. */
const marks = ['error', 'warning', 'unready', 'unknown', 'healthy'] as const;
export type Mark = (typeof marks)[number];

/** One row below a cluster in the sidebar. */
export interface Row {
	/** Unique among its siblings, and stable over updates. */
	readonly id: string;
	readonly label: string;
	readonly description: string;
	readonly mark?: Mark | undefined;
	/** The name of an icon, for a row without a mark. */
	readonly icon?: string;
	/** Further lines of the tooltip. */
	readonly details?: readonly string[];
	/** The object that a click opens. */
	readonly object?: ObjectReference | undefined;
	/** The log that a click opens, as an index into those of a bundle. */
	readonly log?: number;
	readonly ownsPods?: boolean;
	/** The StatefulSet whose etcd its action diagnoses. */
	readonly diagnoses?: { readonly namespace: string; readonly name: string };
	/** Expanded at first. */
	readonly isOpen?: boolean;
	/** A function, if there can be thousands. */
	readonly children?: readonly Row[] | (() => readonly Row[]) | undefined;
	/** Shown before the children. */
	readonly findings?: readonly Finding[];
	/** The objects that it stands for. It shows the worst state of them. */
	readonly scope?: { readonly namespace: string | undefined; readonly kind?: string; readonly name?: string };
	/** Requests children from the API server. They come before the others. */
	readonly load?: () => Promise<readonly Row[]>;
}

export function listChildren({ children = [] }: Row): readonly Row[] {
	return typeof children === 'function' ? children() : children;
}

export function compareMarks(one: Mark, other: Mark): number {
	return marks.indexOf(one) - marks.indexOf(other);
}

export function findWorstMark(all: readonly Mark[]): Mark {
	return marks.find(mark => all.includes(mark)) ?? 'healthy';
}

/** The severity of the worst finding. Only a check decides that something is failing. */
export function decideMark(findings: readonly Finding[], isReady = true): Mark {
	const severities = findings.flatMap(({ severity }) => (severity === 'info' ? [] : [severity]));
	return findWorstMark([...severities, isReady ? 'healthy' : 'unready']);
}

export function joinWords(...words: readonly (string | undefined | false)[]): string {
	return words.filter(Boolean).join(' · ');
}

/** Rows of the first page and of each later one. A later page is nested, so there should be few. */
export const pageSizes = { first: 100, later: 500 } as const;

/** The rows of the first items, and one that contains the others. */
export function pageRows<T>(items: readonly T[], makeRow: (item: T) => Row, size: number = pageSizes.first): Row[] {
	const left = items.length - size;
	if (left <= 1) {
		return items.map(makeRow);
	}
	const children = () => pageRows(items.slice(size), makeRow, pageSizes.later);
	return [...items.slice(0, size).map(makeRow), { ...makeMoreRow(left), children }];
}

export function makeMoreRow(count: number | undefined): Row {
	// No name of an object has a space.
	const label = count === undefined ? t('More') : t('{0} more', count);
	return { id: 'more rows', label, description: '', icon: 'ellipsis' };
}

export function makeNoteRow(id: string, text: string): Row {
	return { id: `note ${id}`, label: text, description: '', icon: 'info' };
}
