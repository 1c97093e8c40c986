import { Disposable, EventEmitter, workspace, type TextDocument } from 'vscode';
import type { ParsedFile } from '../../config/parse/index.ts';
import type { Finding } from '../../model/finding.ts';
import type { Log } from '../log.ts';
import type { ReadCertificates } from './certificates-beside.ts';
import type { EditorState } from './editor-state.ts';
import type { FileMarkers, FindingsByFile } from './file-markers.ts';
import type { FindTogether } from './find-together.ts';
import { isNear, isOurs } from './ours.ts';
import type { TypingWatch } from './typing-watch.ts';
import type { Understood } from './understood.ts';

/** Delay after the last change; longer than the check of a single file. */
const settleMs = 400;

const noCertificates: ReadCertificates = () => Promise.resolve([]);

/**
 * Compares open files with workspace files near them, like `quorum lint FOLDER`. Shows findings in files that are not open;
 * `of` returns those in open files.
 */
export class Together {
	readonly #log: Log;
	readonly #understood: Understood;
	readonly #typing: TypingWatch;
	readonly #certificates: ReadCertificates;
	readonly #markers: FileMarkers;
	readonly #changed = new EventEmitter<void>();
	readonly onDidChange = this.#changed.event;
	readonly #listeners: Disposable;
	#finder: FindTogether | undefined;
	#found: FindingsByFile = new Map();
	#timer: ReturnType<typeof setTimeout> | undefined;
	#run = new AbortController();

	constructor(log: Log, { understood, typing, markers }: EditorState, certificates = noCertificates) {
		this.#log = log;
		this.#understood = understood;
		this.#typing = typing;
		this.#markers = markers;
		this.#certificates = certificates;
		this.#listeners = Disposable.from(
			this.#changed,
			workspace.onDidOpenTextDocument(document => this.#soonFor(document)),
			workspace.onDidChangeTextDocument(({ document }) => this.#soonFor(document)),
			workspace.onDidCloseTextDocument(document => this.#soonFor(document)),
			typing.onDidEnd(document => this.#soonFor(document, 0)),
			workspace.onDidChangeConfiguration(event => event.affectsConfiguration('quorum') && this.#soon()),
			workspace.onDidGrantWorkspaceTrust(() => this.#soon()),
		);
		this.#soon();
	}

	/** Findings in an open file with their positions at that time; undefined until it is checked. */
	of({ uri }: TextDocument): readonly Finding[] | undefined {
		return this.#found.get(uri.toString());
	}

	/** The files that a change of this document must agree with. */
	async around(document: TextDocument, file: ParsedFile): Promise<readonly ParsedFile[]> {
		return isNear(document.uri) ? (await this.#loaded()).around(document, file) : [];
	}

	dispose(): void {
		clearTimeout(this.#timer);
		this.#run.abort();
		this.#listeners.dispose();
		this.#finder?.dispose();
	}

	#soonFor(document: TextDocument, delayMs = settleMs): void {
		if (isNear(document.uri) && (isOurs(document) || this.#found.has(document.uri.toString()))) {
			this.#soon(delayMs);
		}
	}

	/** Cancels the current run, because its text is outdated. */
	#soon(delayMs = settleMs): void {
		this.#run.abort();
		clearTimeout(this.#timer);
		this.#run = new AbortController();
		const { signal } = this.#run;
		this.#timer = setTimeout(() => void this.#look(signal), delayMs);
	}

	async #look(signal: AbortSignal): Promise<void> {
		try {
			const near = workspace.textDocuments.filter(document => isNear(document.uri) && isOurs(document));
			const found = near.length > 0 ? await (await this.#loaded()).in(near, signal) : new Map<string, Finding[]>();
			const typed = near.some(document => this.#typing.in(document));
			const shown = typed
				? (await import('../../config/editor/held-findings.ts')).holdNewComparisons(this.#found, found)
				: found;
			signal.throwIfAborted();
			this.#show(shown);
		} catch (error) {
			if (!signal.aborted) {
				this.#log.bug(error);
			}
		}
	}

	async #loaded(): Promise<FindTogether> {
		const { FindTogether } = await import('./find-together.ts');
		return (this.#finder ??= new FindTogether(this.#log, this.#understood, this.#certificates, () => this.#soon()));
	}

	#show(found: FindingsByFile): void {
		this.#found = found;
		this.#markers.replace('compared', found);
		this.#changed.fire();
	}
}
