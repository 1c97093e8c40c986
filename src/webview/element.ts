import { t } from '../base/localize.ts';

export type Child = Node | string | undefined;

/** Attributes by name; `true` for one without a value, undefined to omit it. */
export type Attributes = Readonly<Record<string, string | number | boolean | undefined>>;

/** Creates an element. Strings become text nodes, so content of a file is never parsed as HTML. */
export function el<K extends keyof HTMLElementTagNameMap>(
	tag: K,
	attributes: Attributes = {},
	...children: readonly Child[]
): HTMLElementTagNameMap[K] {
	const element = document.createElement(tag);
	for (const [name, value] of Object.entries(attributes)) {
		if (value !== undefined && value !== false) {
			element.setAttribute(name, value === true ? '' : String(value));
		}
	}
	element.append(...children.filter(child => child !== undefined));
	return element;
}

export function button(label: string, onClick: () => unknown): HTMLButtonElement {
	const element = el('button', { type: 'button' }, label);
	element.addEventListener('click', () => void onClick());
	return element;
}

/** Replaces the content and restores the focus to the element with the same `data-part`. */
export function keepFocus(element: HTMLElement, ...children: readonly Child[]): void {
	const focused = document.activeElement;
	const part = focused instanceof HTMLElement && element.contains(focused) ? focused.dataset['part'] : undefined;
	element.replaceChildren(...children.filter(child => child !== undefined));
	if (part !== undefined) {
		element.querySelector<HTMLElement>(`[data-part="${part}"]`)?.focus();
	}
}

export function lineList(lines: readonly { readonly title: string; readonly text: string }[]): HTMLElement {
	return el('dl', { class: 'lines' }, ...lines.flatMap(({ title, text }) => [el('dt', {}, title), el('dd', {}, text)]));
}

/** The first column contains row headers. */
export function tableElement(
	caption: string,
	heads: readonly string[],
	rows: readonly (readonly [first: string, ...rest: Child[]])[],
): HTMLElement {
	const body = rows.map(([first, ...rest]) =>
		el('tr', {}, el('th', { scope: 'row' }, first), ...rest.map(cell => el('td', {}, cell))),
	);
	return el(
		'table',
		{},
		el('caption', {}, caption),
		el('thead', {}, el('tr', {}, ...heads.map(head => el('th', { scope: 'col' }, head)))),
		el('tbody', {}, ...body),
	);
}

/** A collapsed list of problems; empty if there are none. */
export function damagesOf(damages: readonly string[]): HTMLElement[] {
	if (damages.length === 0) {
		return [];
	}
	const title = damages.length === 1 ? t('1 problem in this file') : t('{0} problems in this file', damages.length);
	const items = damages.map(damage => el('li', {}, damage));
	const list = el('details', {}, el('summary', {}, title), el('ul', {}, ...items));
	return [el('div', { class: 'damages', role: 'alert' }, list)];
}

export function sentenceOf(error: unknown): string {
	return error instanceof Error ? error.message : String(error);
}
