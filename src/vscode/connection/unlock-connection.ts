import { window } from 'vscode';
import { isUnlocked } from '../../etcd/connection/connection.ts';
import type { App } from '../app.ts';
import { chooseConnection } from '../ui/choose.ts';
import { unlock, unlockOffer } from '../operations/unlock.ts';

/** Allows plans on a user connection, or on a copy of a workspace connection; each plan still needs approval. */
export async function unlockConnection(app: App, cluster?: unknown): Promise<void> {
	const saved = await chooseConnection(app, cluster, ({ connection }) => !isUnlocked(connection));
	if (!saved || isUnlocked(saved.connection)) {
		return;
	}
	const { label, sentences } = unlockOffer(saved);
	const [question, ...details] = sentences;
	if ((await window.showWarningMessage(question, { modal: true, detail: details.join('\n\n') }, label)) === label) {
		await unlock(app, saved);
	}
}
