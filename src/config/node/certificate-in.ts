import { textOfFile } from '../../base/file-text.ts';
import { certificateOf, parsePem } from '../../net/certificates.ts';
import type { Certificate } from '../../model/facts.ts';

/** The first certificate of a PEM file, or the embedded one of a kubeconfig with one user; undefined if there is none. */
export function certificateIn(bytes: Uint8Array): Certificate | undefined {
	try {
		const text = textOfFile(bytes);
		const [embedded, other] = text.matchAll(/^[ \t]*client-certificate-data: *([\w+/=]+)/gm);
		const [first] = parsePem(embedded?.[1] && !other ? Buffer.from(embedded[1], 'base64') : Buffer.from(text));
		return first && certificateOf(first);
	} catch {
		// A key or an invalid file, which other rules report.
		return undefined;
	}
}
