import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { decodeValue, type Reveal } from '../format/decoded-value.ts';
import { valueKindOf } from '../format/value-kind.ts';
import { hiddenWords } from '../format/value-secrets.ts';
import { escapeLine } from '../../base/escape.ts';
import { bytesField } from './printable.ts';
import type { Row } from './subcommand.ts';

/** Maximum length of a value in a list. */
const maxCharacters = 200;

/** A value in one line, or a complete object. Secrets are hidden unless `reveal` is set. */
export function shownValue(key: Uint8Array, value: Uint8Array, reveal: Reveal = false): Row {
	const about = valueKindOf(value);
	const { object, isHidden, format, text, what } = decodeValue(key, value, reveal);
	const isLine = format === 'text' || format === 'json';
	const line = about.kind === 'kubernetes' ? `${about.apiVersion} ${about.type}` : isLine ? oneLine(text) : what;
	return {
		valueKind: { ...about },
		...(object && { object }),
		shownValue: isHidden && (object || !isLine) ? hiddenWords() : format === 'hex' ? `0x${hexStart(value)}` : line,
	};
}

/** A single value, both as stored and decoded. */
export function wholeValue(key: Uint8Array, value: Uint8Array, reveal: Reveal = false): Row {
	const { object, isHidden, text, what, notes } = decodeValue(key, value, reveal);
	return {
		valueBytes: value.length,
		valueKind: { ...valueKindOf(value) },
		...(!isHidden && bytesField('value', value)),
		...(object && { object }),
		shownWhat: [
			what,
			...notes,
			...(isHidden
				? [
						forFrontEnd({
							commandLine: t('Secrets are hidden. Use --reveal to show them.'),
							editor: t('Secrets are hidden.'),
						}),
					]
				: []),
		],
		shownText: text,
	};
}

function oneLine(text: string): string {
	return escapeLine(text.slice(0, maxCharacters).replace(/\n\s*/g, ' '));
}

function hexStart(value: Uint8Array): string {
	return Buffer.from(value.subarray(0, maxCharacters / 2)).toString('hex');
}
