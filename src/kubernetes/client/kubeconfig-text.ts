import { isUtf8 } from 'node:buffer';
import { readWithLimits } from '../../base/node/read-file.ts';

export interface KubeconfigText {
	/** Without a byte order mark. */
	readonly text: string;
	/** The bytes of a changed text, with the encoding and byte order mark of the file. */
	encode(text: string): Buffer;
}

/** Five thousand contexts with certificates have about 23 MB. */
const largestBytes = 128 * 1024 * 1024;

/** Reads UTF-8 and, like kubectl, UTF-16 with a byte order mark. Anything else is Latin-1, which keeps every byte. */
export async function readKubeconfigText(file: string): Promise<KubeconfigText> {
	const { bytes } = await readWithLimits(file, { maxBytes: largestBytes, isRegular: true });
	const [mark = ''] = /^(?:efbbbf|fffe|feff)/.exec(bytes.toString('hex', 0, 3)) ?? [];
	const isUtf16 = mark.length === 4 && bytes.length % 2 === 0;
	const encoding = isUtf16 ? 'utf16le' : isUtf8(bytes) ? 'utf8' : 'latin1';
	const ordered = (content: Buffer): Buffer => (isUtf16 && mark === 'feff' ? content.swap16() : content);
	return {
		text: ordered(bytes.subarray(mark.length / 2)).toString(encoding),
		encode: text => Buffer.concat([Buffer.from(mark, 'hex'), ordered(Buffer.from(text, encoding))]),
	};
}
