/** Makes the children of `shown` equal to those of `wanted`, and keeps each element that is still the same thing. */
export function updateInPlace(shown: Element, wanted: Element | DocumentFragment): void {
	const pairs = pairElements([...shown.children], [...wanted.children]);
	const kept = new Set(pairs.values());
	[...shown.children].filter(old => !kept.has(old)).forEach(old => old.remove());
	let next = shown.firstChild;
	for (const node of [...wanted.childNodes]) {
		const old = node instanceof Element ? pairs.get(node) : undefined;
		if (old && node instanceof Element) {
			moveTo(old, next);
			updateElement(old, node);
			next = old.nextSibling;
		} else if (node instanceof Text && next instanceof Text) {
			updateText(next, node.data);
			next = next.nextSibling;
		} else {
			shown.insertBefore(node, next);
		}
	}
	listFrom(next).forEach(node => node.remove());
}

/** Pairs each wanted element with a shown one: first those with the same text, then those with the same first class. */
function pairElements(shown: readonly Element[], wanted: readonly Element[]): Map<Element, Element> {
	const pairs = new Map<Element, Element>();
	const left = new Set(shown);
	const details = [(each: Element) => each.textContent, (each: Element) => each.classList[0], () => ''];
	for (const detail of details) {
		const key = (each: Element) => `${identify(each)} ${detail(each)}`;
		const candidates = Map.groupBy(left, key);
		for (const element of wanted.filter(each => !pairs.has(each))) {
			const old = candidates.get(key(element))?.shift();
			if (old) {
				pairs.set(element, old);
				left.delete(old);
			}
		}
	}
	return pairs;
}

/**
 * A link with another target is another link: the focus must not stay on it. Without an ID, a card or a fold is known by its
 * title, in which numbers can change.
 */
function identify(element: Element): string {
	const isTitled = element.id === '' && element.matches('article, details');
	const title = isTitled ? element.querySelector('h3, summary')?.textContent.replace(/\d+/g, '') : '';
	const attributes = ['id', 'href', 'value', 'data-figure'].map(name => element.getAttribute(name));
	return JSON.stringify([element.tagName, title, ...attributes]);
}

/** An element that is moved loses the focus and the selection, so then those before it are moved instead. */
function moveTo(element: Element, place: ChildNode | null): void {
	const before = listFrom(place, element);
	before.filter(node => node instanceof Text).forEach(node => node.remove());
	const others = before.filter(node => node instanceof Element);
	if ([document.activeElement, getSelection()?.anchorNode ?? null].some(node => element.contains(node))) {
		element.after(...others);
	} else {
		others[0]?.before(element);
	}
}

function listFrom(first: ChildNode | null, end?: Node): ChildNode[] {
	const nodes: ChildNode[] = [];
	for (let node = first; node && node !== end; node = node.nextSibling) {
		nodes.push(node);
	}
	return nodes;
}

/** The user decides whether a fold is open, and a chart has its own content. */
function updateElement(old: Element, wanted: Element): void {
	if (old.isEqualNode(wanted)) {
		return;
	}
	for (const name of new Set([...old.getAttributeNames(), ...wanted.getAttributeNames()])) {
		const value = wanted.getAttribute(name);
		if (name === 'open' || value === old.getAttribute(name)) {
			continue;
		}
		if (value === null) {
			old.removeAttribute(name);
		} else {
			old.setAttribute(name, value);
		}
	}
	if (!old.hasAttribute('data-figure')) {
		updateInPlace(old, wanted);
	}
}

/** Replaces only the part that differs, so that a selection in the rest stays. */
function updateText(text: Text, wanted: string): void {
	const { data } = text;
	if (data === wanted) {
		return;
	}
	const shorter = Math.min(data.length, wanted.length);
	let [start, end] = [0, 0];
	while (start < shorter && data[start] === wanted[start]) {
		start++;
	}
	while (start + end < shorter && data.at(-1 - end) === wanted.at(-1 - end)) {
		end++;
	}
	text.replaceData(start, data.length - start - end, wanted.slice(start, wanted.length - end));
}
