import type { DocumentId } from './values.ts';
import type { YamlPath } from './yaml-path.ts';

/** A change to a file, as data. The editor and the command line apply it and keep comments and style. */
export interface Fix {
	/** Title in the editor's menu. */
	readonly title: string;
	/** In order; all of them are applied or none. */
	readonly edits: readonly FixEdit[];
	/** Why `--fix` and Fix All may apply it. Without this, it is a quick fix that a person picks. */
	readonly automatic?: FixSafety;
}

export interface FixSafety {
	/**
	 * `sameSettings`: the program gets the same settings before and after. `onlyResult`: the program refuses the text,
	 * which can mean only one thing. A misspelled key that the program ignores is neither: its fix activates a setting.
	 */
	readonly reason: 'sameSettings' | 'onlyResult';
	/** The program whose release must be known, such as `kubeadm` or `etcd`. Missing if the reason holds for all releases. */
	readonly releaseOf?: string;
}

/** Paths refer to the document before any edit. `occurrence` distinguishes duplicate keys, from 0. */
export type FixEdit = { readonly document: DocumentId } & (
	| { readonly kind: 'rename'; readonly path: YamlPath; readonly occurrence?: number; readonly to: string }
	| { readonly kind: 'set'; readonly path: YamlPath; readonly value: PlainScalar }
	/** Adds a key to the map at `path`; missing maps on the path are created. */
	| { readonly kind: 'insert'; readonly path: YamlPath; readonly key: string; readonly value: PlainValue }
	/** Adds an item to a list, after the one at `path`. */
	| { readonly kind: 'insertItem'; readonly path: YamlPath; readonly value: PlainValue }
	| { readonly kind: 'delete'; readonly path: YamlPath; readonly occurrence?: number }
	/** Moves a field with its comments to a map at another path. */
	| {
			readonly kind: 'move';
			readonly path: YamlPath;
			/** Another document of the file, or a new one. */
			readonly into: DocumentId | NewDocument;
			readonly to: YamlPath;
			readonly key: string;
			/** Number of fields directly after it that move with it. */
			readonly following?: number;
	  }
	/** Replaces a value of any type. */
	| { readonly kind: 'replace'; readonly path: YamlPath; readonly value: PlainValue }
	/** Starts a list item at the entry with this index in the map at `path`. */
	| { readonly kind: 'insertDash'; readonly path: YamlPath; readonly entry: number }
	/** Removes the dash of the list item at `path`, so that its fields belong to the item or key above. */
	| { readonly kind: 'removeDash'; readonly path: YamlPath }
	/** Adds the `---` that is missing before the document. */
	| { readonly kind: 'insertSeparator' }
	/** Repairs all such lines of the file. The only edit for a file with syntax errors. */
	| { readonly kind: 'repairLines'; readonly stray: StrayText }
	/** Converts a map of names to a list of `{name, value}`, or back. */
	| { readonly kind: 'reshape'; readonly path: YamlPath; readonly to: 'map' | 'list' }
	/** Deletes the document and its separator; its comments stay. */
	| { readonly kind: 'deleteDocument' }
);

/** Lines that cause a syntax error: a Markdown code fence, or a comment with `//`. */
export type StrayText = 'fence' | 'comment';

export interface NewDocument {
	readonly apiVersion: string;
	readonly kind: string;
}

export type PlainScalar = string | number | boolean;

export type PlainValue = PlainScalar | readonly PlainValue[] | { readonly [key: string]: PlainValue };

/** Replaces a range of text: offsets in UTF-16 units, the end exclusive. */
export interface TextEdit {
	readonly start: number;
	readonly end: number;
	readonly text: string;
}
