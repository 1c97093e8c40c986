import { encodingOf, unicodeOf } from './text-encoding.ts';

/** The text of a file, and the way back to its bytes. */
export interface FileText {
	/** Without the byte order mark, which editors hide and do not count in offsets. */
	readonly text: string;
	/** The bytes of a changed text. What was not changed has the bytes that it had in the file. */
	encode(text: string): Uint8Array;
}

/** A byte above ASCII in an unknown encoding is this plus its value: a private character, which no parser treats specially. */
const unknownBytes = 0xf700;

/** The text of a file that is only read: any encoding, with LF as its line end and no byte order marks. */
export function textOfFile(bytes: Uint8Array): string {
	return new TextDecoder(encodingOf(bytes).name).decode(bytes).replace(lineEnd, '\n').replaceAll('\n\uFEFF', '\n');
}

/** A transfer in text mode turns CR LF into CR CR LF. */
const lineEnd = /\r{0,3}\n|\r/g;

/**
 * The text of a file that may be written again. Decodes UTF-8 and UTF-16; of any other encoding, only ASCII is understood.
 * Line ends other than LF and CR LF become LF. Loses no byte.
 */
export function decodeFile(bytes: Uint8Array): FileText {
	const { name, markBytes } = unicodeOf(bytes);
	const mark = bytes.subarray(0, markBytes);
	const file = name === 'utf-8' ? decodeUtf8(bytes, mark) : decodeUtf16(bytes, mark, name === 'utf-16le');
	return /\r(?!\n)/.test(file.text) ? withLineFeeds(file) : file;
}

/** On the way back, a line gets the end that it had. A new or changed line gets that of the line before it. */
function withLineFeeds(file: FileText): FileText {
	const text = file.text.replace(lineEnd, '\n');
	return {
		text,
		encode(changed) {
			const ends = file.text.match(lineEnd) ?? [];
			const lines = text.split('\n');
			const placesOf = Map.groupBy([...ends.keys()].reverse(), at => lines[at]);
			let end = ends[0];
			const restored = changed.replace(/([^\n]*)(\n|$)/g, (_all, line: string, feed: string) => {
				end = ends[placesOf.get(line)?.pop() ?? -1] ?? end;
				return feed === '' ? line : `${line}${end}`;
			});
			return file.encode(restored);
		},
	};
}

function decodeUtf8(bytes: Uint8Array, mark: Uint8Array): FileText {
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
function decodeUtf16(bytes: Uint8Array, mark: Uint8Array, isLittleEndian: boolean): FileText {
	const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
	const units = new Uint16Array((bytes.length - mark.length) >> 1).map((_zero, at) =>
		view.getUint16(mark.length + 2 * at, isLittleEndian),
	);
	return {
		text: textOfUnits(units),
		encode(changed) {
			const content = new DataView(new ArrayBuffer(2 * changed.length));
			for (let at = 0; at < changed.length; at++) {
				content.setUint16(2 * at, changed.charCodeAt(at), isLittleEndian);
			}
			return joined([mark, new Uint8Array(content.buffer), bytes.subarray(mark.length + 2 * units.length)]);
		},
	};
}

function textOfUnits(units: Uint16Array): string {
	const maxArguments = 8192;
	let text = '';
	for (let at = 0; at < units.length; at += maxArguments) {
		text += String.fromCharCode(...units.subarray(at, at + maxArguments));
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
