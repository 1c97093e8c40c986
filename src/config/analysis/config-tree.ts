import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument, ConfigNode, ConfigScalar } from '../../model/facts.ts';
import type { Problem, Severity, YamlPath } from '../../model/finding.ts';
import type { Fix, PlainScalar } from '../../model/fix.ts';
import { switchOf } from './go-scalar.ts';

/** The kind of a document that stands for templates in a file whose other documents are checked. */
export const skippedKind = 'other/(template)';

/** Ends the ID of the empty document that the comments above the first `---` of a file are. */
export const headerSuffix = '#comment-0';

/** A node and its path. */
export interface Site {
	readonly document: ConfigDocument;
	readonly path: YamlPath;
	readonly node: ConfigNode;
	/** Index among duplicate keys; missing if the key is unique. */
	readonly occurrence?: number;
	/** A word in a command that is one string: the last step of the path is its index. */
	readonly isInScript?: true;
}

export interface ScalarSite extends Site {
	readonly node: ConfigScalar;
	readonly text: string;
}

/** Part of a Cluster API object, which rules also judge as a whole. */
export function isInsideObject(root: Site): boolean {
	return root.document.isPart === true && !fieldAt(root, 'kind');
}

export function rootOf(document: ConfigDocument): Site {
	return { document, path: [], node: document.root };
}

/** A template as if all its conditions held. */
export const includeBranches = memoize((document: ConfigDocument): ConfigDocument =>
	document.withBranches ? { ...document, root: document.withBranches } : document,
);

/** The fields of a map, including duplicate keys with their index. */
export function entriesOf(site: Site): (Site & { readonly key: string })[] {
	const { document, path, node } = site;
	if (node.kind !== 'map') {
		return [];
	}
	const duplicates = duplicatesIn(node.entries.map(({ key }) => key));
	const seen = new Map<string, number>();
	return node.entries.map(({ key, value }) => {
		const place = { document, path: path.concat(key), node: value, key };
		if (!duplicates.has(key)) {
			return place;
		}
		const occurrence = seen.get(key) ?? 0;
		seen.set(key, occurrence + 1);
		return { ...place, occurrence };
	});
}

function duplicatesIn(keys: readonly string[]): ReadonlySet<string> {
	const seen = new Set<string>();
	return new Set(keys.filter(key => seen.size === seen.add(key).size));
}

/** The fields in effect: the last of duplicate keys, as decoders do. */
export function fieldsOf(site: Site): (Site & { readonly key: string })[] {
	const entries = entriesOf(site);
	if (entries.every(({ occurrence }) => occurrence === undefined)) {
		return entries;
	}
	const last = new Map(entries.map((entry, index) => [entry.key, index]));
	return entries.filter(({ key }, index) => last.get(key) === index);
}

export function itemSites({ document, path, node }: Site): Site[] {
	return node.kind === 'list'
		? node.items.map((item, index) => ({ document, path: path.concat(index), node: item }))
		: [];
}

/** The field at a path: the last of duplicate keys, as decoders do. */
export function fieldAt(site: Site, ...path: YamlPath): Site | undefined {
	return siteAt(site, path);
}

function siteAt(site: Site, path: YamlPath): Site | undefined {
	let { node } = site;
	for (const step of path) {
		const next = childOf(node, step);
		if (!next) {
			return undefined;
		}
		node = next;
	}
	return path.length === 0
		? site
		: { document: site.document, path: site.path.length === 0 ? path : site.path.concat(path), node };
}

/** Hot path: avoids closures. */
function childOf(node: ConfigNode, step: string | number): ConfigNode | undefined {
	if (typeof step === 'number') {
		return node.kind === 'list' ? node.items[step] : undefined;
	}
	if (node.kind !== 'map') {
		return undefined;
	}
	for (let index = node.entries.length - 1; index >= 0; index--) {
		const entry = node.entries[index];
		if (entry?.key === step) {
			return entry.value;
		}
	}
	return undefined;
}

