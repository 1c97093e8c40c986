import { atOnce } from '../../base/at-once.ts';
import { t } from '../../base/localize.ts';
import { fieldOf, textOf, type Json } from '../../model/kubernetes.ts';
import { joinSaved, type Origin, type Saved, type SavedFile, type SavedObject } from '../saved.ts';
import { findApiVersion } from './kinds.ts';
import { findListings } from './list-scope.ts';
import { parseFields } from './parse-object.ts';
import { createLineCounter, maxItems, type SplitDocument } from './piece.ts';
import { readItem, type DefaultType } from './read-item.ts';
import { isJson, splitJson } from './split-json.ts';
import { splitYaml } from './split-yaml.ts';

/** What the path or the command says about the objects. */
export interface ObjectsHint extends DefaultType {
	readonly namespace?: string | undefined;
	/** Whether a list was read without a selector or names. By default, its content decides. */
	readonly isComplete?: boolean | undefined;
	/** The machine that the file is from. */
	readonly node?: string | undefined;
}

const yamlStart = /^(?:- | {2})?(?:apiVersion: [\w./-]+|items:(?: \[\]| null)?|metadata:)\r?$/m;
const jsonStart = /^(?:\[\s{0,99})?\{\s{0,99}"(?:apiVersion|kind|metadata|items)"|^ {2,12}"metadata": \{\r?$/m;

/** Whether the start of a text can be objects. Manifests look the same, and `readObjects` finds nothing in them. */
export function looksLikeObjects(head: string): boolean {
	const isAudit = /^\{"kind":"Event","apiVersion":"audit\./m.test(head);
	return !isAudit && (yamlStart.test(head) || jsonStart.test(head.trimStart()));
}

/** The objects of a cluster in YAML or JSON: single ones and lists, one after the other. */
export function readObjects(text: string, origin: Origin, hint: ObjectsHint = {}): Partial<Saved> {
	return atOnce(readingObjects(text, origin, hint));
}

/** `readObjects` in steps of one object. */
export function* readingObjects(given: string, origin: Origin, hint: ObjectsHint = {}): Generator<void, Saved> {
	const text = given.replace(/^\uFEFF/, '');
	const lineOf = createLineCounter(text);
	const originOf = (offset: number): Origin => ({ file: origin.file, line: origin.line + lineOf(offset) });
	const parts: Partial<Saved>[] = [];
	const isYaml = yamlStart.test(text.slice(0, 200_000)) || !isJson(text);
	for (const document of isYaml ? splitYaml(text) : splitJson(text)) {
		parts.push(document.items ? yield* readingList(document, originOf, hint) : readSingle(document, originOf, hint));
		yield;
	}
	const read = joinSaved(parts);
	const isLost = isEmpty(read) && serverFields.every(field => field.test(text));
	return isLost ? { ...read, skipped: [describeUnread(origin)] } : read;
}

const serverFields = [/^ {0,12}"?uid"?: /m, /^ {0,12}"?resourceVersion"?: /m];

/** Whether it has neither a result nor a reason for that. */
export function isEmpty({ objects, listings, files, skipped }: Saved): boolean {
	return objects.length + listings.length + files.length + skipped.length === 0;
}

type OriginOf = (offset: number) => Origin;

function* readingList(
	{ format, rest, items = [], isCut }: SplitDocument,
	originOf: OriginOf,
	hint: ObjectsHint,
): Generator<void, Partial<Saved>> {
	const origin = originOf(rest.start);
	if (items.length > maxItems) {
		return {
			skipped: [t('{0}:{1}: this list has more than {2} items, and was not read.', origin.file, origin.line, maxItems)],
		};
	}
	// Safe because the fields were parsed from YAML or JSON, and have no null.
	const list = parseFields(rest.text, format) as Json | undefined;
	const listed = /^(\w+)List$/.exec(textOf(list, 'kind') ?? '')?.[1];
	const kind = listed ?? hint.kind;
	const apiVersion = (listed && textOf(list, 'apiVersion')) || (hint.apiVersion ?? (kind && findApiVersion(kind)));
	const objects: SavedObject[] = [];
	const damaged: Origin[] = [];
	let foreign: Origin | undefined;
	for (const { start, text } of items) {
		const item = readItem(text, format, originOf(start), { kind, apiVersion });
		if (item === 'damaged') {
			damaged.push(originOf(start));
		} else if (item === 'foreign') {
			foreign ??= originOf(start);
		} else if (item !== 'other') {
			objects.push(item);
		}
		yield;
	}
	const isWhole = !isCut && objects.length === items.length && !textOf(list, 'metadata', 'continue');
	const type = kind && apiVersion ? { kind, apiVersion } : undefined;
	const briefs = objects.map(each => each.brief ?? each.object);
	return {
		objects,
		listings: isWhole ? findListings(briefs, { type, namespace: hint.namespace, isComplete: hint.isComplete }) : [],
		skipped: [
			...(isCut && objects.length > 0 ? [describeCut(origin)] : []),
			...(list || objects.length > 0 ? damaged.slice(0, 3).map(describeDamage) : []),
			...(foreign ? [describeUnread(foreign)] : []),
		],
	};
}

/** Fields that come last in the output of kubectl, and that an API server always has. */
const lastFields: Readonly<Record<string, string>> = { Pod: 'phase', Node: 'nodeInfo', Deployment: 'conditions' };

function readSingle({ format, rest }: SplitDocument, originOf: OriginOf, hint: ObjectsHint): Partial<Saved> {
	const origin = originOf(rest.start);
	if (/^ {2,4}type: StaticPods\.kubernetes\.talos\.dev\r?$/m.test(rest.text)) {
		return { files: readTalosPod(rest.text, origin, hint.node) };
	}
	const item = readItem(rest.text, format, origin, hint);
	if (item === 'foreign') {
		return { skipped: [describeUnread(origin)] };
	}
	if (typeof item === 'string') {
		return item === 'damaged' && /\buid"?: /.test(rest.text) ? { skipped: [describeDamage(origin)] } : {};
	}
	const object = item.brief ?? item.object;
	const last = Object.hasOwn(lastFields, object.kind) ? lastFields[object.kind] : undefined;
	return last !== undefined && !item.brief && fieldOf(object, 'status', last) === undefined
		? { objects: [{ object, origin, detail: 'described' }], skipped: [describeCut(origin)] }
		: { objects: [item] };
}

/** Talos keeps the manifest of a static pod below `spec` of a resource of its own. */
function readTalosPod(text: string, { file, line }: Origin, node: string | undefined): SavedFile[] {
	const all = text.split(/\r?\n/);
	const first = all.indexOf('spec:') + 1;
	const indent = all[first]?.search(/\S/) ?? 0;
	const name = /^ {2,4}id: ([\w-]+)/m.exec(text)?.[1];
	async function* lines(): AsyncGenerator<readonly string[]> {
		yield all.slice(first).map(each => each.slice(indent));
	}
	return first > 0 && name !== undefined
		? [{ origin: { file, line: line + first }, node, path: `/etc/kubernetes/manifests/talos-${name}.yaml`, lines }]
		: [];
}

function describeCut({ file, line }: Origin): string {
	return t('{0}:{1}: the output is cut off, so objects or fields are missing.', file, line);
}

function describeDamage({ file, line }: Origin): string {
	return t('{0}:{1}: this object is not valid YAML or JSON, and was not read.', file, line);
}

export function describeUnread({ file, line }: Origin): string {
	return t('{0}:{1}: objects were not read, because they are not in the format of the Kubernetes API.', file, line);
}
