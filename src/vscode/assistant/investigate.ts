import { commands, env, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { toBrief } from '../../report/assistant/brief.ts';
import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { chooseForAssistant } from './editor-evidence.ts';

const openChat = 'workbench.action.chat.open';

/** Opens the chat with a prompt that the user sends. Without a chat, copies a brief for any other assistant. */
export async function investigate(app: App, cluster?: unknown): Promise<void> {
	const key = clusterKeyOf(cluster) ?? '';
	const { shown } = app.clusters.stateOf(key);
	if (!shown) {
		throw new ExpectedError(t('Not diagnosed yet.'));
	}
	const copyBrief = async (): Promise<void> => {
		await env.clipboard.writeText(toBrief(shown.report));
		void window.showInformationMessage(
			t('A brief for your assistant was copied. It contains names and addresses of the cluster.'),
		);
	};
	if (
		workspace.getConfiguration('chat').get('disableAIFeatures') ||
		!(await commands.getCommands()).includes(openChat)
	) {
		return copyBrief();
	}
	chooseForAssistant(key);
	// It has no text of the cluster: in a prompt, `#` and `@` attach files and call tools.
	const query = t(
		'Find out why the cluster that Quorum shows does not work. Begin with #quorum_diagnose without arguments. Then use #quorum_read_timeline #quorum_read_logs #quorum_read_objects and #quorum_read_events in the same way. Quote the lines that prove your answer, and say what is only a guess. Show me commands instead of running them.',
	);
	await commands.executeCommand(openChat, { query, isPartialQuery: true, mode: 'agent' });
	// VS Code also has the view of the chat if no model is set up.
	const copy = t('Copy Brief');
	void window
		.showInformationMessage(t('Send the prompt in the chat, or copy a brief for another assistant.'), copy)
		.then(answer => (answer === copy ? copyBrief() : undefined));
}