/** All nodes that match a pattern; `*` matches each item of a list or value of a map. */
export function sitesAt(site: Site, pattern: readonly string[]): Site[] {
	const star = pattern.indexOf('*');
	if (star < 0) {
		const found = siteAt(site, pattern);
		return found ? [found] : [];
	}
	const above = siteAt(site, pattern.slice(0, star));
	const rest = pattern.slice(star + 1);
	const next = above ? [...itemSites(above), ...fieldsOf(above)] : [];
	return rest.length === 0 ? next : next.flatMap(each => sitesAt(each, rest));
}

/** The scalar of a field, if it can be judged. */
export function scalarOf(site: Site | undefined): ScalarSite | undefined {
	const node = site?.node;
	return site && node?.kind === 'scalar' && node.type !== 'null' && !node.opaque
		? { ...site, node, text: node.text }
		: undefined;
}

/** Values at patterns such as `apiServer.certSANs.*`. Skips empty fields, but not empty items, and values of other types. */
export function textsAt(root: Site, ...patterns: readonly string[]): ScalarSite[] {
	const found: ScalarSite[] = [];
	for (const pattern of patterns) {
		for (const site of sitesAt(root, pattern.split('.')).map(itemOrScalar)) {
			if (site?.node.type === 'string' && (site.text !== '' || typeof site.path.at(-1) === 'number')) {
				found.push(site);
			}
		}
	}
	return found;
}

/** In a list of strings, null is an empty string. */
function itemOrScalar(site: Site): ScalarSite | undefined {
	const { node, path } = site;
	return node.kind === 'scalar' && node.type === 'null' && typeof path.at(-1) === 'number'
		? { ...site, node: { kind: 'scalar', type: 'string', text: '' }, text: '' }
		: scalarOf(site);
}

export function textAt(site: Site, ...path: YamlPath): string | undefined {
	return scalarOf(fieldAt(site, ...path))?.text;
}

/** The value of a boolean field, also if it is written as `True`, `yes` or `on`. */
export function booleanOf(site: Site | undefined): boolean | undefined {
	return switchOf(scalarOf(site)?.text);
}

export function isOpaque(site: Site | undefined): boolean {
	return site?.node.kind === 'scalar' && site.node.opaque === true;
}

/** Whether a field exists and is not empty, like `len(x) != 0` in Go. Placeholders count as set. */
export function isSet(site: Site | undefined): boolean {
	if (!site) {
		return false;
	}
	const { node } = site;
	switch (node.kind) {
		case 'map':
			return node.entries.length > 0;
		case 'list':
			return node.items.length > 0;
		case 'scalar':
			return node.opaque === true || (node.type !== 'null' && node.text !== '');
	}
}

export function setFix(title: string, { document, path }: Site, value: PlainScalar): Fix {
	return { title, edits: [{ document: document.id, kind: 'set', path, value }] };
}

export function renameFix(title: string, { document, path, occurrence }: Site, to: string): Fix {
	const which = occurrence === undefined ? {} : { occurrence };
	return { title, edits: [{ document: document.id, kind: 'rename', path, ...which, to }] };
}

export function deleteFix(title: string, { document, path, occurrence }: Site): Fix {
	const which = occurrence === undefined ? {} : { occurrence };
	return { title, edits: [{ document: document.id, kind: 'delete', path, ...which }] };
}

/** A problem at the value of a field, or at its key if that is wrong. */
export function problemAt(
	{ document, path, occurrence }: Site,
	message: string,
	more: {
		readonly part?: 'key' | 'value';
		readonly severity?: Severity;
		readonly fix?: Fix | undefined;
		readonly remedy?: string | undefined;
	} = {},
): Problem {
	const { part = 'value', severity, fix, remedy } = more;
	return {
		message,
		subject: { kind: 'file', document: document.id },
		anchor: { kind: 'field', document: document.id, path, part, ...(occurrence !== undefined && { occurrence }) },
		...(severity && { severity }),
		...(fix && { fix }),
		...(remedy !== undefined && { remedy }),
	};
}
