import { Disposable, EventEmitter, window, workspace, type TextDocument, type TextDocumentChangeEvent } from 'vscode';
import { restMs, typingAfterEdits, typingAfterMove, type Typing } from '../../config/editor/typing.ts';

/** Knows the lines that the user is typing. */
export class TypingWatch {
	readonly #ended = new EventEmitter<TextDocument>();
	/** The cursor has left the lines, or has rested. */
	readonly onDidEnd = this.#ended.event;
	readonly #listeners: Disposable;
	#current: { readonly document: TextDocument; readonly typing: Typing } | undefined;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor() {
		this.#listeners = Disposable.from(
			this.#ended,
			workspace.onDidChangeTextDocument(event => this.#edited(event)),
			window.onDidChangeTextEditorSelection(({ textEditor: { document, selection } }) => {
				const typing = this.in(document);
				// Another editor of the same document has a cursor of its own.
				if (typing && selection === window.activeTextEditor?.selection) {
					this.#set(document, typingAfterMove(typing, selection.active.line));
				}
			}),
			window.onDidChangeActiveTextEditor(() => this.#end()),
		);
	}

	/** The document in which the user is typing. */
	get document(): TextDocument | undefined {
		return this.#current?.document;
	}

	in(document: TextDocument): Typing | undefined {
		return this.#current?.document === document ? this.#current.typing : undefined;
	}

	dispose(): void {
		clearTimeout(this.#timer);
		this.#listeners.dispose();
	}

	#edited({ document, contentChanges, reason }: TextDocumentChangeEvent): void {
		const editor = window.activeTextEditor;
		if (editor?.document === document && contentChanges.length > 0) {
			const edits = contentChanges.map(({ range, text }) => ({ first: range.start.line, last: range.end.line, text }));
			// Only undo and redo have a reason.
			this.#set(document, reason === undefined ? typingAfterEdits(edits, editor.selection.active.line) : undefined);
		}
	}

	#set(document: TextDocument, typing: Typing | undefined): void {
		if (!typing) {
			return this.#end();
		}
		this.#current = { document, typing };
		clearTimeout(this.#timer);
		this.#timer = setTimeout(() => this.#end(), restMs);
	}

	#end(): void {
		const { document } = this;
		clearTimeout(this.#timer);
		this.#current = undefined;
		if (document) {
			this.#ended.fire(document);
		}
	}
}
