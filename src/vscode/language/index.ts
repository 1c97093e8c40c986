import { CodeActionKind, Disposable, languages, workspace } from 'vscode';
import type { App } from '../app.ts';
import type { ReadCertificates } from './certificates-beside.ts';
import { ClusterLens } from './cluster-lens.ts';
import { registerEditing } from './editing.ts';
import { registerLogFindings } from './log-findings.ts';
import { selector } from './ours.ts';
import { Understood } from './understood.ts';

/** Language features for open files. Rules are loaded on first use. */
export function registerLanguage(app: App): Disposable {
	const understood = new Understood();
	const lens = new ClusterLens(understood, app.connections);
	return Disposable.from(
		registerLogFindings(app.log),
		registerEditing(app, understood, readCertificates),
		languages.registerInlayHintsProvider([...selector], {
			async provideInlayHints(document, range) {
				const file = workspace.isTrusted ? await understood.of(document) : undefined;
				return file && (await import('./certificate-hints.ts')).certificateHintsIn(file, document, range);
			},
		}),
		languages.registerCodeActionsProvider([...selector], {
			async provideCodeActions(document, _range, { diagnostics, only }) {
				const ours = diagnostics.filter(({ source }) => source === 'etcd');
				if (ours.length === 0 || (only && !only.contains(CodeActionKind.QuickFix))) {
					return [];
				}
				const actions = (await import('./actions-at.ts')).actionsAt(app, document, ours);
				return (await import('./code-actions.ts')).disabledIfUnsafe(document, actions);
			},
		}),
		languages.registerHoverProvider([...selector], {
			async provideHover({ uri }, position) {
				const ours = languages
					.getDiagnostics(uri)
					.filter(({ source, range }) => source === 'etcd' && range.contains(position));
				return ours.length === 0 ? undefined : (await import('./actions-at.ts')).actionsHover(app, ours);
			},
		}),
		lens,
		languages.registerCodeLensProvider([...selector], lens),
	);
}

const readCertificates: ReadCertificates = async (paths, yieldToEventLoop) =>
	(await import('./certificates-beside.ts')).certificatesBeside(paths, yieldToEventLoop);
