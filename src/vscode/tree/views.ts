import { commands, Disposable, window } from 'vscode';
import { isAnyReachable } from '../../engine/diagnose.ts';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { foundInFiles } from '../choose.ts';
import { setContext } from '../context-keys.ts';
import type { Source } from '../session.ts';
import { countsInWords } from '../words-of.ts';
import { ActionNode } from './action-node.ts';
import { ClusterNode } from './cluster-node.ts';
import { dataDirectoryNode } from './data-directory-node.ts';
import { FindingGroupNode } from './finding-group-node.ts';
import { foundIn, topGroups, urgentFindings } from './finding-groups.ts';
import { Tree, type TreeNode } from './tree-node.ts';

/** Registers the views of the activity bar. Showing them does not connect to clusters. */
export function registerViews(app: App): Disposable {
	return Disposable.from(registerClusters(app), registerFindings(app), registerDataDirectories(app));
}

function registerClusters(app: App): Disposable {
	const tree = new Tree(
		() => rootsOrReason(),
		[app.connections.onDidChange, app.session.onDidChange, app.openKeys.onDidChange],
	);
	const view = window.createTreeView('quorum.clusters', { treeDataProvider: tree, showCollapseAll: true });
	const rootsOrReason = async () => {
		try {
			const nodes = await clusterNodes(app);
			view.message = (await app.connections.problems()).join('\n');
			return nodes;
		} catch (error) {
			// Shown in the view, because there is no command that could report the error.
			view.message = messageOf(error);
			app.log.failure(error);
			return [];
		}
	};
	return view;
}

async function clusterNodes(app: App): Promise<TreeNode[]> {
	const saved = await app.connections.all();
	setContext('quorum.connectionCount', saved.length);
	const keys = new Set(saved.map(({ key }) => key));
	const isElsewhere = (source: Source) => keys.has(source.key) || source.kind === 'kubernetes';
	const opened = app.session.all().filter(({ source }) => !isElsewhere(source));
	const found = saved.length === 0 ? await (await import('../found-cluster.ts')).findCluster() : undefined;
	return [
		...(found
			? [
					new ActionNode('found', foundInFiles(found), 'search', 'quorum.addConnection', [
						found.endpoints.join(','),
						found.folder,
					]),
				]
			: []),
		...saved.map(
			each => new ClusterNode({ key: each.key, name: each.connection.name, saved: each }, app.session, app.openKeys),
		),
		...opened.map(({ source }) => new ClusterNode(source, app.session)),
	];
}

function registerDataDirectories({ dataDirectories }: App): Disposable {
	const tree = new Tree(() => dataDirectories.paths.map(dataDirectoryNode), [dataDirectories.onDidChange]);
	return window.createTreeView('quorum.dataDirectory', { treeDataProvider: tree, showCollapseAll: true });
}

function registerFindings(app: App): Disposable {
	const { session, findingsView } = app;
	const roots = () => topGroups(session.all(), findingsView.grouping, findingsView.filter);
	const tree = new Tree(
		() => roots().map(group => new FindingGroupNode(group, findingsView.grouping)),
		[session.onDidChange, findingsView.onDidChange],
	);
	const view = window.createTreeView('quorum.findings', { treeDataProvider: tree, showCollapseAll: true });
	const update = () => {
		const found = foundIn(session.all()).map(({ finding }) => finding);
		const counts = countsInWords(found);
		const urgent = urgentFindings(session.all());
		view.badge =
			urgent.length > 0 ? { value: urgent.length, tooltip: t('etcd: {0}', countsInWords(urgent)) } : undefined;
		view.description = findingsView.filter === '' ? counts : t('filter: {0}', findingsView.filter);
		setContext('quorum.runState', found.length > 0 ? 'found' : stateOf(app));
		setContext('quorum.isFiltered', findingsView.filter !== '');
	};
	update();
	return Disposable.from(view, session.onDidChange(update), findingsView.onDidChange(update));
}

/**
 * Selects the welcome text of an empty view. There is none if there are findings, so that the view does not briefly report a
 * healthy cluster while it loads.
 */
function stateOf({ session }: App): 'running' | 'none' | 'unseen' | 'done' {
	const runs = session.all();
	if (runs.length === 0) {
		return session.isRunning() ? 'running' : 'none';
	}
	return runs.some(({ report }) => isAnyReachable(report)) ? 'done' : 'unseen';
}

export async function focusFindings(): Promise<void> {
	await commands.executeCommand('quorum.findings.focus');
}
