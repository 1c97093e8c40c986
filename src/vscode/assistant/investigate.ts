import { commands, env, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import { toBrief } from '../../report/assistant/brief.ts';
import type { App } from '../app.ts';
import { causeKey } from '../findings/finding-place.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { chooseForAssistant } from './editor-evidence.ts';

const openChat = 'workbench.action.chat.open';

/** Opens the chat with a prompt that the user sends. Without a chat, copies a brief for any other assistant. `card` is the key of a cause. */
export async function investigate(app: App, cluster?: unknown, card?: unknown): Promise<void> {
	const key = clusterKeyOf(cluster) ?? '';
	const { shown } = app.clusters.stateOf(key);
	if (!shown) {
		throw new ExpectedError(t('Not diagnosed yet.'));
	}
	const { causes } = explain(shown.report);
	const asked = causes.find(cause => causeKey(cause) === card);
	const copyBrief = async (): Promise<void> => {
		await env.clipboard.writeText(toBrief(shown.report, asked));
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
	const task = asked
		? t(
				'Find the reason for cause {0} in the report that Quorum shows: "{1}".',
				causes.indexOf(asked) + 1,
				asked.title.replace(/[#@]/g, ''),
			)
		: t('Find out why the cluster that Quorum shows does not work.');
	const way = t(
		'Begin with #quorum_diagnose without arguments, and read what has changed among its leads. Then use #quorum_read_timeline #quorum_read_logs #quorum_read_objects and #quorum_read_events in the same way. Quote the lines that prove your answer, and say what is only a guess. Show me commands instead of running them.',
	);
	const query = `${task} ${way}`;
	await commands.executeCommand(openChat, { query, isPartialQuery: true, mode: 'agent' });
	// VS Code also has the view of the chat if no model is set up.
	const copy = t('Copy Brief');
	void window
		.showInformationMessage(t('Send the prompt in the chat, or copy a brief for another assistant.'), copy)
		.then(answer => (answer === copy ? copyBrief() : undefined));
}
