import {
	Disposable,
	DocumentLink,
	languages,
	Range,
	TextEditorRevealType,
	Uri,
	window,
	workspace,
	type TextDocument,
} from 'vscode';
import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { findLineLinks, formatPreview } from '../../config/editor/preview-text.ts';
import { formatChanges } from '../../config/kubeadm/render-text.ts';
import { renderControlPlanes } from '../../config/kubeadm/render.ts';
import type { RenderedControlPlane, Rendering } from '../../config/kubeadm/rendered.ts';
import { parseFile, type ParsedFile } from '../../config/parse/index.ts';
import { compareWithPods } from '../../kubernetes/analysis/compare-with-pods.ts';
import type { App } from '../app.ts';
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
	#timer: NodeJS.Timeout | undefined;

	constructor(app: App) {
		this.#app = app;
		this.#listeners = Disposable.from(
			workspace.onDidChangeTextDocument(({ document }) => this.#soon(document.uri)),
			workspace.onDidChangeTextDocument(({ document }) => isPreview(document) && revealCursorLine()),
			window.onDidChangeTextEditorSelection(revealCursorLine),
			workspace.onDidCloseTextDocument(document => isPreview(document) && this.#lastValid.delete(document.uri.query)),
			workspace.onDidChangeConfiguration(event => event.affectsConfiguration('quorum') && this.#soon()),
			app.clusters.onDidChange(() => this.#soon()),
			languages.registerDocumentLinkProvider({ scheme: 'quorum', pattern: `/${kind}/*` }, { provideDocumentLinks }),
		);
	}

	async read(document: TextDocument): Promise<{ readonly file: ParsedFile; readonly rendering: Rendering }> {
		const source = { path: document.uri.toString(), text: '' };
		const file = (await this.#app.editing.understood.of(document)) ?? parseFile(source);
		return { file, rendering: renderControlPlanes(file, readTargets()) };
	}

	/** Undefined if the file no longer exists. */
	async render(source: string): Promise<string | undefined> {
		const uri = Uri.parse(source);
		const document = await findDocument(uri);
		if (!document) {
			return undefined;
		}
		const { file, rendering } = await this.read(document);
		if ('controlPlanes' in rendering) {
			this.#lastValid.set(source, rendering.controlPlanes);
		}
		const controlPlanes = this.#lastValid.get(source) ?? [];
		const problem = 'problem' in rendering ? rendering.problem : undefined;
		return formatPreview(nameOf(uri), controlPlanes, await this.#compare(uri, file, controlPlanes), problem);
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

	#soon(changed?: Uri): void {
		const previews = workspace.textDocuments.filter(isPreview).map(({ uri }) => uri);
		if (previews.some(({ query }) => !changed || query === changed.toString())) {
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
	const link =
		editor &&
		source &&
		findLineLinks(editor.document.getText()).find(({ line }) => line === source.selection.active.line + 1);
	if (link) {
		const position = editor.document.positionAt(link.start).with({ character: 0 });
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
