/** The messages that the cluster page gets: its whole body as it is now. */
export interface PageUpdate {
	readonly body: string;
}

export interface PageHost {
	setState(state: unknown): void;
	postMessage(message: 'ready'): void;
}

/** Updates the page in place, so that scroll position, focus, selection and opened details stay. */
export function clusterScreen(host: PageHost): void {
	const seen = new Set<string>();
	const settle = () => {
		host.setState({ key: document.querySelector<HTMLElement>('[data-key]')?.dataset['key'] });
		firstSight('reveal', seen)?.scrollIntoView({ block: 'start' });
		const focused = firstSight('focus', seen);
		if (document.hasFocus()) {
			focused?.focus({ preventScroll: true });
		}
	};
	window.addEventListener('message', ({ data }: MessageEvent<PageUpdate>) => {
		const page = document.querySelector('#page');
		if (page) {
			const wanted = document.createElement('template');
			// Markup of the extension, in which all text is escaped. The content security policy allows no other script.
			wanted.innerHTML = data.body;
			update(page, wanted.content);
			settle();
		}
	});
	document.addEventListener('click', ({ target }) => {
		if (target instanceof HTMLElement && target.matches('button.copy') && target.previousElementSibling) {
			copyCommand(target.previousElementSibling, target);
		}
	});
	settle();
	host.postMessage('ready');
}

/** If the browser denies access to the clipboard, the command is selected for the user to copy. */
function copyCommand(command: Element, button: HTMLElement): void {
	navigator.clipboard.writeText(command.textContent).then(
		() => button.toggleAttribute('data-copied', true),
		() => getSelection()?.selectAllChildren(command),
	);
}

function firstSight(name: string, seen: Set<string>): HTMLElement | undefined {
	const element = document.querySelector<HTMLElement>(`[data-${name}]`);
	const id = `${name} ${element?.dataset[name]}`;
	const isFirst = !seen.has(id);
	seen.add(id);
	return element && isFirst ? element : undefined;
}

/** Makes the children of `shown` equal to those of `wanted`. */
function update(shown: Node, wanted: Node): void {
	const [before, after] = [[...shown.childNodes], [...wanted.childNodes]];
	for (const [index, node] of after.entries()) {
		const old = before[index];
		if (!old) {
			shown.appendChild(node);
		} else if (old instanceof Element && node instanceof Element && isSameThing(old, node)) {
			copyAttributes(old, node);
			update(old, node);
		} else if (!old.isEqualNode(node)) {
			old.replaceWith(node);
		}
	}
	before.slice(after.length).forEach(node => node.remove());
}

/** A link with another target is another link: the focus must not stay on it. */
function isSameThing(old: Element, node: Element): boolean {
	return (
		old.tagName === node.tagName && ['href', 'value'].every(name => old.getAttribute(name) === node.getAttribute(name))
	);
}

/** The user decides whether details are open. */
function copyAttributes(old: Element, node: Element): void {
	for (const name of new Set([...old.getAttributeNames(), ...node.getAttributeNames()])) {
		const value = node.getAttribute(name);
		if (value === null && name !== 'open') {
			old.removeAttribute(name);
		} else if (value !== null && value !== old.getAttribute(name)) {
			old.setAttribute(name, value);
		}
	}
}
