/** Parses a boolean like `strconv.ParseBool`; undefined if it is invalid. */
export function goBoolean(text: string | undefined): boolean | undefined {
	if (/^(?:1|t|T|true|True|TRUE)$/.test(text ?? '')) {
		return true;
	}
	return /^(?:0|f|F|false|False|FALSE)$/.test(text ?? '') ? false : undefined;
}

/** Parses an integer like `strconv.ParseInt` with base 0: prefix for the base, underscores between digits. */
export function goInteger(text: string): bigint | undefined {
	const pattern = /^([-+]?)(0x(?:_?[0-9a-f])+|0b(?:_?[01])+|0o(?:_?[0-7])+|0(?:_?[0-7])*|[1-9](?:_?\d)*)$/i;
	const [, sign, digits] = pattern.exec(text) ?? [];
	if (digits === undefined) {
		return undefined;
	}
	const plain = digits.replaceAll('_', '');
	const value = BigInt(/^0[0-7]+$/.test(plain) ? `0o${plain.slice(1)}` : plain);
	return sign === '-' ? -value : value;
}

/** `goInteger` for arithmetic: exact up to 2^53. */
export function goNumber(text: string | undefined): number | undefined {
	const value = goInteger(text ?? '');
	return value === undefined ? undefined : Number(value);
}
