import type { ConfigScalar } from '../../model/facts.ts';
import { goBoolean } from '../../base/formats/go-values.ts';

/** Lower case, upper case or capitalized: not `yEs`. */
const bools = new Set(
	['y', 'yes', 'on', 'n', 'no', 'off', 'true', 'false'].flatMap(word => [
		word,
		word.toUpperCase(),
		word.charAt(0).toUpperCase() + word.slice(1),
	]),
);

/** Whether a plain scalar of type `bool` is true. */
export function isTrue(source: string): boolean {
	return /^(?:y|yes|on|true)$/i.test(source);
}

/** What the author of a file means by a boolean of YAML 1.1 or of Go; undefined for other text. Other rules judge the spelling. */
export function switchOf(text: string | undefined): boolean | undefined {
	const word = text?.trim().toLowerCase() ?? '';
	return bools.has(word) ? isTrue(word) : goBoolean(word);
}

/** Type of a plain scalar in YAML 1.1, which Kubernetes and etcd use. */
export function plainScalarType(source: string): ConfigScalar['type'] {
	if (source === '' || /^(?:~|null|Null|NULL)$/.test(source)) {
		return 'null';
	}
	if (bools.has(source)) {
		return 'bool';
	}
	if (!/^[-+.\d_]/.test(source)) {
		return 'string';
	}
	const digits = source.replaceAll('_', '');
	const isWhole = /^[-+]?(?:0|[1-9]\d*|0o?[0-7]+|0x[0-9a-fA-F]+|0b[01]+)$/.test(digits) && /^[-+]?\d/.test(source);
	if (isWhole && Math.abs(plainInt(digits)) < 2 ** 64) {
		return 'int';
	}
	// `1e400` exceeds a float and is a string.
	return (/^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/.test(digits) && Number.isFinite(Number(digits))) ||
		/^(?:[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/.test(source)
		? 'float'
		: 'string';
}

/** Value of a plain scalar of type `int`; a leading zero means octal. */
export function plainInt(source: string): number {
	const [, sign, digits = ''] = /^([-+]?)(.*)$/.exec(source.replaceAll('_', '')) ?? [];
	const value = /^0[0-7]+$/.test(digits) ? parseInt(digits, 8) : Number(digits);
	return sign === '-' ? -value : value;
}
