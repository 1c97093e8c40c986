import { certificateOf, parsePem } from '../../net/certificates.ts';
import type { Certificate } from '../../model/facts.ts';

/** The first certificate of a PEM file; undefined if there is none. */
export function certificateIn(bytes: Uint8Array): Certificate | undefined {
	try {
		const [first] = parsePem(Buffer.from(bytes));
		return first && certificateOf(first);
	} catch {
		// A key or an invalid file, which other rules report.
		return undefined;
	}
}
