import { ThemeIcon, type TreeItem } from 'vscode';
import type { ShownCluster } from '../../app/browse/live-cluster.ts';
import {
	isShown,
	rowsOf,
	sectionLists,
	type Lists,
	type SectionName,
	type Surroundings,
} from '../../app/browse/rows.ts';
import { findingsOf } from '../../engine/report.ts';
import type { KeptEvent } from '../../kubernetes/events/history.ts';
import { messageOf } from '../../base/errors.ts';
import type { Facts } from '../../model/facts.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import type { ResourceName } from '../../model/kubernetes-resources.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { treeItem } from '../tree/item.ts';
import { noteNode } from '../tree/note-node.ts';
import type { WatchingSection } from '../tree/section-watches.ts';
import type { TreeNode } from '../tree/tree-node.ts';
import { asOf } from '../ui/time.ts';
import { RowNode } from './row-node.ts';

export type Section = SectionName | 'clusterApi';

export const sections: readonly Section[] = ['controlPlane', 'etcd', 'nodes', 'workloads', 'events', 'clusterApi'];

/** One category below a connected cluster. Its data is loaded and watched while it is expanded. */
export class SectionNode implements TreeNode, WatchingSection {
	readonly section: Section;
	readonly cluster: ShownCluster;
	readonly #app: App;
	readonly #name: string;

	constructor(app: App, cluster: ShownCluster, name: string, section: Section) {
		this.#app = app;
		this.cluster = cluster;
		this.#name = name;
		this.section = section;
	}

	get lists(): readonly ResourceName[] {
		return this.section === 'clusterApi' ? [] : sectionLists[this.section];
	}

	item(): TreeItem {
		return treeItem({
			id: `${this.cluster.key}/${this.section}`,
			label: titleOf(this.section),
			icon: new ThemeIcon(icons[this.section]),
			...(this.#filter !== '' && { description: this.#filter }),
			contextValue: this.section === 'events' ? 'kubeSection.events' : 'kubeSection',
			children: 'closed',
		});
	}

	async children(): Promise<TreeNode[]> {
		try {
			return this.section === 'clusterApi' ? await this.#clusterApi() : await this.#watched(this.section);
		} catch (error) {
			this.#app.log.failure(error);
			return [noteNode(`${this.cluster.key}/${this.section}`, messageOf(error), 'error')];
		}
	}

	async #clusterApi(): Promise<TreeNode[]> {
		const { kubernetes, clusters, log } = this.#app;
		const { rows, at } = await this.cluster.clusterApi({
			signal: AbortSignal.timeout(60_000),
			bug: error => log.bug(error),
			workload: name => {
				const { key } = kubernetes.workload(this.cluster.key, name) ?? {};
				const cluster = key === undefined ? undefined : kubernetes.known(key)?.opened();
				const facts = key === undefined ? undefined : clusters.stateOf(key).diagnosis?.collected.facts;
				return cluster && { cluster, etcd: etcdOf(facts ?? {}) };
			},
		});
		const asked = noteNode(`${this.cluster.key}/clusterApi/asked`, asOf(at), 'nothing');
		return [asked, ...rows.map(row => new RowNode(this.cluster.key, this.section, row, this.#isCurrent()))];
	}

	async #watched(section: SectionName): Promise<TreeNode[]> {
		const lists = await Promise.all(
			sectionLists[section].map(async name => [name, await this.cluster.watched(name, isShown)] as const),
		);
		const objects: Lists = Object.fromEntries(lists.map(([name, watched]) => [name, watched?.objects ?? []]));
		const history = section === 'events' ? await this.#history(objects.kubeEvents ?? []) : {};
		const { eventFilterOf } = await import('../../kubernetes/events/filter.ts');
		const filter = eventFilterOf(this.#filter);
		const rows = await rowsOf(section, objects, {
			filter,
			cluster: this.#name,
			...this.#latest(),
			...history,
			now: this.cluster.now(),
		});
		const id = `${this.cluster.key}/${section}`;
		const problems = [...lists.map(([name, watched]) => [name, watched?.problem]), ['history', history.problem]];
		const notes = problems.flatMap(([name, problem]) =>
			problem === undefined ? [] : [noteNode(`${id}/${name}`, problem, 'error')],
		);
		const isComplete = lists.every(([, watched]) => watched?.isComplete);
		const cut = lists.some(([, watched]) => watched?.isCut)
			? [noteNode(`${id}/cut`, t('Only the latest events are shown. Run "quorum events" to show all.'), 'nothing')]
			: [];
		// Shows errors instead of an empty list.
		const state = notes.length > 0 ? notes : isComplete ? [] : [noteNode(`${id}/loading`, t('loading…'), 'loading')];
		const nothing =
			rows.length === 0 && state.length === 0
				? [
						noteNode(
							`${id}/nothing`,
							this.#filter === '' ? nothingIn(section) : t('No events match the filter.'),
							'nothing',
						),
					]
				: [];
		const isCurrent = notes.length === 0 && this.#isCurrent();
		return [...state, ...cut, ...nothing, ...rows.map(row => new RowNode(this.cluster.key, section, row, isCurrent))];
	}

	/** An API server without etcd keeps its watches open, and the objects stay as they were. */
	#isCurrent(): boolean {
		const { health } = this.#app.clusters.stateOf(this.cluster.key);
		return health.isLive && health.level !== 'error';
	}

	get #filter(): string {
		return this.section === 'events' ? this.#app.kubernetes.eventFilter(this.cluster.key) : '';
	}

	#latest(): Pick<Surroundings, 'members' | 'findings'> {
		const { members, run } = this.#app.clusters.stateOf(this.cluster.key);
		return { members, findings: run ? findingsOf(run.report) : [] };
	}

	/** Errors in the history do not affect the current events. */
	async #history(
		events: readonly KubeObject[],
	): Promise<{ readonly kept?: readonly KeptEvent[]; readonly problem?: string }> {
		try {
			return { kept: await this.cluster.keptEvents(events, this.cluster.now()) };
		} catch (error) {
			this.#app.log.failure(error);
			return { problem: messageOf(error) };
		}
	}
}

function etcdOf({ memberLists, statuses }: Partial<Facts>): Partial<Pick<Facts, 'memberLists' | 'statuses'>> {
	return { ...(memberLists && { memberLists }), ...(statuses && { statuses }) };
}

const icons: Readonly<Record<Section, string>> = {
	controlPlane: 'circuit-board',
	etcd: 'database',
	etcdSets: 'database',
	nodes: 'server',
	workloads: 'package',
	events: 'history',
	clusterApi: 'type-hierarchy',
};

function titleOf(section: Section): string {
	return {
		controlPlane: t('Control plane'),
		etcd: t('etcd members'),
		etcdSets: t('etcd in StatefulSets'),
		nodes: t('Nodes'),
		workloads: t('Workloads with problems'),
		events: t('Events'),
		clusterApi: t('Cluster API'),
	}[section];
}

function nothingIn(section: SectionName): string {
	return {
		controlPlane: t('No control plane nodes found.'),
		etcd: t('No etcd pods found.'),
		etcdSets: t('No StatefulSet with etcd found.'),
		nodes: t('No nodes found.'),
		workloads: t('No pods with problems found.'),
		events: t('No events found.'),
	}[section];
}
