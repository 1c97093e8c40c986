import { isObject } from '../../base/shapes.ts';
import { readPlainYaml } from './yaml/plain-yaml.ts';

/** Whether a document in the text describes this object. Without a namespace in the text, any namespace matches. */
export function describesObject(
	text: string,
	wanted: { readonly kind: string; readonly name: string; readonly namespace?: string },
): boolean {
	// Fast test first: most files do not contain the name.
	if (!text.includes(wanted.name) || !text.includes(wanted.kind)) {
		return false;
	}
	return text.split(/^---.*$/m).some(document => {
		const value = readIfValid(document);
		const metadata = isObject(value) && isObject(value['metadata']) ? value['metadata'] : {};
		return (
			isObject(value) &&
			value['kind'] === wanted.kind &&
			// In the cluster, the name of a static pod ends with its node name.
			(metadata['name'] === wanted.name || isStaticPodOf(wanted.name, metadata)) &&
			(metadata['namespace'] === undefined ||
				wanted.namespace === undefined ||
				metadata['namespace'] === wanted.namespace)
		);
	});
}

/** The object that the document at this line describes; undefined if it is not a Kubernetes object. */
export function objectAt(
	text: string,
	line: number,
): { readonly kind: string; readonly name: string; readonly namespace?: string } | undefined {
	const lines = text.split('\n');
	const starts = lines.flatMap((each, index) => (each.startsWith('---') ? [index] : []));
	const from = (starts.findLast(start => start <= line) ?? -1) + 1;
	const to = starts.find(start => start > line) ?? lines.length;
	const value = readIfValid(lines.slice(from, to).join('\n'));
	const { kind, metadata } = isObject(value) ? value : {};
	const { name, namespace } = isObject(metadata) ? metadata : {};
	return typeof kind === 'string' && typeof name === 'string'
		? { kind, name, ...(typeof namespace === 'string' && { namespace }) }
		: undefined;
}

function isStaticPodOf(name: string, metadata: Readonly<Record<string, unknown>>): boolean {
	const labels = isObject(metadata['labels']) ? metadata['labels'] : {};
	return (
		labels['tier'] === 'control-plane' &&
		typeof metadata['name'] === 'string' &&
		name.startsWith(`${metadata['name']}-`)
	);
}

function readIfValid(text: string): unknown {
	try {
		return readPlainYaml(text);
	} catch {
		// A template or an invalid file.
		return undefined;
	}
}
