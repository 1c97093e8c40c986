import { FileType, workspace, type Uri } from 'vscode';
import { formatBytes } from '../base/bytes.ts';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { decodeFile } from '../base/file-text.ts';
import { t } from '../base/localize.ts';
import { orAborted } from '../base/or-aborted.ts';

export interface UriLimits {
	readonly maxBytes?: number;
	/** Allows links, because the user selected the file. */
	readonly isNamed?: boolean;
}

/** Reads a regular file of at most `maxBytes` (default: 64 MiB). Throws `ExpectedError` for anything else. */
export async function readUri(uri: Uri, { maxBytes = 64 * 1024 * 1024, isNamed }: UriLimits = {}): Promise<Uint8Array> {
	const deadline = AbortSignal.timeout(60_000);
	try {
		const { size, type } = await orAborted(Promise.resolve(workspace.fs.stat(uri)), deadline);
		if ((isNamed ? type & ~FileType.SymbolicLink : type) !== FileType.File) {
			throw new Error(t('not a regular file'));
		}
		if (size > maxBytes) {
			throw new Error(t('larger than {0}', formatBytes(maxBytes)));
		}
		return await orAborted(Promise.resolve(workspace.fs.readFile(uri)), deadline);
	} catch (error) {
		throw new ExpectedError(t('Cannot read file {0}: {1}', workspace.asRelativePath(uri), messageOf(error)));
	}
}

export async function textOfUri(uri: Uri, limits?: UriLimits): Promise<string> {
	return decodeFile(await readUri(uri, limits)).text;
}

/** Reads text; `undefined` if the file is missing, too large, or not readable. */
export async function textIfReadable(uri: Uri, limits: UriLimits): Promise<string | undefined> {
	try {
		return await textOfUri(uri, limits);
	} catch {
		return undefined;
	}
}
