import { textOfFile } from '../base/file-text.ts';
import { readWithLimits } from '../base/node/read-file.ts';

/** Reads a certificate or key file. Throws an error that names the file. */
export async function readPem(path: string | undefined): Promise<Buffer | undefined> {
	return path === undefined || path === '' ? undefined : pemOf((await readWithLimits(path)).bytes);
}

/** PEM in the encoding and with the line ends that OpenSSL reads. Anything else, such as DER, stays as it is. */
export function pemOf(bytes: Uint8Array): Buffer {
	const text = textOfFile(bytes);
	return text.includes('-----BEGIN ') ? Buffer.from(text) : Buffer.from(bytes);
}
