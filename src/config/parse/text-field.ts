import type { Range } from './source.ts';
import type { Word } from '../../base/shell/shell-words.ts';

/** The content of a line-based file, as a tree of fields with ranges. */
export type TextNode =
	| { readonly kind: 'text'; readonly text: string; readonly range: Range }
	| { readonly kind: 'words'; readonly words: readonly Word[] }
	| { readonly kind: 'fields'; readonly fields: readonly TextField[] };

export interface TextField {
	readonly key: string;
	readonly keyRange: Range;
	readonly value: TextNode;
}
