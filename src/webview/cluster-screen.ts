import type { PageUpdate } from '../report/page/page-update.ts';
import { Charts } from './charts.ts';
import { updateInPlace } from './update-in-place.ts';

declare function acquireVsCodeApi(): {
	setState(state: unknown): void;
	postMessage(message: 'ready'): void;
};

/** The script of a cluster's page. It updates the page in place, so that scroll position, focus, selection and folds stay. */
const host = acquireVsCodeApi();
const charts = new Charts();
const seen = new Set<string>();

window.addEventListener('message', ({ data }: MessageEvent<PageUpdate>) => {
	const page = document.querySelector('#page');
	if (page && data.body !== undefined) {
		const wanted = document.createElement('template');
		// Markup of the extension, in which all text is escaped. The content security policy allows no other script.
		wanted.innerHTML = data.body;
		updateInPlace(page, wanted.content);
		settle();
	}
	charts.show(data.charts);
	if (data.reveal !== undefined) {
		reveal(document.getElementById(data.reveal));
	}
});
document.addEventListener('click', ({ target }) => {
	if (target instanceof HTMLElement && target.matches('button.copy') && target.previousElementSibling) {
		copyCommand(target.previousElementSibling, target);
	}
});
settle();
host.postMessage('ready');

function settle(): void {
	host.setState({ key: document.querySelector<HTMLElement>('[data-key]')?.dataset['key'] });
	document.documentElement.style.setProperty(
		'--header-height',
		`${document.querySelector('.top')?.clientHeight ?? 0}px`,
	);
	findNew('reveal')?.scrollIntoView({ block: 'start' });
	const focused = findNew('focus');
	if (document.hasFocus()) {
		focused?.focus({ preventScroll: true });
	}
}

function reveal(element: HTMLElement | null): void {
	if (element instanceof HTMLDetailsElement) {
		element.open = true;
	}
	element?.scrollIntoView({ block: 'start' });
	element?.focus({ preventScroll: true });
}

/** If the browser denies access to the clipboard, the command is selected for the user to copy. */
function copyCommand(command: Element, button: HTMLElement): void {
	navigator.clipboard.writeText(command.textContent).then(
		() => button.toggleAttribute('data-copied', true),
		() => getSelection()?.selectAllChildren(command),
	);
}

/** The first element whose attribute `data-NAME` has a value that was not in the page before. */
function findNew(name: string): HTMLElement | undefined {
	const marked = [...document.querySelectorAll<HTMLElement>(`[data-${name}]`)];
	const identify = (element: HTMLElement) => `${name} ${element.dataset[name]}`;
	const found = marked.find(element => !seen.has(identify(element)));
	marked.forEach(element => seen.add(identify(element)));
	return found;
}
