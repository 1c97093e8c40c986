import { commands, Disposable, window, workspace } from 'vscode';
import { isAnyReachable } from '../../engine/report.ts';
import { t } from '../../base/localize.ts';
import { listGrades } from '../../report/grade.ts';
import type { App } from '../app.ts';
import { setContext } from '../ui/context-keys.ts';
import { registerMemberDocuments } from '../members/member-documents.ts';
import { asOf } from '../ui/time.ts';
import { countsInWords } from '../ui/words-of.ts';
import { ClusterTree } from './cluster-tree.ts';
import { Tree } from './tree-node.ts';
import { makeBadge, worstFirst } from './urgent-clusters.ts';

/** Registers the views of the activity bar. Showing them does not connect to clusters. */
export function registerViews(app: App): Disposable {
	return Disposable.from(
		registerClusters(app),
		registerFindings(app),
		registerDataDirectories(app),
		registerMemberDocuments(app),
	);
}

let mainTree: ClusterTree | undefined;

/** The tree of the Clusters view. */
export function findClusterTree(): ClusterTree | undefined {
	return mainTree;
}

function registerClusters(app: App): Disposable {
	const all = new ClusterTree(app, 'all');
	mainTree = all;
	const kubernetes = new ClusterTree(app, 'kubernetes');
	return Disposable.from(
		all.showIn(window.createTreeView('quorum.clusters', { treeDataProvider: all, showCollapseAll: true })),
		kubernetes.showIn(
			window.createTreeView('quorum.kubernetes', { treeDataProvider: kubernetes, showCollapseAll: true }),
		),
		workspace.onDidChangeConfiguration(
			event => event.affectsConfiguration('quorum.kubeconfigs') && app.kubernetes.refresh(),
		),
		workspace.onDidGrantWorkspaceTrust(() => app.kubernetes.refresh()),
		app.backups,
		app.bundles,
		app.kubernetes,
	);
}

function registerDataDirectories({ dataDirectories }: App): Disposable {
	const roots = async () => dataDirectories.paths.map((await import('./data-directory-node.ts')).dataDirectoryNode);
	const tree = new Tree(roots, [dataDirectories.onDidChange]);
	dataDirectories.onDidChange(() => setContext('quorum.hasDataDirectory', dataDirectories.paths.length > 0));
	return window.createTreeView('quorum.dataDirectory', { treeDataProvider: tree, showCollapseAll: true });
}

function registerFindings(app: App): Disposable {
	const { clusters, findingsView } = app;
	const listRuns = () =>
		clusters.runs().sort((a, b) => worstFirst(clusters.stateOf(a.source.key), clusters.stateOf(b.source.key)));
	const ageOf = (key: string) => {
		const { isLive, at } = clusters.stateOf(key).health;
		return isLive || at === undefined ? '' : asOf(at);
	};
	const tree = new Tree(async () => {
		const { findingGroupNodes } = await import('./finding-group-node.ts');
		return findingGroupNodes(listRuns(), findingsView, ageOf);
	}, [findingsView.onDidChange]);
	const view = window.createTreeView('quorum.findings', { treeDataProvider: tree, showCollapseAll: true });
	let inputs: unknown[] = [];
	/** Most polls change no finding. */
	const hasChanged = () => {
		const before = inputs;
		inputs = listRuns().flatMap(({ report, source }) => [
			report.verdicts,
			report.causes,
			source.name,
			ageOf(source.key),
		]);
		return inputs.length !== before.length || inputs.some((input, at) => input !== before[at]);
	};
	const update = () => {
		if (hasChanged()) {
			// Unlike the tree of clusters, this one is redrawn without a request.
			tree.update(undefined, 20_000).catch(error => app.log.bug(error));
		}
		const found = clusters.runs().flatMap(({ report }) => listGrades(report));
		const [only, ...others] = clusters.runs();
		const age = only && others.length === 0 ? ageOf(only.source.key) : '';
		const counts = [countsInWords(found), age].filter(part => part !== '').join(', ');
		// A message replaces the invitation to diagnose.
		const healthy = only ? [] : clusters.states().filter(({ health }) => health.level === 'healthy');
		const names = healthy.map(({ shown }) => shown?.source.name).join(', ');
		view.message = names && t('No problems found in the live state of {0}.', names);
		view.badge = makeBadge(listRuns());
		view.description = findingsView.filter === '' ? counts : t('filter: {0}', findingsView.filter);
		setContext('quorum.runState', found.length > 0 ? 'found' : stateOf(app));
		setContext('quorum.isFiltered', findingsView.filter !== '');
	};
	update();
	return Disposable.from(view, clusters.onDidChange(update), findingsView.onDidChange(update));
}

/**
 * Selects the welcome text of an empty view. There is none if there are findings, so that the view does not briefly report a
 * healthy cluster while it loads.
 */
function stateOf({ clusters, session }: App): 'running' | 'none' | 'unseen' | 'done' {
	const runs = clusters.runs();
	if (runs.length === 0) {
		return session.isRunning() ? 'running' : 'none';
	}
	return runs.some(({ report }) => isAnyReachable(report)) ? 'done' : 'unseen';
}

export async function focusFindings(): Promise<void> {
	await commands.executeCommand('quorum.findings.focus');
}
