import {
	Disposable,
	DocumentLink,
	languages,
	Range,
	TextEditorRevealType,
	ThemeColor,
	Uri,
	window,
	workspace,
	type TextDocument,
} from 'vscode';
import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { mayBePatch } from '../../config/analysis/patch-names.ts';
import { findLineLinks, findMarkedRows, findPreviewOffset, formatPreview } from '../../config/editor/preview-text.ts';
import { formatChanges } from '../../config/kubeadm/render-text.ts';
import { renderControlPlanes } from '../../config/kubeadm/render.ts';
import type { Rendering } from '../../config/kubeadm/rendered.ts';
import { describePreviewErrors } from '../../config/lint/preview-errors.ts';
import { parseFile, type ParsedFile } from '../../config/parse/index.ts';
import { compareWithCluster, type RenderedFile } from '../../kubernetes/analysis/kubeadm/compare-with-cluster.ts';
import type { App } from '../app.ts';
import { lintOptions } from '../language/finding-diagnostics.ts';
import { commandLink } from '../page/command-link.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { readTargets } from '../settings.ts';
import { dayAndTime } from '../ui/time.ts';
import { belongsTo } from '../language/belongs-to.ts';
import { readPatchFiles, watchPatchFiles } from './patch-files.ts';

const kind = 'control-plane';

/** Delay after the last keystroke. */
const settleMs = 150;

export function previewUri(source: Uri): Uri {
	return documentUri(
		kind,
		`${t('Control Plane of {0}', nameOf(source).replace(/\.ya?ml$/, ''))}.yaml`,
		source.toString(),
	);
}

function nameOf({ path }: Uri): string {
	return path.slice(path.lastIndexOf('/') + 1);
}

/** Listens to changes from the first preview on. */
export const startPreviews = memoize((app: App) => app.editing.own(new ControlPlanePreviews(app)));

