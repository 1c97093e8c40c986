import { escapeLine } from '../../base/escape.ts';
import { t } from '../../base/localize.ts';
import { decodeValue } from '../../storage/format/decoded-value.ts';
import { withoutSecretFields } from '../../storage/format/value-secrets.ts';

/** The number of some keys, and the printable names of the first ones. */
export interface KeyList {
	readonly count: number;
	readonly names: readonly string[];
}

/** Quorum default: a longer list is not read. */
export const maxListedKeys = 100;
const maxCharacters = 300;

export function countKeys(count: number): string {
	return t('{0} {0|key|keys}', count);
}

/** One line for each key. */
export function listKeys({ count, names }: KeyList): string[] {
	return count > names.length ? [...names, t('and {0} more', count - names.length)] : [...names];
}

/** The first keys, for a sentence. */
export function nameKeys({ count, names }: KeyList): string {
	return listKeys({ count, names: names.slice(0, 5) }).join(', ');
}

/** Whether a value must stay out of plans and journals. */
export function hasSecret(key: string, value: string): boolean {
	const encoder = new TextEncoder();
	return decodeValue(encoder.encode(key), encoder.encode(value)).isHidden || withoutSecretFields(value) !== value;
}

/** The beginning of a value in one line, without its secrets. */
export function previewValue(key: Uint8Array, value: Uint8Array): string {
	const { format, what, text, object } = decodeValue(key, value);
	if (object || format === 'hex' || format === 'none') {
		return `(${what})`;
	}
	const line = escapeLine(format === 'json' ? text.replace(/\n */g, ' ') : text);
	return line.length > maxCharacters ? `${line.slice(0, maxCharacters)}…` : line;
}
