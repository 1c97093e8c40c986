import type { Rendered, SettingChange } from './setting-change.ts';
import type { Setting } from './settings.ts';

/** Each item of these flags is a switch of its own. In other lists, such as the cipher suites, the items count together. */
const listsOfSwitches = /^--(?:feature-gates|runtime-config|controllers|(?:en|dis)able-admission-plugins)$/;

/**
 * The change of a list in which a node has switches that neither configuration names. It keeps them, and is empty if the node
 * needs no change. Undefined for any other setting.
 */
export function mergeSwitches(present: Setting, rendered: Rendered): SettingChange[] | undefined {
	const { key } = present;
	if (!listsOfSwitches.test(key)) {
		return undefined;
	}
	const target = rendered.wanted.get(key);
	const [real, old, wanted] = [listItems(present), listItems(rendered.old.get(key)), listItems(target)];
	const named = new Set([...old, ...wanted].map(nameOf));
	const plain = listItems(rendered.plain.get(key));
	const own = real.filter(item => !named.has(nameOf(item)) && !plain.includes(item));
	if (own.length === 0) {
		return undefined;
	}
	const items = [...wanted, ...own];
	if (items.toSorted().join() === real.toSorted().join()) {
		return [];
	}
	const losesOwnValue = real.some(item => ![...items, ...old, ...plain].includes(item));
	const value = items.join(',');
	const places = (target ?? present).places.slice(0, 1).map(({ path }) => ({ path, written: `${key}=${value}` }));
	return [{ key, to: { key, value: [value], places }, reason: losesOwnValue ? 'replaced' : 'changed' }];
}

function listItems(setting: Setting | undefined): string[] {
	const values = [setting?.value ?? []].flat();
	return values.flatMap(value => String(value).split(',')).flatMap(item => item.trim() || []);
}

/** A switch is turned off as `Name=false`, or as `-name` among the controllers. */
function nameOf(item: string): string {
	return item.replace(/^-|=.*$/g, '');
}
