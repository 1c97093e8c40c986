import { parse, stringify } from 'lossless-json';

/** `JSON.parse`, but integers beyond 2^53 become bigints. Throws `SyntaxError`. */
export function parseExactJson(text: string): unknown {
	// The library is several times slower, and such numbers are rare.
	return /(?<![\w".])\d{16}/.test(text) ? parse(text, null, numberOf) : JSON.parse(text);
}

/** `JSON.stringify`, but bigints are written with all their digits. */
export function exactJsonText(value: object): string {
	try {
		return JSON.stringify(value);
	} catch (error) {
		if (error instanceof TypeError) {
			return stringify(value) ?? '';
		}
		throw error;
	}
}

function numberOf(digits: string): number | bigint {
	const value = Number(digits);
	return /^-?\d+$/.test(digits) && !Number.isSafeInteger(value) ? BigInt(digits) : value;
}
