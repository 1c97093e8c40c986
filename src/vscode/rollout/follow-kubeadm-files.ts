import { CodeActionKind, Disposable, languages, window, workspace, type TextDocument } from 'vscode';
import { memoize } from '../../base/memoize.ts';
import type { App } from '../app.ts';
import { isNear } from '../language/ours.ts';
import { setContext } from '../ui/context-keys.ts';

const yaml = { language: 'yaml' };

/** Shows the buttons and code actions of kubeadm files from the first call on. */
export const followKubeadmFiles = memoize((app: App) => app.editing.own(register(app)));

function register(app: App): Disposable {
	const loadOffers = () => import('./offers.ts');
	const follow = (): void => {
		showButtons();
		if (isKubeadmFile(window.activeTextEditor?.document)) {
			startMarkers(app).catch(error => app.log.bug(error));
		}
	};
	follow();
	return Disposable.from(
		window.onDidChangeActiveTextEditor(follow),
		// Also fires for a new language mode.
		workspace.onDidOpenTextDocument(follow),
		workspace.onDidChangeTextDocument(({ document }) => document === window.activeTextEditor?.document && follow()),
		workspace.onDidSaveTextDocument(saved => void followSave(app, saved).catch(error => app.log.bug(error))),
		languages.registerCodeLensProvider(yaml, {
			provideCodeLenses: async document =>
				isKubeadmFile(document) ? (await loadOffers()).listRolloutLenses(app, document) : [],
		}),
		languages.registerCodeActionsProvider(
			yaml,
			{
				provideCodeActions: async (document, range, { only }) =>
					listKinds(document).includes('Cluster')
						? (await loadOffers()).listRecipeActions(app, document, range, only)
						: [],
			},
			{ providedCodeActionKinds: [CodeActionKind.Refactor] },
		),
	);
}

const startMarkers = memoize(async (app: App) => {
	const { DifferenceMarkers } = await import('./difference-markers.ts');
	app.editing.own(new DifferenceMarkers(app, isKubeadmFile));
});

function isKubeadmFile(document: TextDocument | undefined): boolean {
	return listKinds(document).length > 0;
}

/** `Cluster` and `Kubelet`, for the configurations in a file of the user. It reads the text, so a half-typed line changes nothing. */
function listKinds(document: TextDocument | undefined): readonly string[] {
	const isOfUser = document?.languageId === 'yaml' && (document.isUntitled || isNear(document.uri));
	const lines = isOfUser ? document.getText().matchAll(/^kind: *["']?(Cluster|Kubelet)Configuration\b/gm) : [];
	return [...lines].map(([, kind = '']) => kind);
}

function showButtons(): void {
	const kinds = listKinds(window.activeTextEditor?.document);
	setContext('quorum.canRollOut', kinds.length > 0);
	setContext('quorum.hasClusterConfiguration', kinds.includes('Cluster'));
}

async function followSave(app: App, saved: TextDocument): Promise<void> {
	// VS Code empties an untitled document right after it has saved it as a file.
	const drafts = workspace.textDocuments
		.filter(document => document.isUntitled && isKubeadmFile(document))
		.map(document => ({ uri: document.uri, text: document.getText() }));
	if (drafts.length > 0) {
		await (await import('./ties.ts')).inheritTie(app, saved, drafts);
	}
}
