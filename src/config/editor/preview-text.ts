import { t } from '../../base/localize.ts';
import { formatControlPlanes } from '../kubeadm/render-text.ts';
import type { RenderedControlPlane } from '../kubeadm/rendered.ts';
import { sections } from '../kubeadm/static-pods.ts';
import type { Range } from '../parse/index.ts';

export interface Comparison {
	readonly title: string;
	/** YAML comments. */
	readonly changes: string;
}

/**
 * The text of a preview. With a `problem`, the control planes are those of the last valid text. It replaces the first line, so
 * that the others do not move while the user types.
 */
export function formatPreview(
	name: string,
	controlPlanes: readonly RenderedControlPlane[],
	comparisons: readonly Comparison[],
	problem?: string,
	error?: string,
): string {
	if (controlPlanes.length === 0) {
		return comment(problem ?? '');
	}
	const state =
		problem === undefined ? (error ?? t('Preview of {0}.', name)) : t('This is the last valid result. {0}', problem);
	// Several contexts can lead to one cluster.
	const compared = [...Map.groupBy(comparisons, ({ changes }) => changes)].map(
		([changes, same]) => `\n${same.map(({ title }) => comment(title)).join('')}${changes}`,
	);
	return [comment(state), ...compared, '\n', formatControlPlanes(controlPlanes)].join('');
}

function comment(text: string): string {
	return `# ${text.replace(/[\p{Cc}\u2028\u2029]/gu, ' ')}\n`;
}

export interface LineLink extends Range {
	/** In the file, from 1. */
	readonly line: number;
}

/** A comment after a value has the numbers of its lines, and no other digits. The value links to the first of them. */
export function findLineLinks(preview: string): LineLink[] {
	return [...preview.matchAll(/[^\n]+/g)].flatMap(({ 0: row, index: offset }) => {
		const hash = row.lastIndexOf('#');
		const start = /^#? *(?:[+-] )?/.exec(row)?.[0].length ?? 0;
		const end = row.slice(0, Math.max(hash, 0)).trimEnd().length;
		const isComment = start < end && row.startsWith(' # ', hash - 1) && !row.includes('"', hash);
		const numbers = [...(isComment ? row.slice(hash) : '').matchAll(/\d+/g)].map(({ 0: digits, index }) => ({
			start: offset + hash + index,
			end: offset + hash + index + digits.length,
			line: Number(digits),
		}));
		return numbers[0] ? [{ start: offset + start, end: offset + end, line: numbers[0].line }, ...numbers] : [];
	});
}

const components: ReadonlyMap<string, string> = new Map(
	Object.entries(sections).map(([name, path]) => [path.split('.')[0] ?? '', name]),
);

/** The offset in a preview for a line of its file, from 1: what the line sets, or else the component of its section. */
export function findPreviewOffset(preview: string, file: string, line: number): number | undefined {
	const above = file.split('\n', line).reverse();
	// The name of an argument is one line above its value.
	const wanted = /^\s*- name:/.test(above[0] ?? '') ? [line, line + 1] : [line];
	const link = findLineLinks(preview).find(each => wanted.includes(each.line));
	let column = Infinity;
	const parents = above.filter(text => {
		const own = text.search(/[^\s]/);
		const isParent = own >= 0 && own < column && !/^\s*[#{]/.test(text);
		column = isParent ? own : column;
		return isParent;
	});
	const [component] = parents.flatMap(text => components.get(text.trim().replace(/:.*/, '')) ?? []);
	const head = preview.indexOf(`\nname: ${component}\n`);
	return link?.start ?? (head < 0 ? undefined : head + 1);
}

/** Rows of a preview, from 0. */
export interface MarkedRows {
	readonly added: readonly number[];
	readonly removed: readonly number[];
}

/** With a cluster, the rows of the differences. Without one, those that the file or a patch has set. */
export function findMarkedRows(preview: string): MarkedRows {
	const find = (pattern: RegExp): number[] =>
		preview.split('\n').flatMap((row, index) => (pattern.test(row) ? index : []));
	// Each comparison is a paragraph between the first line and the manifests.
	const isCompared = preview.split('\n\n').length > 2;
	return isCompared
		? { added: find(/^# {3}\+ /), removed: find(/^# {3}- /) }
		: { added: find(/^[^#].* # .*\d"?$/), removed: [] };
}
