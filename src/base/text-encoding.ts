export interface TextEncoding {
	/** A label of `TextDecoder`. */
	readonly name: 'utf-8' | 'utf-16le' | 'utf-16be' | 'gb18030' | 'latin1';
	/** Length of the byte order mark. */
	readonly markBytes: number;
}

/** The encoding of a file, from all of its bytes or from the first ones. */
export function encodingOf(bytes: Uint8Array): TextEncoding {
	const unicode = unicodeOf(bytes);
	return unicode.name === 'utf-8' && unicode.markBytes === 0 ? { name: guessed(bytes), markBytes: 0 } : unicode;
}

/** UTF-16 by its byte order mark or its zeros, otherwise UTF-8. */
export function unicodeOf(bytes: Uint8Array): TextEncoding {
	const [a, b, c] = bytes;
	if ((a === 0xff && b === 0xfe) || (a === 0xfe && b === 0xff)) {
		return { name: a === 0xff ? 'utf-16le' : 'utf-16be', markBytes: 2 };
	}
	if (a === 0xef && b === 0xbb && c === 0xbf) {
		return { name: 'utf-8', markBytes: 3 };
	}
	return { name: isUtf16(bytes, 0) ? 'utf-16le' : isUtf16(bytes, 1) ? 'utf-16be' : 'utf-8', markBytes: 0 };
}

const sampleBytes = 2048;

/** In UTF-16, the high byte of ASCII is zero. Binary files also have pairs of zeros. */
function isUtf16(bytes: Uint8Array, lowAt: 0 | 1): boolean {
	const units = Math.min(bytes.length, sampleBytes) >> 1;
	let ascii = 0;
	for (let at = 0; at < 2 * units; at += 2) {
		const [low = 0, high] = [bytes[at + lowAt], bytes[at + 1 - lowAt]];
		if (high === 0 && low < 0x09) {
			return false;
		}
		ascii += high === 0 && low < 0x7f ? 1 : 0;
	}
	return ascii > 1 && ascii >= units / 3;
}

/** UTF-8 with some damaged bytes stays UTF-8. Chinese characters are pairs of high bytes; accents mostly stand alone. */
function guessed(bytes: Uint8Array): TextEncoding['name'] {
	const text = new TextDecoder().decode(bytes, { stream: true });
	const first = text.indexOf('\uFFFD');
	if (first < 0) {
		return 'utf-8';
	}
	const others = text.slice(Math.max(0, first - 65_536), first + 65_536).replace(/[\0-\x7f]+/g, '');
	if (others.replaceAll('\uFFFD', '').length >= others.length * 0.75) {
		return 'utf-8';
	}
	let [paired, alone] = [0, 0];
	for (let at = 0; at < bytes.length; at++) {
		if ((bytes[at] ?? 0) >= 0x80) {
			[paired, alone] = (bytes[++at] ?? 0) >= 0x80 ? [paired + 1, alone] : [paired, alone + 1];
		}
	}
	return paired > 1 && paired > 2 * alone ? 'gb18030' : 'latin1';
}
