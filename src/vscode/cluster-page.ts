import { Uri, ViewColumn, window, type WebviewPanel } from 'vscode';
import { t } from '../base/localize.ts';
import type { Location } from '../model/finding.ts';
import type { PageLinks } from '../report/page/links.ts';
import type { App } from './app.ts';
import { actionsOf } from './finding-actions.ts';
import type { SessionRun } from './session.ts';
import { watchMembers } from './watch-members.ts';

/** Open pages by source key, one per cluster. */
const panels = new Map<string, WebviewPanel>();

/** Commands that links of the page may run. */
const commands = {
	diagnose: 'quorum.diagnoseEtcd',
	maintain: 'quorum.operateCluster',
	compare: 'quorum.compareReports',
	export: 'quorum.exportReport',
	fix: 'quorum.fixFinding',
	recover: 'quorum.recoverCluster',
	change: 'quorum.changeFiles',
	ignore: 'quorum.ignoreFinding',
	copy: 'quorum.copyFinding',
	show: 'quorum.showFinding',
	check: 'quorum.showCheck',
} as const;

/** Shows the cluster on a page that is updated by later runs. */
export async function showClusterPage(app: App, run: SessionRun, preserveFocus = false): Promise<void> {
	const { key, name } = run.source;
	const title = t('{0} (etcd)', name);
	const open = panels.get(key);
	if (open) {
		open.title = title;
		open.reveal(undefined, preserveFocus);
		return;
	}
	const panel = window.createWebviewPanel(
		'quorum.cluster',
		title,
		{ viewColumn: ViewColumn.Active, preserveFocus },
		{
			enableScripts: true,
			enableCommandUris: Object.values(commands),
			localResourceRoots: [Uri.joinPath(app.extensionUri, 'dist')],
		},
	);
	panels.set(key, panel);
	const { pageOf } = await import('../report/page/page.ts');
	const src = panel.webview.asWebviewUri(Uri.joinPath(app.extensionUri, 'dist', 'webview.js')).toString();
	let shown: SessionRun | undefined;
	const update = () => {
		const latest = app.session.latest(key);
		if (latest) {
			shown = latest;
			const links = { ...linksOf(app, latest), script: { src, nonce: crypto.randomUUID() } };
			panel.webview.html = pageOf({ ...latest, facts: latest.collected.facts, checks: [] }, links);
		}
	};
	const following = app.session.onDidChange(() => app.session.latest(key) !== shown && update());
	const watching = watchMembers(app, key, panel);
	panel.onDidDispose(() => {
		following.dispose();
		watching.dispose();
		panels.delete(key);
	});
	update();
}

function linksOf(app: App, run: SessionRun): PageLinks {
	const { key, kind } = run.source;
	const action = (label: string, command: string) => ({ label, href: commandLink(command, key) });
	return {
		check: id => commandLink(commands.check, id),
		fileAt: location => fileLink(run, location),
		actionsOf: about =>
			actionsOf(run, about).map(({ title, command, args, isMain = false }) => ({
				label: title,
				href: commandLink(command, ...args),
				isMain,
			})),
		compareWith: takenAt => commandLink(commands.compare, key, takenAt),
		actions: [
			...(kind === 'connection'
				? [
						{ ...action(t('Diagnose Again'), commands.diagnose), isMain: true },
						action(t('Run Maintenance…'), commands.maintain),
					]
				: []),
			...(app.session.previous(key) ? [action(t('Compare with Previous'), commands.compare)] : []),
			action(t('Export Report…'), commands.export),
		],
	};
}

function fileLink({ files }: SessionRun, { file, line, column, endLine, endColumn }: Location): string | undefined {
	const uri = files.get(file);
	return uri === undefined
		? undefined
		: commandLink(commands.show, uri, line - 1, column - 1, endLine - 1, endColumn - 1);
}

export function commandLink(command: string, ...args: readonly unknown[]): string {
	return `command:${command}?${encodeURIComponent(JSON.stringify(args))}`;
}
