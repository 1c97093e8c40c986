import { Disposable, workspace, type TextDocument, type Uri } from 'vscode';
import { foldersToSkip, isConsidered } from '../../config/analysis/considered.ts';
import type { Log } from '../log.ts';
import type { EditorState } from './editor-state.ts';
import type { FileMarkers, FindingsByFile } from './file-markers.ts';
import { lintFolders, readFolders, type LintedFolders, type SavedFiles } from './lint-folders.ts';
import type { TypingWatch } from './typing-watch.ts';

const settleMs = 300;
/** The pause before a run is this many times the duration of the last one, so that a large workspace leaves time for editors. */
const pauseFactor = 4;

/** The markers of all files of the workspace. After the first run, they follow the files. */
export class WorkspaceLint {
	readonly #log: Log;
	readonly #markers: FileMarkers;
	readonly #typing: TypingWatch;
	#listeners: Disposable | undefined;
	#saved: SavedFiles | undefined;
	#findings: FindingsByFile = new Map();
	#lastMs = 0;
	#timer: NodeJS.Timeout | undefined;
	#update = new AbortController();

	constructor(log: Log, { markers, typing }: EditorState) {
		this.#log = log;
		this.#markers = markers;
		this.#typing = typing;
	}

	/** Throws if `signal` is aborted; the markers then stay as they were. */
	async run(signal: AbortSignal, onFile: (path: string, total: number) => void): Promise<LintedFolders> {
		const isFirst = !this.#listeners;
		// A file can change during the run.
		this.#listeners ??= this.#listen();
		this.#saved = undefined;
		try {
			return await this.#lint(signal, onFile);
		} catch (error) {
			if (isFirst) {
				this.dispose();
			}
			throw error;
		}
	}

	dispose(): void {
		clearTimeout(this.#timer);
		this.#update.abort();
		this.#listeners?.dispose();
		this.#listeners = undefined;
	}

	async #lint(signal: AbortSignal, onFile?: (path: string, total: number) => void): Promise<LintedFolders> {
		const [started, update] = [performance.now(), this.#update];
		const saved = this.#saved ?? (await readFolders(signal));
		const linted = await lintFolders(saved, signal, onFile);
		signal.throwIfAborted();
		this.#lastMs = performance.now() - started;
		this.#saved = saved;
		// A file has changed during a run that the user started.
		if (update.signal.aborted) {
			this.#readSoon();
		}
		this.#show(linted.findings);
		this.#markers.setVersions(linted.versions);
		return linted;
	}

	#show(findings: FindingsByFile): void {
		this.#findings = findings;
		this.#markers.replace('workspace', findings);
	}

	#listen(): Disposable {
		this.#update = new AbortController();
		const watcher = workspace.createFileSystemWatcher('**/*');
		const isLinted = ({ uri }: TextDocument) => this.#findings.has(uri.toString());
		return Disposable.from(
			watcher,
			// A path that is created or deleted can be a folder.
			watcher.onDidCreate(uri => this.#readSoon(uri)),
			watcher.onDidDelete(uri => this.#deleted(uri)),
			watcher.onDidChange(
				uri =>
					(isConsidered(uri.path) || this.#findings.has(uri.toString()) || /\.(?:crt|cer|pem)$/.test(uri.path)) &&
					this.#readSoon(uri),
			),
			workspace.onDidChangeTextDocument(({ document }) => isLinted(document) && this.#soon()),
			// Unsaved changes end with their editor, so their markers must not wait for the pause.
			workspace.onDidCloseTextDocument(document => isLinted(document) && document.version > 1 && this.#soon(0)),
			workspace.onDidChangeWorkspaceFolders(() => this.#readSoon()),
			workspace.onDidGrantWorkspaceTrust(() => this.#soon()),
			workspace.onDidChangeConfiguration(
				event => ['quorum', 'files.exclude'].some(section => event.affectsConfiguration(section)) && this.#readSoon(),
			),
		);
	}

	#deleted(uri: Uri): void {
		const left = [...this.#findings].filter(([file]) => !`${file}/`.startsWith(`${uri.toString()}/`));
		if (left.length < this.#findings.size) {
			this.#show(new Map(left));
		}
		this.#readSoon(uri);
	}

	#readSoon(changed?: Uri): void {
		const steps = changed ? workspace.asRelativePath(changed).split('/') : [];
		if (!steps.some(step => foldersToSkip.has(step))) {
			this.#saved = undefined;
			this.#soon();
		}
	}

	/** Cancels an update that is running, because its text is outdated. */
	#soon(pauseMs = pauseFactor * this.#lastMs): void {
		this.#update.abort();
		this.#update = new AbortController();
		const { signal } = this.#update;
		clearTimeout(this.#timer);
		this.#timer = setTimeout(
			() => {
				// A half-typed line must not cause markers in other files.
				if (this.#typing.document) {
					return this.#soon();
				}
				this.#lint(signal).catch((error: unknown) => signal.aborted || this.#log.failure(error));
			},
			Math.max(settleMs, pauseMs),
		);
	}
}
