import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { PackedError } from '../../base/node/archive/member.ts';
import { textWithin } from '../../base/node/archive/packed-texts.ts';
import { walkPacked } from '../../base/node/archive/walk.ts';
import { packedFile } from '../../base/node/read-file.ts';
import { foldersToSkip, isConsidered, isOfInterest } from '../analysis/considered.ts';
import { isRelevant } from '../analysis/relevance.ts';
import type { SourceFile } from '../parse/index.ts';

const maxUnpackedBytes = 256 * 1024 * 1024;

/** Reads a compressed file, or the files of an archive like those of a folder. Adds to `skipped` why one was not read. */
export async function readPackedManifests(
	archive: string,
	skipped: string[],
	{ maxBytes, signal }: { readonly maxBytes: number; readonly signal: AbortSignal },
): Promise<SourceFile[]> {
	const files: SourceFile[] = [];
	await walkPacked(await packedFile(archive, signal), {
		signal,
		maxBytes: maxUnpackedBytes,
		opens: name =>
			!name.split('/').some(part => foldersToSkip.has(part)) &&
			(isConsidered(name.replace(/\.(?:gz|zst|xz|bz2)$/, '')) || /\.(?:tar|tgz|zip)\b/.test(name)),
		skip: ({ message }) => skipped.push(message),
		async visit(file) {
			const path = file.name === '' ? archive : `${archive}/${file.name}`;
			const text = await textWithin(file, maxBytes);
			if (text === undefined) {
				throw new PackedError(path, t('larger than {0} when unpacked', formatBytes(maxBytes)));
			}
			if (file.name === '' || (isOfInterest(path.replace(/\.(?:gz|zst)$/, ''), text) && isRelevant(text, path))) {
				files.push({ path, text, isPacked: true });
			}
		},
	});
	return files;
}
