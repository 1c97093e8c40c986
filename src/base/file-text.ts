/** The text of a file, and the way back to its bytes. */
export interface FileText {
	/** Without the byte order mark, which editors hide and do not count in offsets. */
	readonly text: string;
	/** The bytes of a changed text. What was not changed has the bytes that it had in the file. */
	encode(text: string): Uint8Array;
}

/** A byte above ASCII in an unknown encoding is this plus its value: a private character, which no parser treats specially. */
const unknownBytes = 0xf700;

/** Decodes UTF-8, and UTF-16 with a byte order mark. Of any other encoding, only ASCII is understood. Loses no byte. */
export function decodeFile(bytes: Uint8Array): FileText {
	const isLittleEndian = bytes[0] === 0xff && bytes[1] === 0xfe;
	if (isLittleEndian || (bytes[0] === 0xfe && bytes[1] === 0xff)) {
		return decodeUtf16(bytes, isLittleEndian);
	}
	const mark = bytes.subarray(0, bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 3 : 0);
	const content = bytes.subarray(mark.length);
	const utf8 = new TextEncoder();
	const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(content);
	if (!text.includes('\uFFFD') || isSameBytes(utf8.encode(text), content)) {
		return { text, encode: changed => joined([mark, utf8.encode(changed)]) };
	}
	const encodeRun = (run: string, index: number): Uint8Array =>
		index % 2 === 0 ? utf8.encode(run) : Uint8Array.from(run, char => char.charCodeAt(0) - unknownBytes);
	return {
		text: textOfUnits(Uint16Array.from(content, byte => (byte < 0x80 ? byte : unknownBytes + byte))),
		encode: changed => joined([mark, ...changed.split(/([\uF780-\uF7FF]+)/).map(encodeRun)]),
	};
}

/** `TextDecoder` would replace half of a surrogate pair, and a last single byte. */
function decodeUtf16(bytes: Uint8Array, isLittleEndian: boolean): FileText {
	const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
	const units = new Uint16Array((bytes.length >> 1) - 1).map((_zero, at) => view.getUint16(2 + 2 * at, isLittleEndian));
	return {
		text: textOfUnits(units),
		encode(changed) {
			const content = new DataView(new ArrayBuffer(2 * changed.length));
			for (let at = 0; at < changed.length; at++) {
				content.setUint16(2 * at, changed.charCodeAt(at), isLittleEndian);
			}
			return joined([bytes.subarray(0, 2), new Uint8Array(content.buffer), bytes.subarray(2 + 2 * units.length)]);
		},
	};
}

function textOfUnits(units: Uint16Array): string {
	const mostArguments = 8192;
	let text = '';
	for (let at = 0; at < units.length; at += mostArguments) {
		text += String.fromCharCode(...units.subarray(at, at + mostArguments));
	}
	return text;
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
	const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
	let at = 0;
	for (const part of parts) {
		whole.set(part, at);
		at += part.length;
	}
	return whole;
}

export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
	return a.length === b.length && a.every((byte, at) => byte === b[at]);
}
