import { Disposable, workspace, type TextDocument } from 'vscode';
import type { Finding } from '../../model/finding.ts';
import type { ShownFindings } from '../../config/editor/shown-findings.ts';
import type { Log } from '../log.ts';
import type { EditorState } from './editor-state.ts';
import type { FileMarkers } from './file-markers.ts';
import { lintOptions } from './finding-diagnostics.ts';
import type { Together } from './together.ts';
import type { TypingWatch } from './typing-watch.ts';
import type { Understood } from './understood.ts';

/** Delay between the last keystroke and the checks. */
const settleMs = 100;

const governing = ['quorum.severity', 'quorum.kubernetesVersion', 'quorum.etcdVersion'];

/** Findings for one version of a document. */
export interface Judged {
	readonly version: number;
	readonly findings: readonly Finding[];
}

/** Finds and shows problems in open files; drops results for outdated versions. */
export class FileFindings {
	readonly #log: Log;
	readonly #understood: Understood;
	readonly #together: Together;
	readonly #typing: TypingWatch;
	readonly #markers: FileMarkers;
	readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();
	readonly #judged = new Map<string, Judged>();
	readonly #shown = new WeakMap<TextDocument, ShownFindings>();
	readonly #listeners: Disposable;

	constructor(log: Log, { understood, typing, markers }: EditorState, together: Together) {
		this.#log = log;
		this.#understood = understood;
		this.#together = together;
		this.#typing = typing;
		this.#markers = markers;
		this.#listeners = Disposable.from(
			workspace.onDidOpenTextDocument(document => this.#soon(document, 0)),
			// A finished line is checked before the next key.
			workspace.onDidChangeTextDocument(({ document }) =>
				this.#soon(document, typing.in(document)?.isNewLine ? 0 : settleMs),
			),
			typing.onDidEnd(document => this.#soon(document, 0)),
			workspace.onDidCloseTextDocument(document => this.#forget(document)),
			workspace.onDidChangeConfiguration(event => {
				if (governing.some(setting => event.affectsConfiguration(setting))) {
					this.#allSoon();
				}
			}),
			understood.onDidChange(() => this.#allSoon()),
			markers.onDidChangeVersions(() => this.#allSoon()),
			together.onDidChange(() => this.#allSoon()),
		);
		this.#allSoon();
	}

	/** Findings for the current version; empty until it is checked. */
	of(document: TextDocument): readonly Finding[] {
		const judged = this.#judged.get(document.uri.toString());
		return judged?.version === document.version ? judged.findings : [];
	}

	dispose(): void {
		this.#timers.forEach(timer => clearTimeout(timer));
		this.#listeners.dispose();
	}

	#allSoon(): void {
		workspace.textDocuments.forEach(document => this.#soon(document, 0));
	}

	#soon(document: TextDocument, delayMs: number): void {
		const key = document.uri.toString();
		clearTimeout(this.#timers.get(key));
		this.#timers.set(
			key,
			setTimeout(() => void this.#judge(document).catch((error: unknown) => this.#log.bug(error)), delayMs),
		);
	}

	async #judge(document: TextDocument): Promise<void> {
		const { version, uri } = document;
		const file = await this.#understood.of(document);
		if (!file && !this.#shown.has(document)) {
			return;
		}
		const rules = await import('../../config/editor/shown-findings.ts');
		if (document.isClosed || document.version !== version) {
			return;
		}
		const shown = this.#shown.get(document) ?? new rules.ShownFindings();
		this.#shown.set(document, shown);
		const options = lintOptions(uri);
		const findings = shown.next(file?.source ?? { path: uri.toString(), text: document.getText() }, file, {
			options: { ...options, targets: { ...this.#markers.versionsFor(uri.toString()), ...options.targets } },
			compared: this.#together.of(document),
			typing: this.#typing.in(document),
		});
		const former = this.#judged.get(uri.toString());
		// New markers make VS Code cancel a slow request for quick fixes, even if they are the same as before.
		if (former?.version === version && JSON.stringify(former.findings) === JSON.stringify(findings)) {
			return;
		}
		this.#judged.set(uri.toString(), { version, findings });
		this.#markers.setOpen(uri.toString(), findings);
	}

	#forget({ uri }: TextDocument): void {
		clearTimeout(this.#timers.get(uri.toString()));
		this.#timers.delete(uri.toString());
		this.#judged.delete(uri.toString());
		this.#markers.setOpen(uri.toString());
	}
}
