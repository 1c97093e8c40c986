import { Disposable, languages, window, workspace, type LanguageStatusItem, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import type { Log } from '../log.ts';
import { targetsOf } from './file-targets.ts';
import type { Understood } from './understood.ts';

/** Delay after the last keystroke. */
const settleMs = 300;

/** Shows the target versions of the active file: "kubeadm v1beta4 · Kubernetes 1.36 · etcd 3.6". */
export class VersionStatus {
	readonly #understood: Understood;
	readonly #log: Log;
	readonly #listeners: Disposable;
	#item: LanguageStatusItem | undefined;
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor(understood: Understood, log: Log) {
		this.#understood = understood;
		this.#log = log;
		this.#listeners = Disposable.from(
			window.onDidChangeActiveTextEditor(() => this.#soon(0)),
			// Also fires for a new language mode.
			workspace.onDidOpenTextDocument(() => this.#soon(0)),
			workspace.onDidChangeTextDocument(({ document }) => {
				if (document === window.activeTextEditor?.document) {
					this.#soon(settleMs);
				}
			}),
			workspace.onDidChangeConfiguration(event => {
				if (event.affectsConfiguration('quorum')) {
					this.#soon(0);
				}
			}),
		);
		this.#soon(0);
	}

	dispose(): void {
		clearTimeout(this.#timer);
		this.#listeners.dispose();
		this.#item?.dispose();
	}

	#soon(delayMs: number): void {
		clearTimeout(this.#timer);
		const document = window.activeTextEditor?.document;
		this.#timer = setTimeout(() => void this.#show(document).catch((error: unknown) => this.#log.bug(error)), delayMs);
	}

	async #show(document: TextDocument | undefined): Promise<void> {
		const file = document && (await this.#understood.of(document));
		const versions =
			file && (await import('../../config/editor/versions.ts')).versionsOf(file, targetsOf(document.uri));
		if (document !== window.activeTextEditor?.document) {
			return;
		}
		if (!document || !versions || versions.parts.length === 0) {
			this.#item?.dispose();
			this.#item = undefined;
			return;
		}
		this.#item ??= languages.createLanguageStatusItem('quorum.versions', []);
		this.#item.selector = { language: document.languageId };
		this.#item.name = t('Versions used to check this file');
		this.#item.text = versions.parts.join(' · ');
		this.#item.detail = versions.sources.join(' ');
		this.#item.command = {
			title: t('Set Versions'),
			command: 'workbench.action.openSettings',
			arguments: ['quorum Version'],
		};
	}
}