/** Read-only documents with what kubeadm makes of a file. The query of their URI is the URI of that file. */
class ControlPlanePreviews {
	readonly #app: App;
	readonly #listeners: Disposable;
	readonly #lastValid = new Map<string, RenderedFile>();
	/** By the URI of a file, what its preview says first. */
	readonly #errors = new Map<string, string | undefined>();
	readonly #addedRow = window.createTextEditorDecorationType({
		isWholeLine: true,
		backgroundColor: new ThemeColor('diffEditor.insertedLineBackground'),
		overviewRulerColor: new ThemeColor('editorOverviewRuler.addedForeground'),
	});
	readonly #removedRow = window.createTextEditorDecorationType({
		isWholeLine: true,
		backgroundColor: new ThemeColor('diffEditor.removedLineBackground'),
		overviewRulerColor: new ThemeColor('editorOverviewRuler.deletedForeground'),
	});
	#timer: NodeJS.Timeout | undefined;

	constructor(app: App) {
		this.#app = app;
		this.#listeners = Disposable.from(
			watchPatchFiles(app).onDidChange(() => this.#soon()),
			this.#addedRow,
			this.#removedRow,
			window.onDidChangeVisibleTextEditors(() => this.#highlight()),
			workspace.onDidChangeTextDocument(({ document }) => this.#soon(document.uri)),
			workspace.onDidChangeTextDocument(({ document }) => isPreview(document) && this.#highlight()),
			window.onDidChangeTextEditorSelection(revealCursorLine),
			workspace.onDidCloseTextDocument(document => isPreview(document) && this.#lastValid.delete(document.uri.query)),
			workspace.onDidChangeConfiguration(event => event.affectsConfiguration('quorum') && this.#soon()),
			app.clusters.onDidChange(() => this.#soon()),
			languages.registerDocumentLinkProvider({ scheme: 'quorum', pattern: `/${kind}/*` }, { provideDocumentLinks }),
		);
	}

	async read(
		document: TextDocument,
	): Promise<{ readonly file: ParsedFile; readonly patches: ParsedFile[]; readonly rendering: Rendering }> {
		const source = { path: document.uri.toString(), text: '' };
		const file = (await this.#app.editing.understood.of(document)) ?? parseFile(source);
		const patches = await readPatchFiles(this.#app, document, file);
		return { file, patches, rendering: renderControlPlanes(file, readTargets(), patches) };
	}

	/** Undefined if the file no longer exists. */
	async render(source: string): Promise<string | undefined> {
		const uri = Uri.parse(source);
		const document = await findDocument(uri);
		if (!document) {
			return undefined;
		}
		const { file, patches, rendering } = await this.read(document);
		if ('controlPlanes' in rendering) {
			this.#lastValid.set(source, { file, patches, controlPlanes: rendering.controlPlanes });
		}
		const valid = this.#lastValid.get(source) ?? { file, patches, controlPlanes: [] };
		const problem = 'problem' in rendering ? rendering.problem : undefined;
		const error = describePreviewErrors([file, ...patches], lintOptions());
		this.#errors.set(source, error);
		return formatPreview(nameOf(uri), valid.controlPlanes, await this.#compare(uri, valid), problem, error);
	}

	dispose(): void {
		clearTimeout(this.#timer);
		this.#listeners.dispose();
	}

	/** With what was last seen in the clusters of the file. */
	async #compare(uri: Uri, rendered: RenderedFile) {
		const comparisons = this.#app.clusters.states().map(async ({ shown, facts, health }) => {
			const isOwn = shown && facts.pods && (await belongsTo(this.#app, shown.source.key, uri, rendered.file));
			const compared = isOwn && compareWithCluster(rendered, facts);
			if (!shown || !compared) {
				return [];
			}
			const { name } = shown.source;
			const title = health.isLive
				? t('Compared with what runs in {0}.', name)
				: t('Compared with what ran in {0} at {1}.', name, dayAndTime(health.at ?? shown.report.takenAt));
			return [{ title, changes: formatChanges(compared.nodes, compared.notes) }];
		});
		return (await Promise.all(comparisons)).flat();
	}

	#highlight(): void {
		for (const editor of window.visibleTextEditors.filter(({ document }) => isPreview(document))) {
			const { added, removed } = findMarkedRows(editor.document.getText());
			const toRange = (row: number) => new Range(row, 0, row, 0);
			editor.setDecorations(this.#addedRow, added.map(toRange));
			editor.setDecorations(this.#removedRow, removed.map(toRange));
		}
		// An error stays in sight until the cursor moves.
		if (this.#errors.get(window.activeTextEditor?.document.uri.toString() ?? '') === undefined) {
			revealCursorLine();
		}
	}

	#soon(changed?: Uri): void {
		const previews = workspace.textDocuments.filter(isPreview).map(({ uri }) => uri);
		if (previews.some(({ query }) => !changed || mayBePatch(changed.path) || query === changed.toString())) {
			clearTimeout(this.#timer);
			this.#timer = setTimeout(() => previews.forEach(uri => this.#app.documents.refresh(uri)), settleMs);
		}
	}
}

function isPreview({ uri }: TextDocument): boolean {
	return uri.scheme === 'quorum' && uri.path.startsWith(`/${kind}/`);
}

/** Opening an untitled document that was closed would create a new one. */
async function findDocument(uri: Uri): Promise<TextDocument | undefined> {
	const open = workspace.textDocuments.find(each => each.uri.toString() === uri.toString());
	return (
		open ?? (uri.scheme === 'untitled' ? undefined : workspace.openTextDocument(uri).then(undefined, () => undefined))
	);
}

/** Scrolls the preview of the active file to what the line of its cursor sets. */
function revealCursorLine(): void {
	const source = window.activeTextEditor;
	const editor = window.visibleTextEditors.find(
		({ document }) => isPreview(document) && document.uri.query === source?.document.uri.toString(),
	);
	const offset =
		editor &&
		source &&
		findPreviewOffset(editor.document.getText(), source.document.getText(), source.selection.active.line + 1);
	if (editor && offset !== undefined) {
		const position = editor.document.positionAt(offset).with({ character: 0 });
		editor.revealRange(new Range(position, position), TextEditorRevealType.InCenterIfOutsideViewport);
	}
}

function provideDocumentLinks(document: TextDocument): DocumentLink[] {
	return findLineLinks(document.getText()).map(({ start, end, line }) => {
		const range = new Range(document.positionAt(start), document.positionAt(end));
		const link = new DocumentLink(range, Uri.parse(commandLink('quorum.showFinding', document.uri.query, line - 1)));
		link.tooltip = t('Go to line {0}', line);
		return link;
	});
}
