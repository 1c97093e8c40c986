import { t } from '../../base/localize.ts';
import type { Range } from '../parse/source.ts';

export interface Completion {
	readonly label: string;
	readonly kind: 'field' | 'flag' | 'value';
	readonly insert: string;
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
}

export function valueCompletion(value: string, isDefault: boolean): Completion {
	return { label: value, kind: 'value', insert: value, detail: isDefault ? t('default') : '' };
}
