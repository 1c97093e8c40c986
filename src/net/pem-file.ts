import { readWithLimits } from '../base/node/read-file.ts';

/** Reads a certificate or key file. Throws an error that names the file. */
export async function readPem(path: string | undefined): Promise<Buffer | undefined> {
	return path === undefined || path === '' ? undefined : (await readWithLimits(path)).bytes;
}
