import { parseSubnet, type Subnet } from '../../base/formats/ip.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import { removed } from '../../base/secrets.ts';
import { fieldAt, isOpaque, itemSites, scalarOf, type Site } from '../analysis/config-tree.ts';

/** A value that kubeadm writes, and where it comes from. */
export interface Value {
	/** A part that is not known is a placeholder of the file, or a name in angle brackets. */
	readonly text: string;
	/** The fields that it is made from; empty for a default. */
	readonly sites: readonly Site[];
	readonly isUnknown?: true;
	/** The text on the other control plane nodes, if it is made from a setting of one node. */
	readonly onOtherNodes?: string;
}

export function byDefault(text: string): Value {
	return { text, sites: [] };
}

/** `name` says what is missing, such as `node address`. */
export function unknown(name: string, sites: readonly Site[] = []): Value {
	return { text: `<${name}>`, sites, isUnknown: true };
}

/** Joins texts and values. The result is unknown if one of them is. */
export function concat(...parts: readonly (string | Value)[]): Value {
	const values = parts.map(part => (typeof part === 'string' ? byDefault(part) : part));
	const isOfNode = values.some(({ onOtherNodes }) => onOtherNodes !== undefined);
	return {
		text: values.map(({ text }) => text).join(''),
		sites: [...new Set(values.flatMap(({ sites }) => sites))],
		...(values.some(({ isUnknown }) => isUnknown) && { isUnknown: true }),
		...(isOfNode && { onOtherNodes: values.map(({ text, onOtherNodes }) => onOtherNodes ?? text).join('') }),
	};
}

/** The text, if all of it is known. */
export function knownText(value: Value | undefined): string | undefined {
	return value?.isUnknown ? undefined : value?.text;
}

/** The subnets in a list; empty if one is unknown or not valid. */
export function knownSubnets(value: Value | undefined): Subnet[] {
	const subnets = (knownText(value) ?? '').split(',').map(parseSubnet);
	return subnets.every(subnet => subnet !== undefined) ? subnets : [];
}

/** The value of a scalar. A placeholder, a list or a map is unknown. */
export function readScalar(site: Site): Value {
	const { node } = site;
	if (node.kind !== 'scalar') {
		return unknown('invalid value', [site]);
	}
	return { text: node.type === 'null' ? '' : node.text, sites: [site], ...(isOpaque(site) && { isUnknown: true }) };
}

/** The value of a field; undefined if it is missing or empty, so that kubeadm uses its default. */
export function readField(root: Site | undefined, path: string): Value | undefined {
	const steps = path.split('.');
	let site = root;
	for (const step of steps) {
		const next = site && fieldAt(site, step);
		if (site && !next && canHideFields(site)) {
			return unknown(steps.at(-1) ?? '', [site]);
		}
		site = next;
	}
	const value = site && readScalar(site);
	return value?.text === '' && !value.isUnknown ? undefined : value;
}

/** The items of a list, with commas between them. */
export function readList(site: Site | undefined): Value {
	const items = !site ? [] : isOpaque(site) || scalarOf(site) ? [site] : itemSites(site);
	return concat(...items.flatMap((item, index) => [index > 0 ? ',' : '', readScalar(item)]));
}

/** Whether a placeholder stands for a map, or for some of its fields. */
export function canHideFields(site: Site): boolean {
	return isOpaque(site) || (site.node.kind === 'map' && site.node.isOpen === true);
}

/** Like `filepath.Join` of Go. */
export function joinPath(folder: Value, name: string): Value {
	return folder.isUnknown ? concat(folder, `/${name}`) : { ...folder, text: cleanPath(`${folder.text}/${name}`) };
}

/** Like `filepath.Clean` of Go. */
export function cleanPath(path: string): string {
	const isAbsolute = path.startsWith('/');
	const steps: string[] = [];
	for (const step of path.split('/').filter(each => each !== '' && each !== '.')) {
		if (step === '..' && (isAbsolute || (steps.length > 0 && steps.at(-1) !== '..'))) {
			steps.pop();
		} else {
			steps.push(step);
		}
	}
	return isAbsolute ? `/${steps.join('/')}` : steps.join('/') || '.';
}

/** Whether a running value fits the known parts of a rendered one. */
export function canBe(rendered: string, running: string): boolean {
	const [first = '', ...rest] = rendered.split(/<[^<>]*>/);
	if ([first, ...rest].some(isPlaceholder) || rendered.includes(removed) || running.includes(removed)) {
		return true;
	}
	const last = rest.pop();
	if (last === undefined || !running.startsWith(first)) {
		return running === rendered;
	}
	let end = first.length;
	for (const part of rest) {
		const start = running.indexOf(part, end);
		end = start < 0 ? Infinity : start + part.length;
	}
	return end <= running.length - last.length && running.endsWith(last);
}
