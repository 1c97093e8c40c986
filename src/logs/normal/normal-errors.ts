import { withoutFields } from '../logged-errors.ts';
import type { RecurringError } from '../recurring-errors.ts';

import longestSeconds from './normal-errors.json' with { type: 'json' };

/** For each program and kind of error, how long it went on in a healthy run. `npm run reports` writes it. */
const normal: ReadonlyMap<string, number> = new Map(Object.entries(longestSeconds));

/** How long an error must go on: one that no healthy run has, and one that they have. Quorum defaults. */
const unknownMs = 10_000;
const knownMs = 40_000;
const kindWords = 6;

/** The program and the first words of its message, without names and numbers. */
export function nameKind(program: string, line: string): string {
	const [clause = ''] = withoutFields(line)
		.replace(/^Unhandled Error: /, '')
		.split(/: |, /, 1);
	const words = clause.split(' ').filter(word => /^[A-Za-z]+$/.test(word));
	return `${program}: ${words.slice(0, kindWords).join(' ')}`;
}

/** Whether healthy runs log such an error for about as long. Without times, only its kind decides. */
export function isNormalError(program: string, { line, first, last }: RecurringError): boolean {
	const seconds = normal.get(nameKind(program, line));
	if (first === undefined || last === undefined) {
		return seconds !== undefined;
	}
	return last - first < (seconds === undefined ? unknownMs : Math.max(knownMs, 2000 * seconds));
}
