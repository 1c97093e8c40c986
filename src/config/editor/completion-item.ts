import { t } from '../../base/localize.ts';
import type { Range } from '../parse/source.ts';

export interface Completion {
	readonly label: string;
	readonly kind: 'field' | 'flag' | 'value' | 'skeleton';
	readonly insert: string;
	/** `insert` with tab stops, in the snippet syntax of VS Code. */
	readonly snippet?: string;
	/** Short text after the label. */
	readonly detail: string;
	/** Translated documentation. */
	readonly documentation?: string;
	readonly isDeprecated?: boolean;
	/** Opens completion again after this item was inserted: for the value of a key. */
	readonly asksForMore?: boolean;
}

export interface Completions {
	readonly range: Range;
	readonly items: readonly Completion[];
	/** A JSON schema also offers these fields. */
	readonly areOfFields?: boolean;
	/** The items depend on the typed text, so the editor must ask again after each key. */
	readonly isIncomplete?: boolean;
}

export function valueCompletion(value: string, isDefault: boolean): Completion {
	return { label: value, kind: 'value', insert: value, detail: isDefault ? t('default') : '' };
}

/** A tab stop of a snippet, with its proposed text. */
export function tabStop(index: number, text: string): string {
	return `\${${index}:${text.replace(/[$}\\]/g, '\\$&')}}`;
}

/** Both forms of a text with tab stops. */
export function withTabStops(snippet: string): Pick<Completion, 'insert' | 'snippet'> {
	const insert = snippet.replace(/\$\{\d+:((?:\\.|[^}\\])*)\}/g, (_stop, text: string) => text.replace(/\\(.)/g, '$1'));
	return { insert, snippet };
}
