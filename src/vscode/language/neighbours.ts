import { Disposable, EventEmitter, Uri, workspace, type TextDocument } from 'vscode';
import { isHeldAgainstOthers } from '../../config/lint/lint-together.ts';
import { foldersToSkip, isConsidered, isOfInterest } from '../../config/analysis/considered.ts';
import { isRelevant } from '../../config/analysis/relevance.ts';
import { parseFile, type ParsedFile } from '../../config/parse/index.ts';
import type { Log } from '../log.ts';
import { textIfReadable } from '../read-uri.ts';
import type { YieldToEventLoop } from './event-loop.ts';
import { filesFrom, maxFiles } from './list-files.ts';
import { isNear } from './ours.ts';
import type { Understood } from './understood.ts';

/** Limits the rules' run time, which grows with the square of the number of files. */
const maxHeld = 300;
/** Larger files would block the editor during parsing. */
const maxBytes = 64 * 1024;
const atOnce = 16;

/**
 * The workspace files near open ones, as saved on disk; for a file outside the workspace, those in its folder. Files are
 * listed and read once, and again after a change. Links are not followed.
 */
export class Neighbours {
	readonly #log: Log;
	readonly #understood: Understood;
	readonly #changed = new EventEmitter<void>();
	readonly onDidChange = this.#changed.event;
	readonly #listeners: Disposable;
	readonly #listed = new Map<string, readonly Uri[]>();
	/** Includes undefined for other files, so that they are not read again. */
	readonly #read = new Map<string, ParsedFile | undefined>();

	constructor(log: Log, understood: Understood) {
		this.#understood = understood;
		this.#log = log;
		const watcher = workspace.createFileSystemWatcher('**/*');
		this.#listeners = Disposable.from(
			this.#changed,
			watcher,
			watcher.onDidCreate(uri => this.#forget(uri, true)),
			watcher.onDidDelete(uri => this.#forget(uri, true)),
			watcher.onDidChange(uri => this.#forget(uri, false)),
			understood.onDidChange(() => {
				this.#read.clear();
				this.#changed.fire();
			}),
			workspace.onDidChangeWorkspaceFolders(() => this.#listed.clear()),
		);
	}

	/** The files to compare, without the open ones. */
	async of(documents: readonly TextDocument[], yieldToEventLoop: YieldToEventLoop): Promise<ParsedFile[]> {
		const open = new Set(workspace.textDocuments.map(({ uri }) => uri.toString()));
		const found = new Map<string, Uri>();
		for (const { uri } of documents.filter(document => isNear(document.uri))) {
			for (const each of await this.#beside(uri, yieldToEventLoop)) {
				found.set(each.toString(), each);
			}
		}
		const uris = [...found.values()].filter(uri => !open.has(uri.toString())).slice(0, maxFiles);
		await this.#readAll(
			uris.filter(uri => !this.#read.has(uri.toString())),
			yieldToEventLoop,
		);
		return uris.flatMap(uri => this.#read.get(uri.toString()) ?? []).slice(0, maxHeld);
	}

	dispose(): void {
		this.#listeners.dispose();
	}

	/** A deleted path can be a folder with listed files. */
	#forget(uri: Uri, isOther: boolean): void {
		const key = uri.toString();
		if (uri.path.split('/').some(step => foldersToSkip.has(step))) {
			return;
		}
		const wasRead = this.#read.delete(key);
		if (isOther) {
			this.#listed.clear();
			[...this.#read.keys()].filter(each => each.startsWith(`${key}/`)).forEach(each => this.#read.delete(each));
		}
		if (wasRead || isOther || /\.(?:crt|cer|pem)$/.test(uri.path)) {
			this.#changed.fire();
		}
	}

	async #beside(uri: Uri, yieldToEventLoop: YieldToEventLoop): Promise<readonly Uri[]> {
		const folder = Uri.joinPath(uri, '..');
		const top = workspace.getWorkspaceFolder(uri)?.uri;
		const key = (top ?? folder).toString();
		const known = this.#listed.get(key);
		if (known) {
			return known;
		}
		const { files, isWhole } = await filesFrom(folder, top, isConsidered, yieldToEventLoop);
		// Changes during this run are not included, but they trigger a new run.
		await yieldToEventLoop();
		this.#listed.set(key, files);
		if (!isWhole) {
			this.#log.info(`${key} is large: only the ${files.length} nearest files are held against each other.`);
		}
		return files;
	}

	async #readAll(uris: readonly Uri[], yieldToEventLoop: YieldToEventLoop): Promise<void> {
		for (let from = 0; from < uris.length; from += atOnce) {
			const some = uris.slice(from, from + atOnce);
			const texts = await Promise.all(some.map(uri => textIfReadable(uri, { maxBytes })));
			for (const [index, uri] of some.entries()) {
				await yieldToEventLoop();
				const path = uri.toString();
				const text = texts[index] ?? '';
				const file =
					isRelevant(text, path) && isOfInterest(path, text)
						? parseFile(await this.#understood.createSource(uri, text))
						: undefined;
				this.#read.set(path, file && isHeldAgainstOthers(file) ? file : undefined);
			}
		}
	}
}
