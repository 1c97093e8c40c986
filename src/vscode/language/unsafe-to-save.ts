import { workspace, type TextDocument } from 'vscode';
import { messageOf } from '../../base/errors.ts';
import { isSameBytes } from '../../base/file-text.ts';
import { t } from '../../base/localize.ts';
import { readUri } from '../read-uri.ts';

/** VS Code cancels a Fix All that is still waiting when it next asks for actions, so a safe file is not read again. */
const safeStates = new WeakMap<TextDocument, string>();

/**
 * Why an edit would change other bytes of the file: VS Code saves the whole text, with one kind of line end and without the
 * bytes that it could not decode. Undefined if it would not, or if the user's own changes will be saved anyway.
 */
export async function whyUnsafeToSave(document: TextDocument): Promise<string | undefined> {
	const { uri, encoding, version } = document;
	if (document.isDirty || document.isUntitled || workspace.fs.isWritableFileSystem(uri.scheme) !== true) {
		return undefined;
	}
	const state = `${version} ${encoding}`;
	const reason = safeStates.get(document) === state ? undefined : await findLoss(document);
	if (reason === undefined) {
		safeStates.set(document, state);
	}
	return reason;
}

async function findLoss({ uri, encoding }: TextDocument): Promise<string | undefined> {
	const bytes = await readUri(uri, { isNamed: true }).catch((error: unknown) => messageOf(error));
	if (typeof bytes === 'string') {
		return bytes;
	}
	const name = workspace.asRelativePath(uri);
	const text = await workspace.decode(bytes, { encoding });
	if (!isSameBytes(await workspace.encode(text, { encoding }), bytes)) {
		return t(
			'{0} is not valid {1}, so saving it would destroy characters. Reopen it with its encoding.',
			name,
			encoding,
		);
	}
	return new Set(text.match(/\r\n|\r|\n/g)).size > 1
		? t('{0} has mixed line ends, which saving would change. Save it first.', name)
		: undefined;
}
