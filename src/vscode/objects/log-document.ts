import { Disposable, Range, Selection, window, workspace, type TextEditor, type Uri } from 'vscode';
import { followSource, type LogSource } from '../../app/objects/log-source.ts';
import type { App } from '../app.ts';
import { keepWhileOpen, type Content } from './open-documents.ts';
import { wrapLines } from './wrap-lines.ts';

/** Time between two updates of the editor. It must be longer than the pause after which the markers of a log are updated. */
const updateMs = 800;
/** Lines that come together are shown together. */
const gatherMs = 50;

/** Opens a log at its end, and follows it if `hasMore`. */
export async function showLog(app: App, uri: Uri, source: LogSource, hasMore: boolean): Promise<void> {
	const log = new LogDocument(app, uri, source, hasMore);
	await keepWhileOpen(app, uri, log, async () => {
		const document = await workspace.openTextDocument(uri);
		const end = document.lineCount - 1;
		await window.showTextDocument(document, { preview: false, selection: new Range(end, 0, end, 0) });
		log.followWhileVisible();
		if (!hasMore) {
			await wrapLines(document);
		}
	});
}

class LogDocument implements Content {
	text: string;
	readonly #app: App;
	readonly #uri: Uri;
	readonly #source: LogSource;
	readonly #listeners: Disposable;
	/** The first visible line of each editor. */
	readonly #tops = new WeakMap<TextEditor, number>();
	/** An update replaces a long text as a whole, which would lose them. */
	#selections = new Map<TextEditor, readonly Selection[]>();
	#hasMore: boolean;
	#isAtEnd = true;
	/** `dropped` of the buffer when `text` was taken. */
	#dropped: number;
	#updatedAt = -Infinity;
	#timer: NodeJS.Timeout | undefined;
	#following: AbortController | undefined;
	/** A source is read by one loop at a time. */
	#loop: Promise<void> = Promise.resolve();

	constructor(app: App, uri: Uri, source: LogSource, hasMore: boolean) {
		this.#app = app;
		this.#uri = uri;
		this.#source = source;
		this.#hasMore = hasMore;
		this.text = source.buffer.text();
		this.#dropped = source.buffer.dropped;
		source.buffer.onChange = () => this.#updateSoon();
		this.#listeners = Disposable.from(
			window.onDidChangeVisibleTextEditors(() => this.followWhileVisible()),
			window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => this.#onScroll(textEditor)),
			workspace.onDidChangeTextDocument(({ document }) => String(document.uri) === String(uri) && this.#onUpdate()),
		);
	}

	followWhileVisible(): void {
		const editors = this.#editors();
		editors.forEach(editor => this.#tops.set(editor, editor.visibleRanges[0]?.start.line ?? 0));
		if (editors.length === 0) {
			this.#stop();
		} else if (this.#hasMore && !this.#following) {
			const following = new AbortController();
			this.#following = following;
			this.#loop = this.#loop
				.then(async () => {
					this.#hasMore &&= await followSource(this.#source, following.signal);
				})
				.catch((error: unknown) => this.#app.log.bug(error));
		}
	}

	dispose(): void {
		this.#hasMore = false;
		this.#stop();
		this.#source.buffer.onChange = () => undefined;
		clearTimeout(this.#timer);
		this.#listeners.dispose();
	}

	#stop(): void {
		this.#following?.abort();
		this.#following = undefined;
	}

	#editors(): TextEditor[] {
		return window.visibleTextEditors.filter(({ document }) => String(document.uri) === String(this.#uri));
	}

	/** New lines also move the end out of view, so only a move upward leaves it. */
	#onScroll(editor: TextEditor): void {
		const [first, last] = [editor.visibleRanges[0], editor.visibleRanges.at(-1)];
		if (!first || !last || String(editor.document.uri) !== String(this.#uri)) {
			return;
		}
		if (last.end.line >= editor.document.lineCount - 1) {
			this.#isAtEnd = true;
			this.#updateSoon();
		} else if (first.start.line < (this.#tops.get(editor) ?? 0)) {
			this.#isAtEnd = false;
		}
		this.#tops.set(editor, first.start.line);
	}

	#updateSoon(): void {
		this.#timer ??= setTimeout(
			() => this.#update(),
			Math.max(gatherMs, this.#updatedAt + updateMs - performance.now()),
		);
	}

	/** Dropping lines would move those that the user reads, so that waits until the user returns to the end. */
	#update(): void {
		this.#timer = undefined;
		const { buffer } = this.#source;
		const isMoved = buffer.dropped !== this.#dropped;
		const text = isMoved && !this.#isAtEnd ? this.text : buffer.text();
		if (text !== this.text) {
			this.text = text;
			this.#dropped = buffer.dropped;
			this.#updatedAt = performance.now();
			// A cursor on the last line moves with it.
			const placed = this.#editors().filter(({ selection, document }) => selection.start.line < document.lineCount - 1);
			this.#selections = new Map(isMoved ? [] : placed.map(editor => [editor, editor.selections]));
			this.#app.documents.refresh(this.#uri);
		}
	}

	#onUpdate(): void {
		for (const editor of this.#editors()) {
			const last = editor.document.lineCount - 1;
			const end = new Selection(last, 0, last, 0);
			editor.selections = this.#selections.get(editor) ?? (this.#isAtEnd ? [end] : editor.selections);
			if (this.#isAtEnd) {
				editor.revealRange(end);
			}
		}
	}
}
