import {
	Disposable,
	languages,
	OverviewRulerLane,
	Range,
	ThemeColor,
	window,
	workspace,
	type DecorationOptions,
	type TextDocument,
} from 'vscode';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { listFileDifferences, type FileDifference } from '../../operations/rollout/file-differences.ts';
import type { App } from '../app.ts';
import { lintOptions } from '../language/finding-diagnostics.ts';
import { createMarker } from '../language/marker.ts';
import { findKnownConfiguration, onDidRemember } from './known-configurations.ts';

const check = 'kubernetes/kubeadm-file-differs';

/** Delay after the last keystroke. */
const settleMs = 200;
const maxNoteLength = 100;

/** Marks the lines of open kubeadm files that differ from their cluster, and warns on those that no rollout can change. */
export class DifferenceMarkers {
	readonly #app: App;
	readonly #isKubeadmFile: (document: TextDocument) => boolean;
	readonly #warnings = languages.createDiagnosticCollection('quorum-rollout');
	readonly #line = window.createTextEditorDecorationType({
		isWholeLine: true,
		borderStyle: 'solid',
		borderWidth: '0 0 0 2px',
		borderColor: new ThemeColor('editorGutter.modifiedBackground'),
		backgroundColor: new ThemeColor('editor.rangeHighlightBackground'),
		overviewRulerColor: new ThemeColor('editorOverviewRuler.modifiedForeground'),
		overviewRulerLane: OverviewRulerLane.Left,
		after: { color: new ThemeColor('editorCodeLens.foreground'), margin: '0 0 0 3ch', fontStyle: 'italic' },
	});
	readonly #listeners: Disposable;
	#timer: NodeJS.Timeout | undefined;
	#updating: Promise<unknown> = Promise.resolve();

	constructor(app: App, isKubeadmFile: (document: TextDocument) => boolean) {
		this.#app = app;
		this.#isKubeadmFile = isKubeadmFile;
		const soon = (): void => this.#soon();
		this.#listeners = Disposable.from(
			this.#warnings,
			this.#line,
			window.onDidChangeVisibleTextEditors(soon),
			workspace.onDidChangeTextDocument(({ document }) => document.languageId === 'yaml' && soon()),
			workspace.onDidCloseTextDocument(({ uri }) => this.#warnings.delete(uri)),
			workspace.onDidChangeConfiguration(event => event.affectsConfiguration('quorum') && soon()),
			app.clusters.onDidChange(soon),
			onDidRemember(app)(soon),
		);
		// This loads what an earlier window has stored.
		app.clusters.all().then(soon, error => app.log.failure(error));
	}

	dispose(): void {
		clearTimeout(this.#timer);
		this.#listeners.dispose();
	}

	#soon(): void {
		clearTimeout(this.#timer);
		this.#timer = setTimeout(() => {
			// One at a time, so that older markers never replace newer ones.
			this.#updating = this.#updating
				.then(() => Promise.all(workspace.textDocuments.map(document => this.#update(document))))
				.catch(error => this.#app.log.bug(error));
		}, settleMs);
	}

	async #update(document: TextDocument): Promise<void> {
		const { uri, version } = document;
		const isWanted = this.#isKubeadmFile(document) && lintOptions().settings.severity[check] !== 'off';
		const file = isWanted ? await this.#app.editing.understood.of(document) : undefined;
		const known = file && (await findKnownConfiguration(this.#app, uri, file));
		const differences = known ? listFileDifferences(file, known.present) : [];
		// The markers stay while a line is half typed.
		if (!differences || document.version !== version || document.isClosed) {
			return;
		}
		const name = known?.name ?? '';
		const toRange = ({ range }: FileDifference): Range => {
			const start = document.positionAt(range.start);
			return new Range(start, document.lineAt(start).range.end);
		};
		const warnings = differences.flatMap(each =>
			each.refusal === undefined
				? []
				: createMarker(toRange(each), t('{0}: {1}', name, each.refusal), 'warning', check),
		);
		if (warnings.length > 0 || this.#warnings.has(uri)) {
			this.#warnings.set(uri, warnings);
		}
		const notes = [...Map.groupBy(differences, each => toRange(each).start.line)].map(
			([line, same]): DecorationOptions => ({
				range: document.lineAt(line).range,
				renderOptions: { after: { contentText: writeNote(name, same) } },
			}),
		);
		for (const editor of window.visibleTextEditors.filter(each => each.document === document)) {
			editor.setDecorations(this.#line, notes);
		}
	}
}

/** What the cluster has instead of a line. */
function writeNote(cluster: string, differences: readonly FileDifference[]): string {
	const missing = differences.filter(({ isInFile }) => !isInFile).map(({ key }) => key);
	const values = differences.filter(({ isInFile }) => isInFile).map(({ inCluster }) => inCluster ?? t('not set'));
	const note = [
		...(values.length > 0 ? [t('In {0}: {1}', cluster, values.join(', '))] : []),
		...(missing.length > 0 ? [t('{0} also has {1}', cluster, namesOf(missing))] : []),
	]
		.join('; ')
		.replace(/\s+/g, ' ');
	return note.length > maxNoteLength ? `${note.slice(0, maxNoteLength)}…` : note;
}
