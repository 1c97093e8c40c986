import { EventEmitter, type TextDocument } from 'vscode';
import { memoize } from '../../base/memoize.ts';
import type { ParsedFile } from '../../config/parse/index.ts';
import { findPatchFiles, readPatchDirectory } from '../../config/patches/find-patches.ts';
import type { App } from '../app.ts';
import { FindTogether } from '../language/find-together.ts';

/** Watches the saved files from the first call on. */
export const watchPatchFiles = memoize(({ log, editing }: App) => {
	const changed = editing.own(new EventEmitter<void>());
	const noCertificates = () => Promise.resolve([]);
	const finder = editing.own(new FindTogether(log, editing.understood, noCertificates, () => changed.fire()));
	return { finder, onDidChange: changed.event };
});

/** The patches that a kubeadm file names, with their unsaved changes. */
export async function readPatchFiles(app: App, document: TextDocument, file: ParsedFile): Promise<ParsedFile[]> {
	const namesPatches = file.configs.some(each => readPatchDirectory(each) !== undefined);
	return namesPatches ? findPatchFiles([file], await watchPatchFiles(app).finder.around(document, file)) : [];
}
