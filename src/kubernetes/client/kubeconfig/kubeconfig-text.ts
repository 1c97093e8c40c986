import { stat } from 'node:fs/promises';
import { devNull } from 'node:os';
import { MiB } from '../../../base/bytes.ts';
import { decodeFile, type FileText } from '../../../base/file-text.ts';
import { readText, readWithLimits } from '../../../base/node/read-file.ts';

/** Five thousand contexts with certificates have about 23 MB. */
const limits = { maxBytes: 128 * MiB, isRegular: true };

/** A pipe, as in `--kubeconfig <(…)`, can be read only once. */
const piped = new Map<string, string>();

export async function readKubeconfigText(file: string): Promise<{ readonly text: string }> {
	const known = file === devNull ? '' : piped.get(file);
	if (known !== undefined) {
		return { text: known };
	}
	// The read reports why a file is not accessible.
	const isPipe = await stat(file).then(
		stats => stats.isFIFO(),
		() => false,
	);
	const text = await readText(file, { ...limits, isRegular: !isPipe });
	if (isPipe) {
		piped.set(file, text);
	}
	return { text };
}

/** For a change that keeps all other bytes. */
export async function readKubeconfigToChange(file: string): Promise<FileText> {
	return decodeFile((await readWithLimits(file, limits)).bytes);
}
