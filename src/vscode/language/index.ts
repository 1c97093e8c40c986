import { CodeActionKind, Disposable, languages, workspace, type DocumentFilter } from 'vscode';
import type { App } from '../app.ts';
import { isOwnNodeFile } from '../nodes/edit/own-node-files.ts';
import { draftScheme } from '../nodes/edit/schemes.ts';
import type { ReadCertificates } from './certificates-beside.ts';
import { ClusterLens } from './cluster-lens.ts';
import { registerEditing } from './editing.ts';
import { registerLogFindings } from './log-findings.ts';
import { manifestKnowledgeOf } from './restart/manifest-knowledge.ts';
import { isOwnMarker } from './marker.ts';
import { registerForOurLanguages } from './ours.ts';
import type { Understood } from './understood.ts';

/** Language features for open files. Rules are loaded on first use. */
export function registerLanguage(app: App): Disposable {
	const { understood } = app.editing;
	const lens = new ClusterLens(understood, app);
	return Disposable.from(
		registerLogFindings(app.log),
		// VS Code lists the actions of later providers first, and a fix belongs before "Explain".
		registerForOurLanguages(ours => registerFindingActions(ours, app)),
		registerEditing(app, readCertificates, manifestKnowledgeOf(app)),
		lens,
		registerForOurLanguages(ours => registerProviders(ours, understood, lens)),
	);
}

function registerFindingActions(ours: DocumentFilter[], app: App): Disposable {
	return languages.registerCodeActionsProvider(ours, {
		async provideCodeActions(document, range, { diagnostics, only }) {
			const marked = diagnostics.filter(isOwnMarker);
			const isOfNode = document.uri.scheme === draftScheme || (await isOwnNodeFile(app, document.uri));
			if ((marked.length === 0 && !isOfNode) || (only && !only.contains(CodeActionKind.QuickFix))) {
				return [];
			}
			const ofNode = isOfNode
				? await (await import('../nodes/edit/node-actions.ts')).listFixesAt(app, document, range)
				: [];
			const actions = (await import('./actions-at.ts')).actionsAt(document, marked, ofNode);
			return (await import('./code-actions.ts')).disabledIfUnsafe(document, actions);
		},
	});
}

function registerProviders(ours: DocumentFilter[], understood: Understood, lens: ClusterLens): Disposable {
	return Disposable.from(
		languages.registerInlayHintsProvider(ours, {
			async provideInlayHints(document, range) {
				const file = workspace.isTrusted ? await understood.of(document) : undefined;
				return file && (await import('./certificate-hints.ts')).certificateHintsIn(file, document, range);
			},
		}),
		languages.registerHoverProvider(ours, {
			async provideHover({ uri }, position) {
				const marked = languages.getDiagnostics(uri).filter(each => isOwnMarker(each) && each.range.contains(position));
				return marked.length === 0 ? undefined : (await import('./actions-at.ts')).actionsHover(uri, marked);
			},
		}),
		languages.registerCodeLensProvider(ours, lens),
		languages.registerCodeLensProvider(ours, {
			async provideCodeLenses(document) {
				const file = await understood.of(document);
				return file && (await import('../kubeadm/preview-lens.ts')).listPreviewLenses(document, file);
			},
		}),
	);
}

const readCertificates: ReadCertificates = async (paths, yieldToEventLoop) =>
	(await import('./certificates-beside.ts')).certificatesBeside(paths, yieldToEventLoop);
