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
	/** One of many possible values, such as a default. It is offered only while the value is empty. */
	readonly isProposal?: boolean;
	/** What the editor compares further typing with, in place of the label. */
	readonly filterText?: string;
}

export interface Completions {
	readonly range: Range;
	readonly items: readonly Completion[];
	/** A JSON schema also offers these fields. */
	readonly areOfFields?: boolean;
	/** Names that are valid here, but are no items because the file has them already. */
	readonly present?: readonly string[];
}

export function valueCompletion(value: string, isDefault: boolean): Completion {
	return { label: value, kind: 'value', insert: value, detail: isDefault ? t('default') : '' };
}

/** The known values of a setting, or else its default as a proposal. */
export function valueCompletions(values: readonly string[], usual: string | undefined): Completion[] {
	if (values.length === 0 && usual !== undefined) {
		return [{ ...valueCompletion(usual, true), isProposal: true }];
	}
	return values.map(value => valueCompletion(value, value === usual));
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
