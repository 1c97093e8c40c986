import * as v from 'valibot';
import { flag, number, text, type Infer } from '../base/schema.ts';
import { path } from './yaml-path.ts';

export type PlainScalar = Infer<typeof scalar>;
const scalar = v.union([text, number, flag]);

export type PlainValue = PlainScalar | readonly PlainValue[] | { readonly [key: string]: PlainValue };
const value: v.GenericSchema<PlainValue> = v.lazy(() => v.union([scalar, v.array(value), v.record(text, value)]));

/** Lines that cause a syntax error: a Markdown code fence, a comment with `//`, a tab, or no space after a colon. */
export type StrayText = Infer<typeof stray>;
export const stray = v.picklist(['fence', 'comment', 'tab', 'colon']);

export type NewDocument = Infer<typeof newDocument>;
const newDocument = v.object({ apiVersion: text, kind: text });

const site = { document: text, path };
const occurrence = v.exactOptional(number);
const into = v.union([text, newDocument]);

/** Paths refer to the document before any edit. `occurrence` distinguishes duplicate keys, from 0. */
export type FixEdit = Infer<typeof edit>;
const edit = v.variant('kind', [
	v.object({ kind: v.literal('rename'), ...site, occurrence, to: text }),
	v.object({ kind: v.literal('set'), ...site, value: scalar }),
	/** Adds a key to the map at `path`; missing maps on the path are created. */
	v.object({ kind: v.literal('insert'), ...site, key: text, value }),
	/** Adds an item to a list, after the one at `path`. */
	v.object({ kind: v.literal('insertItem'), ...site, value }),
	v.object({ kind: v.literal('delete'), ...site, occurrence }),
	/** Moves a field with its comments to a map at another path. */
	v.object({
		kind: v.literal('move'),
		...site,
		/** Another document of the file, or a new one. */
		into,
		to: path,
		key: text,
		/** Number of fields directly after it that move with it. */
		following: v.exactOptional(number),
	}),
	/** Replaces a value of any type. */
	v.object({ kind: v.literal('replace'), ...site, value }),
	/** Starts a list item at the entry with this index in the map at `path`. */
	v.object({ kind: v.literal('insertDash'), ...site, entry: number }),
	/** Removes the dash of the list item at `path`, so that its fields belong to the item or key above. */
	v.object({ kind: v.literal('removeDash'), ...site }),
	/** Adds the `---` that is missing before the document. */
	v.object({ kind: v.literal('insertSeparator'), document: text }),
	/** Repairs such lines of the file. The only edit for a file with syntax errors. */
	v.object({ kind: v.literal('repairLines'), document: text, stray }),
	/** Converts a map of names to a list of `{name, value}`, or back. */
	v.object({ kind: v.literal('reshape'), ...site, to: v.picklist(['map', 'list']) }),
	/** Moves the comments at the start of the file below its first `---`. */
	v.object({ kind: v.literal('moveBelowSeparator'), document: text }),
	/** Deletes the document and its separator; its comments stay. */
	v.object({ kind: v.literal('deleteDocument'), document: text }),
]);

const fixSafety = v.object({
	/**
	 * `sameSettings`: the program gets the same settings before and after. `onlyResult`: the program refuses the text,
	 * which can mean only one thing. A misspelled key that the program ignores is neither: its fix activates a setting.
	 */
	reason: v.picklist(['sameSettings', 'onlyResult']),
	/** The program whose release must be known, such as `etcd`. Missing if the reason holds for all releases. */
	releaseOf: v.exactOptional(text),
});

/** A change to a file, as data. The editor and the command line apply it and keep comments and style. */
export type Fix = Infer<typeof fixShape>;
export const fixShape = v.object({
	/** Title in the editor's menu. */
	title: text,
	/** In order; all of them are applied or none. */
	edits: v.array(edit),
	/** Why `--fix` and Fix All may apply it. Without this, it is a quick fix that a person picks. */
	automatic: v.exactOptional(fixSafety),
});

/** Replaces a range of text: offsets in UTF-16 units, the end exclusive. */
export interface TextEdit {
	readonly start: number;
	readonly end: number;
	readonly text: string;
}
