import { escapeLine } from '../../base/escape.ts';
import { decodeText } from '../format/value-kind.ts';

/** Bytes for a terminal: text with control characters escaped, or hexadecimal. */
export function printable(bytes: Uint8Array): string {
	const text = decodeText(bytes);
	return text === undefined ? `0x${hexOfBytes(bytes)}` : escapeLine(text);
}

/** For JSON: `name` if the bytes are text, else `nameHex`, so that no byte is lost. */
export function bytesField(name: string, bytes: Uint8Array): Readonly<Record<string, string>> {
	const text = decodeText(bytes);
	return text === undefined ? { [`${name}Hex`]: hexOfBytes(bytes) } : { [name]: text };
}

function hexOfBytes(bytes: Uint8Array): string {
	return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('hex');
}
