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
import { findChangedRows, findLineLinks, findPreviewOffset, formatPreview } from '../../config/editor/preview-text.ts';
import { formatChanges } from '../../config/kubeadm/render-text.ts';
import { renderControlPlanes } from '../../config/kubeadm/render.ts';
import type { RenderedControlPlane, Rendering } from '../../config/kubeadm/rendered.ts';
import { involvesPatches } from '../../config/lint/lint-together.ts';
import { describePreviewErrors } from '../../config/lint/preview-errors.ts';
import { parseFile, type ParsedFile } from '../../config/parse/index.ts';
import { findPatches } from '../../config/patches/find-patches.ts';
import { compareWithPods } from '../../kubernetes/analysis/compare-with-pods.ts';
import type { App } from '../app.ts';
import { FindTogether } from '../language/find-together.ts';
import { lintOptions } from '../language/finding-diagnostics.ts';
import { commandLink } from '../page/command-link.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { readTargets } from '../settings.ts';
import { dayAndTime } from '../ui/time.ts';
import { belongsTo } from '../language/belongs-to.ts';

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
	readonly #lastValid = new Map<string, readonly RenderedControlPlane[]>();
	/** By the URI of a file, what its preview says first. */
	readonly #errors = new Map<string, string | undefined>();
	readonly #finder: FindTogether;
	readonly #changedRow = window.createTextEditorDecorationType({
		isWholeLine: true,
		backgroundColor: new ThemeColor('diffEditor.insertedLineBackground'),
		overviewRulerColor: new ThemeColor('editorOverviewRuler.addedForeground'),
	});
	#timer: NodeJS.Timeout | undefined;

	constructor(app: App) {
		this.#app = app;
		this.#finder = new FindTogether(
			app.log,
			app.editing.understood,
			() => Promise.resolve([]),
			() => this.#soon(),
		);
		this.#listeners = Disposable.from(
			this.#finder,
			this.#changedRow,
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
		const near = involvesPatches(file) ? await this.#finder.around(document, file) : [];
		const documents = [file, ...near].flatMap(({ configs }) => configs);
		const own = new Set(file.configs.flatMap(each => findPatches(each, documents) ?? []));
		const patches = near.filter(({ configs }) => configs.some(each => own.has(each)));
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
			this.#lastValid.set(source, rendering.controlPlanes);
		}
		const controlPlanes = this.#lastValid.get(source) ?? [];
		const problem = 'problem' in rendering ? rendering.problem : undefined;
		const error = describePreviewErrors([file, ...patches], lintOptions());
		this.#errors.set(source, error);
		return formatPreview(nameOf(uri), controlPlanes, await this.#compare(uri, file, controlPlanes), problem, error);
	}

	dispose(): void {
		clearTimeout(this.#timer);
		this.#listeners.dispose();
	}

	/** With the pods that were last seen in the clusters of the file. Of several control planes, none is known to be theirs. */
	async #compare(uri: Uri, file: ParsedFile, [controlPlane, other]: readonly RenderedControlPlane[]) {
		const comparisons = this.#app.clusters.states().map(async ({ shown, facts: { pods }, health }) => {
			if (!controlPlane || other || !shown || !pods || !(await belongsTo(this.#app, shown.source.key, uri, file))) {
				return [];
			}
			const { name } = shown.source;
			const title = health.isLive
				? t('Compared with the pods of {0}.', name)
				: t('Compared with the pods of {0}, as of {1}.', name, dayAndTime(health.at ?? shown.report.takenAt));
			return [{ title, changes: formatChanges(compareWithPods(controlPlane, pods.objects)) }];
		});
		return (await Promise.all(comparisons)).flat();
	}

	#highlight(): void {
		for (const editor of window.visibleTextEditors.filter(({ document }) => isPreview(document))) {
			editor.setDecorations(
				this.#changedRow,
				findChangedRows(editor.document.getText()).map(row => new Range(row, 0, row, 0)),
			);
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
