import { Disposable, Uri, workspace } from 'vscode';
import { findInFolders } from '../../config/parse/doubts.ts';
import { kustomizationNames, Kustomizations, maxKustomizationBytes } from '../../config/parse/kustomizations.ts';
import type { SourceFile } from '../../config/parse/source.ts';
import { textIfReadable } from '../read-uri.ts';
import { filesFrom, foldersUpTo } from './list-files.ts';
import { isNear } from './ours.ts';

/**
 * What the folders and the kustomizations around a file say against its being final. The kustomizations above it are read at
 * once. Those elsewhere in the workspace, which can use it as a base, take a search that no marker waits for.
 */
export class Surroundings {
	readonly #changed: () => void;
	readonly #watching: Disposable;
	/** By the folder of a file. */
	readonly #above = new Map<string, Promise<Kustomizations>>();
	/** By workspace folder. */
	readonly #searches = new Map<string, { found?: Kustomizations }>();

	constructor(changed: () => void) {
		this.#changed = changed;
		const watcher = workspace.createFileSystemWatcher(`**/{${kustomizationNames.join(',')}}`);
		const forget = () => {
			this.#above.clear();
			this.#searches.clear();
			changed();
		};
		this.#watching = Disposable.from(
			watcher,
			watcher.onDidCreate(forget),
			watcher.onDidChange(forget),
			watcher.onDidDelete(forget),
			workspace.onDidChangeWorkspaceFolders(forget),
		);
	}

	async createSource(uri: Uri, text: string): Promise<SourceFile> {
		const top = workspace.getWorkspaceFolder(uri)?.uri;
		const above = isNear(uri) ? await this.#readAbove(Uri.joinPath(uri, '..'), top) : undefined;
		const doubt =
			above?.findDoubt(uri.path, text) ??
			(top && isNear(uri) ? this.#search(top)?.findDoubt(uri.path, text) : undefined) ??
			(top && findInFolders(workspace.asRelativePath(uri, false), text));
		return { path: uri.toString(), text, ...(doubt && { doubt }) };
	}

	dispose(): void {
		this.#watching.dispose();
	}

	#readAbove(folder: Uri, top: Uri | undefined): Promise<Kustomizations> {
		// As on the command line, two folders above count in any case.
		const highest = Uri.joinPath(top ?? folder, '../..');
		const names = (each: Uri) => kustomizationNames.map(name => Uri.joinPath(each, name));
		const read = this.#above.get(folder.toString()) ?? readKustomizations(foldersUpTo(folder, highest).flatMap(names));
		this.#above.set(folder.toString(), read);
		return read;
	}

	#search(top: Uri): Kustomizations | undefined {
		const search = this.#searches.get(top.toString()) ?? {};
		if (!this.#searches.has(top.toString())) {
			this.#searches.set(top.toString(), search);
			const isKustomization = (path: string) => kustomizationNames.some(name => path.endsWith(`/${name}`));
			void filesFrom(top, top, isKustomization).then(async ({ files }) => {
				search.found = await readKustomizations(files);
				if (files.length > 0) {
					this.#changed();
				}
			});
		}
		return search.found;
	}
}

async function readKustomizations(uris: readonly Uri[]): Promise<Kustomizations> {
	const files = uris.map(async uri => {
		const text = await textIfReadable(uri, { maxBytes: maxKustomizationBytes });
		return text === undefined ? [] : [{ path: uri.path, label: workspace.asRelativePath(uri), text }];
	});
	return new Kustomizations((await Promise.all(files)).flat());
}
