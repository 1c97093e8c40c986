import { StringDecoder } from 'node:string_decoder';
import { encodingOf } from '../text-encoding.ts';

/** Longer lines are truncated: they come from damaged files or contain whole requests. */
const longestLine = 1024 * 1024;
const pieceBytes = 32 * 1024;

/** Decodes a text of any size and encoding into batches of lines, with limited memory. */
export async function* linesIn(source: AsyncIterable<Uint8Array>): AsyncGenerator<readonly string[]> {
	let decode: ((bytes: Uint8Array) => string) | undefined;
	let end: string | undefined;
	let rest = '';
	let isCut = false;
	for await (const bytes of piecesOf(source)) {
		decode ??= decoderOf(bytes);
		const piece = decode(bytes);
		// Otherwise, the beginning of a long line would be copied and searched again for each piece.
		if (!piece.includes('\n') && !piece.includes('\r') && (isCut || rest.length + piece.length <= longestLine)) {
			rest = isCut ? '' : rest + piece;
			continue;
		}
		const text = `${rest}${piece}`;
		end ??= lineEndOf(text);
		const lines = (end === '\r' ? text.replaceAll('\n', '\r') : text).split(end ?? '\n');
		rest = lines.pop() ?? '';
		if (isCut && lines.length > 0) {
			lines.shift();
			isCut = false;
		}
		yield text.includes('\r') || text.includes('\uFEFF') ? lines.map(trimmed) : lines;
		if (rest.length > longestLine) {
			if (!isCut) {
				yield [rest];
			}
			rest = '';
			isCut = true;
		}
	}
	if (rest !== '' && !isCut) {
		yield [trimmed(rest)];
	}
}

/** Among lines that end with LF, a CR alone is from a progress bar. Undefined before the first line end. */
function lineEndOf(text: string): string | undefined {
	const feed = text.indexOf('\n');
	if (feed >= 0 && feed < text.length - 1) {
		return '\n';
	}
	return /\r[^\r\n]/.test(text) ? '\r' : feed < 0 ? undefined : '\n';
}

/** Files that were joined have a byte order mark each. */
function trimmed(line: string): string {
	return line.replace(/^\uFEFF|\r{1,3}$/g, '');
}

/** A line that is kept keeps its whole piece in memory, and large strings are freed late. */
async function* piecesOf(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
	for await (const chunk of source) {
		for (let at = 0; at < chunk.length; at += pieceBytes) {
			yield chunk.subarray(at, at + pieceBytes);
		}
	}
}

function decoderOf(head: Uint8Array): (bytes: Uint8Array) => string {
	const { name, markBytes } = encodingOf(head);
	if (name !== 'utf-8') {
		const decoder = new TextDecoder(name);
		return bytes => decoder.decode(bytes, { stream: true });
	}
	// Faster than `TextDecoder`.
	const decoder = new StringDecoder();
	return bytes => decoder.write(bytes === head ? bytes.subarray(markBytes) : bytes);
}
