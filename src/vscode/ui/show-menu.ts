import { commands, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { stateInWords } from '../clusters/state-words.ts';
import { asOf } from './time.ts';

/** The menu of the status bar: the clusters of this window, then what can be done next. */
export async function showMenu(app: App): Promise<unknown> {
	const item = (icon: string, label: string, command: string, ...args: readonly unknown[]) => ({
		label: `$(${icon}) ${label}`,
		description: '',
		command,
		args,
	});
	const items = [
		...app.clusters.states().flatMap(state => {
			const source = state.shown?.source;
			return source
				? { ...item('output', source.name, 'quorum.showReport', source.key), description: stateInWords(state, asOf) }
				: [];
		}),
		item('play', t('Diagnose etcd'), 'quorum.diagnoseEtcd'),
		...(app.clusters.runs().length > 0 ? [item('list-tree', t('Show Findings'), 'quorum.findings.focus')] : []),
		item('archive', t('Save Snapshot…'), 'quorum.saveSnapshot'),
		item('tools', t('Run Maintenance…'), 'quorum.operateCluster'),
		item('add', t('Add Connection…'), 'quorum.addConnection'),
	];
	const chosen = await window.showQuickPick(items, { placeHolder: t('etcd clusters'), ignoreFocusOut: true });
	return chosen && commands.executeCommand(chosen.command, ...chosen.args);
}
