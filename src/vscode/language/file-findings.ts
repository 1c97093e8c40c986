import { Disposable, languages, workspace, type TextDocument } from 'vscode';
import type { Finding } from '../../model/finding.ts';
import type { KeptFindings } from '../../config/editor/kept-findings.ts';
import type { Log } from '../log.ts';
import { diagnosticOf } from './finding-diagnostics.ts';
import type { Together } from './together.ts';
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
	readonly #collection = languages.createDiagnosticCollection('quorum-files');
	readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();
	readonly #judged = new Map<string, Judged>();
	readonly #kept = new WeakMap<TextDocument, KeptFindings>();
	readonly #listeners: Disposable;

	constructor(log: Log, understood: Understood, together: Together) {
		this.#log = log;
		this.#understood = understood;
		this.#together = together;
		this.#listeners = Disposable.from(
			workspace.onDidOpenTextDocument(document => this.#soon(document, 0)),
			workspace.onDidChangeTextDocument(({ document }) => this.#soon(document, settleMs)),
			workspace.onDidCloseTextDocument(document => this.#forget(document)),
			workspace.onDidChangeConfiguration(event => {
				if (governing.some(setting => event.affectsConfiguration(setting))) {
					this.#allSoon();
				}
			}),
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
		this.#collection.dispose();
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
		if (!file && !this.#kept.has(document)) {
			return;
		}
		const rules = await import('./lint-document.ts');
		if (document.isClosed || document.version !== version) {
			return;
		}
		const kept = this.#kept.get(document) ?? new rules.KeptFindings();
		this.#kept.set(document, kept);
		const findings = rules.findingsIn(document, file, this.#together.of(document), kept);
		const former = this.#judged.get(uri.toString());
		// New markers make VS Code cancel a slow request for quick fixes, even if they are the same as before.
		if (former?.version === version && JSON.stringify(former.findings) === JSON.stringify(findings)) {
			return;
		}
		this.#judged.set(uri.toString(), { version, findings });
		this.#collection.set(
			uri,
			findings.flatMap(finding => diagnosticOf(finding) ?? []),
		);
	}

	#forget({ uri }: TextDocument): void {
		clearTimeout(this.#timers.get(uri.toString()));
		this.#timers.delete(uri.toString());
		this.#judged.delete(uri.toString());
		this.#collection.delete(uri);
	}
}
