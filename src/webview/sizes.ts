import type { Part, Reading, Share } from '../storage/analysis/database-screen.ts';
import { formatBytes } from '../base/bytes.ts';
import { t } from '../base/localize.ts';
import { el, tableElement } from './element.ts';

/** Charts and tables of the space used by the file, resources, and namespaces. */
export function sizeElements(reading: Reading): HTMLElement[] {
	const { resources, namespaces, moreResources, moreNamespaces } = reading;
	return [
		fileSizes(reading),
		sharesOf(t('Resources'), resources, moreResources),
		...(namespaces.length > 0 ? [sharesOf(t('Namespaces'), namespaces, moreNamespaces)] : []),
	];
}

function partName(kind: Part['kind']): string {
	switch (kind) {
		case 'live':
			return t('live: current value of each key');
		case 'history':
			return t('history: older values and deletions');
		case 'free':
			return t('free pages');
		case 'other':
			return t('page overhead');
		case 'unread':
			return t('not read');
	}
}

function fileSizes({ parts }: Reading): HTMLElement {
	const whole = parts.reduce((sum, { bytes }) => sum + bytes, 0);
	const percent = (bytes: number) => percentOf(bytes, whole);
	const words = parts.map(({ kind, bytes }) => `${partName(kind)} ${percent(bytes)}`).join(', ');
	const bar = el('div', { class: 'bar file', role: 'img', 'aria-label': words });
	bar.append(...parts.map(part => segment(part.kind, part.bytes / Math.max(1, whole))));
	const rows = parts.map(({ kind, bytes }) => [partName(kind), formatBytes(bytes), percent(bytes)] as const);
	const numbers = tableElement(t('File'), [t('type'), t('bytes'), t('share')], rows);
	numbers.querySelectorAll('tbody th').forEach((head, index) => {
		head.prepend(el('span', { class: `swatch ${parts[index]?.kind ?? ''}`, 'aria-hidden': 'true' }));
	});
	return el('div', { class: 'file-sizes' }, bar, numbers);
}

/** Shows a small share as more than 0 %. */
function percentOf(bytes: number, whole: number): string {
	const percent = whole === 0 ? 0 : Math.round((bytes / whole) * 100);
	return percent === 0 && bytes > 0 ? '< 1 %' : `${percent} %`;
}

/** Each row has a bar: its length relative to the largest one, and its live share. */
function sharesOf(caption: string, shares: readonly Share[], more: number): HTMLElement {
	const longest = Math.max(1, ...shares.map(({ liveBytes, historyBytes }) => liveBytes + historyBytes));
	const rows = shares.map(
		({ name, keys, revisions, liveBytes, historyBytes }) =>
			[
				name,
				picture(liveBytes / longest, historyBytes / longest),
				String(keys),
				String(revisions),
				formatBytes(liveBytes),
				formatBytes(historyBytes),
			] as const,
	);
	const heads = [t('name'), t('size'), t('keys'), t('changes'), t('live'), t('history')];
	const rest = more > 0 ? [el('p', {}, t('{0} smaller entries are not shown.', more))] : [];
	// A scrollable region must be focusable for keyboard users.
	const attributes = { class: 'share-block', role: 'region', 'aria-label': caption, tabindex: 0 };
	return el('div', attributes, tableElement(caption, heads, rows), ...rest);
}

function picture(live: number, history: number): HTMLElement {
	return el('div', { class: 'bar', 'aria-hidden': 'true' }, segment('live', live), segment('history', history));
}

function segment(kind: Part['kind'], share: number): HTMLElement {
	const part = el('span', { class: `segment ${kind}`, title: partName(kind) });
	// Set by script, because the content security policy forbids inline styles.
	part.style.width = `${share * 100}%`;
	return part;
}
