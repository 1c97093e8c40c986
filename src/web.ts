import { commands, l10n, window, type ExtensionContext } from 'vscode';
import { messageOf } from './base/errors.ts';
import { setTranslations } from './base/localize.ts';
import { migrateKubeadm } from './vscode/kubeadm/migrate-kubeadm.ts';
import { openWith } from './vscode/editors/open-with.ts';
import { registerEditing } from './vscode/language/editing.ts';
import { EditorState } from './vscode/language/editor-state.ts';
import { Log } from './vscode/log.ts';

/** The extension in a browser, where Node.js is not available: checks files during editing, but cannot connect to clusters. */
export function activate(context: ExtensionContext): void {
	setTranslations(l10n.bundle ?? {});
	const log = new Log();
	const editing = new EditorState();
	const migrate = commands.registerCommand('quorum.migrateKubeadm', async () => {
		try {
			await migrateKubeadm({ log, editing });
		} catch (error) {
			log.failure(error);
			void window.showErrorMessage(messageOf(error));
		}
	});
	const recordings = window.registerCustomEditorProvider('quorum.timeline', {
		openCustomDocument: uri => ({ uri, dispose: () => undefined }),
		// Checks of a cluster need Node.
		resolveCustomEditor: async ({ uri }, panel) => {
			panel.dispose();
			await openWith(uri, 'default');
		},
	});
	context.subscriptions.push(
		log,
		migrate,
		recordings,
		editing,
		registerEditing({ log, editing, extensionUri: context.extensionUri }),
	);
}
