import { MiB } from '../../base/bytes.ts';
import { decodeFile, type FileText } from '../../base/file-text.ts';
import { readText, readWithLimits } from '../../base/node/read-file.ts';

/** Five thousand contexts with certificates have about 23 MB. */
const limits = { maxBytes: 128 * MiB, isRegular: true };

export async function readKubeconfigText(file: string): Promise<{ readonly text: string }> {
	return { text: await readText(file, limits) };
}

/** For a change that keeps all other bytes. */
export async function readKubeconfigToChange(file: string): Promise<FileText> {
	return decodeFile((await readWithLimits(file, limits)).bytes);
}
