import * as v from 'valibot';
import { number, text, texts, type Infer } from '../../base/schema.ts';
import { path } from '../yaml-path.ts';

/** The wrong value of a field, and the one that a cause knows to fit. */
export type Replacement = Infer<typeof replacement>;
const replacement = v.object({ from: v.union([text, number]), to: v.union([text, number]) });

const objectName = { kindName: text, namespace: v.exactOptional(text), name: text };

/** What a problem is about. A file is identified by its document. */
export type Subject = Infer<typeof subjectShape>;
export const subjectShape = v.variant('kind', [
	v.object({ kind: v.literal('cluster') }),
	v.object({ kind: v.literal('member'), id: v.exactOptional(text), name: v.exactOptional(text), endpoint: text }),
	v.object({ kind: v.literal('file'), document: text }),
	v.object({ kind: v.literal('object'), apiVersion: text, ...objectName }),
]);

/** Where a problem can be fixed, in terms of the cluster: never a file or line. */
export type Anchor = Infer<typeof anchorShape>;
export const anchorShape = v.variant('kind', [
	v.object({
		kind: v.literal('flag'),
		component: text,
		/** In order of preference: the first flag that the file sets is used. */
		flags: texts,
		/** Name of the member; if missing, the flag is searched in any file of the component. */
		member: v.exactOptional(text),
		/** The first flag is the fault, as the member has it. A file without that flag, or with another value, is not its place. */
		running: v.exactOptional(v.object({ value: v.exactOptional(text) })),
		/** Set if only one file is meant. */
		document: v.exactOptional(text),
	}),
	v.object({ kind: v.literal('image'), component: text, member: v.exactOptional(text) }),
	v.object({
		kind: v.literal('field'),
		document: text,
		path,
		part: v.picklist(['key', 'value']),
		occurrence: v.exactOptional(number),
	}),
	/** A field of a Kubernetes object, in a file that describes it. */
	v.object({
		kind: v.literal('object-field'),
		/** API group; empty for the core group. */
		group: text,
		...objectName,
		path,
		replacement: v.exactOptional(replacement),
	}),
	/** A YAML error; `index` refers to the errors of the document. */
	v.object({ kind: v.literal('syntax'), document: text, index: number }),
]);

/** Lines and columns are 1-based, the end exclusive, columns in UTF-16 units. */
export type Location = Infer<typeof locationShape>;
export const locationShape = v.object({
	file: text,
	line: number,
	column: number,
	endLine: number,
	endColumn: number,
});
