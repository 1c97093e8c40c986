import { isPlaceholder } from '../../base/placeholder.ts';
import { isObject } from '../../base/shapes.ts';
import type { ConfigDocument, ConfigNode } from '../../model/facts.ts';
import { isTrue, plainInt } from './go-scalar.ts';

/** The value that a program decodes. A placeholder stays as its text. */
export function toPlain(node: ConfigNode): unknown {
	if (node.kind === 'map') {
		return Object.fromEntries(node.entries.map(({ key, value }) => [key, toPlain(value)]));
	}
	if (node.kind === 'list') {
		return node.items.map(toPlain);
	}
	switch (node.type) {
		case 'null':
			return null;
		case 'bool':
			return isTrue(node.text);
		case 'int':
			return plainInt(node.text);
		case 'float':
			return Number(node.text);
		case 'string':
			return node.opaque && node.text === '' ? '<unknown>' : node.text;
	}
}

export function toConfigNode(value: unknown): ConfigNode {
	if (Array.isArray(value)) {
		return { kind: 'list', items: value.map(toConfigNode) };
	}
	if (isObject(value)) {
		return { kind: 'map', entries: Object.entries(value).map(([key, inner]) => ({ key, value: toConfigNode(inner) })) };
	}
	if (typeof value === 'string') {
		return { kind: 'scalar', type: 'string', text: value, ...(isPlaceholder(value) && { opaque: true }) };
	}
	if (typeof value === 'number') {
		return { kind: 'scalar', type: Number.isInteger(value) ? 'int' : 'float', text: String(value) };
	}
	return typeof value === 'boolean'
		? { kind: 'scalar', type: 'bool', text: String(value) }
		: { kind: 'scalar', type: 'null', text: '' };
}

/** A document that is in no file, for rules. */
export function createDocument(kind: string, value: unknown): ConfigDocument {
	const apiVersion = isObject(value) ? String(value['apiVersion'] ?? '') : '';
	return { id: kind, kind, apiVersion, bundle: kind, root: toConfigNode(value), errors: [] };
}
