import { Disposable, EventEmitter, window, workspace, type TreeDataProvider, type TreeItem } from 'vscode';
import type { ResourceName } from '../../model/kubernetes-resources.ts';
import { messageOf } from '../../base/errors.ts';
import type { App } from '../app.ts';
import { setContext } from '../context-keys.ts';
import type { TreeNode } from '../tree/tree-node.ts';
import type { ContextNode } from './context-node.ts';
import type { SectionNode } from './section-node.ts';
import { t } from '../../base/localize.ts';

/** Refreshes single clusters, because there can be thousands. */
class ContextTree implements TreeDataProvider<TreeNode> {
	readonly #app: App;
	readonly #nodes = new Map<string, TreeNode>();
	readonly #changed = new EventEmitter<TreeNode | undefined>();
	readonly onDidChangeTreeData = this.#changed.event;

	constructor(app: App) {
		this.#app = app;
	}

	getTreeItem(node: TreeNode): TreeItem {
		return node.item();
	}

	getChildren(node?: TreeNode): TreeNode[] | Promise<TreeNode[]> {
		return node ? (node.children?.() ?? []) : this.#roots();
	}

	refresh(key?: string): void {
		this.#changed.fire(key === undefined ? undefined : this.#nodes.get(key));
	}

	async #roots(): Promise<TreeNode[]> {
		const [{ ContextNode }, { shortNameOf }, { entries }] = await Promise.all([
			import('./context-node.ts'),
			import('../../kubernetes/client/contexts.ts'),
			this.#app.kubernetes.contexts(),
		]);
		const backups = this.#app.backups.all();
		setContext('quorum.contextCount', entries.length + backups.length);
		const counts = Map.groupBy(entries, ({ context }) => shortNameOf(context.name));
		this.#nodes.clear();
		for (const entry of entries.filter(({ context }) =>
			context.name.toLowerCase().includes(this.#app.kubernetes.contextFilter),
		)) {
			const isAmbiguous = (counts.get(shortNameOf(entry.context.name))?.length ?? 0) > 1;
			this.#nodes.set(entry.key, new ContextNode(this.#app, entry, isAmbiguous));
		}
		const { BackupNode } = await import('./backup-node.ts');
		backups.forEach(backup => this.#nodes.set(backup.key, new BackupNode(this.#app, backup)));
		return [...this.#nodes.values()];
	}
}

/** The contexts of all kubeconfigs. Expanding one connects to it; only visible, expanded sections are watched. */
export function registerKubernetesView(app: App): Disposable {
	const tree = new ContextTree(app);
	const view = window.createTreeView('quorum.kubernetes', { treeDataProvider: tree, showCollapseAll: true });
	const watching = new Set<SectionNode>();
	const stop = (section: SectionNode) => {
		watching.delete(section);
		const others = [...watching].filter(({ cluster }) => cluster === section.cluster);
		void unwatch(section, others);
	};
	return Disposable.from(
		view,
		app.kubernetes.onDidChange(key => {
			const { contextFilter } = app.kubernetes;
			view.message = contextFilter && t('Only contexts with "{0}"', contextFilter);
			if (view.visible) {
				tree.refresh(key);
			}
		}),
		app.session.onDidChange(() => tree.refresh()),
		app.backups.onDidChange(() => tree.refresh()),
		app.backups,
		workspace.onDidChangeConfiguration(
			event => event.affectsConfiguration('quorum.kubeconfigs') && app.kubernetes.refresh(),
		),
		view.onDidExpandElement(({ element }) => {
			if (isContext(element) && app.kubernetes.known(element.entry.key)?.state.kind !== 'connected') {
				void connect(app, element);
			} else if (isSection(element)) {
				watching.add(element);
			}
		}),
		view.onDidCollapseElement(({ element }) => isSection(element) && stop(element)),
		view.onDidChangeVisibility(({ visible }) => {
			if (visible) {
				tree.refresh();
			} else {
				[...watching].forEach(section => void unwatch(section, []));
			}
		}),
		app.kubernetes,
		workspace.onDidGrantWorkspaceTrust(() => app.kubernetes.refresh()),
		new Disposable(() => watching.clear()),
	);
}

/** Checks properties instead of classes, which are loaded later. */
function isContext(node: TreeNode): node is ContextNode {
	return 'entry' in node;
}

function isSection(node: TreeNode): node is SectionNode {
	return 'section' in node;
}

async function connect(app: App, { entry }: ContextNode): Promise<void> {
	try {
		const cluster = await app.kubernetes.cluster(entry);
		// Expanding a failed cluster does not retry; there is an action for that.
		if (cluster.state.kind === 'closed') {
			await cluster.connect();
		}
	} catch (error) {
		app.log.failure(error);
		void window.showErrorMessage(messageOf(error));
	}
}

/** Keeps watches that other expanded sections use. */
async function unwatch(section: SectionNode, others: readonly SectionNode[]): Promise<void> {
	const { sectionLists } = await import('../../app/browse/rows.ts');
	const listsOf = ({ section: name }: SectionNode): readonly ResourceName[] =>
		name === 'clusterApi' ? [] : sectionLists[name];
	const kept = new Set(others.flatMap(listsOf));
	section.cluster.unwatch(listsOf(section).filter(name => !kept.has(name)));
}
