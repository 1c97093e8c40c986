import { makeControlPlaneSection } from '../../app/browse/control-plane-rows.ts';
import { makeEtcdSetSection } from '../../app/browse/etcd-rows.ts';
import { groupShownEvents, makeEventSection, type ShownEvents } from '../../app/browse/event-rows.ts';
import { LoadedRows } from '../../app/browse/loaded-rows.ts';
import { makeLastNodeSection, makeNodeSection } from '../../app/browse/node-rows.ts';
import type { Row } from '../../app/browse/rows.ts';
import { addLiveState, listWatchedPods } from '../../app/browse/scope-state.ts';
import type { Seen } from '../../app/browse/seen.ts';
import type { ShownCluster } from '../../app/browse/shown-cluster.ts';
import { addUsage } from '../../app/browse/usage-rows.ts';
import { makeWorkloadSection } from '../../app/browse/workload-rows.ts';
import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { hasMetricsApi } from '../../kubernetes/client/kubelets/usage.ts';
import type { App } from '../app.ts';
import { isBackupKey } from '../backups/backups.ts';
import { isBundleKey } from '../bundles/bundle-key.ts';
import { offersNodes } from '../nodes/unresponsive.ts';
import { LastResult } from '../tree/last-result.ts';
import type { TreeNode } from '../tree/tree-node.ts';
import { dayAndTime } from '../ui/time.ts';
import { clusterApiNode, hasClusterApi } from './cluster-api-node.ts';
import { RowNode, type RowPlace, type Section } from './row-node.ts';

export interface SectionSource {
	readonly seen: Seen;
	readonly place: RowPlace;
	/** Undefined before the first connection. */
	readonly cluster: ShownCluster | undefined;
	readonly etcd: Row | undefined;
	readonly members?: readonly TreeNode[];
	/** For a user who cannot list namespaces. */
	readonly ownNamespace?: string | undefined;
	/** Another object after each Refresh. */
	readonly row: object;
}

const discoveryMs = 10_000;

/** The rows below a context, a backup or a bundle. It outlives a Refresh, so that no section is missing while it is read again. */
export class Sections {
	readonly #app: App;
	readonly #onChange: () => void;
	#loaded: { readonly opened: unknown; readonly row: object; readonly rows: LoadedRows } | undefined;
	readonly #events: LastResult<ShownEvents & { readonly notes: readonly string[] }>;
	readonly #workloads: LastResult<Row | undefined>;
	readonly #hasClusterApi: LastResult<boolean>;
	readonly #hasMetrics: LastResult<boolean>;

	constructor(app: App, onChange: () => void) {
		const onDone = (error: unknown) => (error === undefined ? onChange() : app.log.failure(error));
		this.#app = app;
		this.#onChange = onChange;
		this.#events = new LastResult(onDone);
		this.#workloads = new LastResult(onDone);
		this.#hasClusterApi = new LastResult(onDone);
		this.#hasMetrics = new LastResult(onDone);
	}

	/** Only those that have something to show. */
	list(source: SectionSource): TreeNode[] {
		const { seen, cluster, etcd, members = [], ownNamespace = 'default' } = source;
		const place = { ...source.place, load: this.#createLoader(source), extend: this.#createExtender(source) };
		const opened = cluster?.opened();
		const show = (row: Row | undefined, section: Section = {}) =>
			row ? [new RowNode(place, `${place.cluster}/section`, row, section)] : [];
		const isOffered = offersNodes(this.#app, place.cluster);
		const showOfNodes = (row: Row | undefined, first: readonly TreeNode[] = []) =>
			show(row, { first, ...(isOffered && row?.mark !== 'healthy' && { menu: 'kubeSection.unresponsive' }) });
		const namespaces: Row | undefined = opened && {
			id: 'namespaces',
			label: t('Namespaces'),
			description: '',
			icon: 'symbol-namespace',
			load: async () => (await import('../../app/browse/namespace-rows.ts')).listNamespaceRows(opened, ownNamespace),
		};
		const { pods, nodes, jobs, deployments } = seen.facts;
		const ofWorkloads = [pods, nodes, jobs, deployments, seen.gaps.pods, seen.problems];
		const isManager = opened && this.#hasClusterApi.get([opened, source.row], () => hasClusterApi(opened));
		return [
			...showOfNodes(etcd, members),
			...showOfNodes(makeControlPlaneSection(seen)),
			...showOfNodes(this.#makeNodes(source)),
			...show(this.#workloads.get(ofWorkloads, () => makeWorkloadSection(seen))),
			...show(namespaces, { menu: 'kubeSection.loaded' }),
			...show(this.#makeEvents(source), { menu: 'kubeSection.events' }),
			...(isBackupKey(place.cluster) || isBundleKey(place.cluster) ? [] : show(makeEtcdSetSection(seen))),
			...(cluster && isManager ? [clusterApiNode(this.#app, cluster, place, seen)] : []),
		];
	}

	#makeNodes({ seen, place }: SectionSource): Row | undefined {
		const { lastNodes } = this.#app.clusters.stateOf(place.cluster);
		const { nodes, apiServerHealth } = seen.facts;
		return lastNodes && !nodes && !apiServerHealth?.readyz.ok
			? makeLastNodeSection(lastNodes.value, dayAndTime(lastNodes.at))
			: makeNodeSection(seen);
	}

	#createExtender({ seen, place, cluster, row }: SectionSource): NonNullable<RowPlace['extend']> {
		const opened = place.isCurrent ? cluster?.opened() : undefined;
		const hasMetrics =
			opened && this.#hasMetrics.get([opened, row], () => hasMetricsApi(opened, AbortSignal.timeout(discoveryMs)));
		return each => (opened ? addUsage(each, opened, seen, hasMetrics ?? false) : each);
	}

	/** Refresh, and a new connection, forget what was read. */
	#createLoader({ seen, place, cluster, row }: SectionSource): NonNullable<RowPlace['load']> {
		const opened = cluster?.opened();
		if (this.#loaded?.row !== row || this.#loaded.opened !== opened) {
			const isFile = isBackupKey(place.cluster) || isBundleKey(place.cluster);
			this.#loaded = { opened, row, rows: new LoadedRows(isFile ? undefined : this.#onChange) };
		}
		const { rows } = this.#loaded;
		return (id, parent) => {
			const { load } = parent;
			const loading = load && rows.get(id, { ...parent, load }, listWatchedPods(parent, seen));
			return loading?.then(children => children.map(child => addLiveState(child, seen)));
		};
	}

	#makeEvents({ seen, place, cluster }: SectionSource): Row | undefined {
		const { kubeEvents } = seen.facts;
		if (!kubeEvents) {
			return undefined;
		}
		const now = cluster?.now() ?? Date.now();
		const filter = this.#app.kubernetes.eventFilter(place.cluster);
		const events = this.#events.get([kubeEvents, seen.problems, filter, cluster?.opened()], async () => {
			const notes = seen.gaps.kubeEvents === undefined ? [] : [seen.gaps.kubeEvents];
			// Errors in the history do not affect the current events.
			const kept = await cluster?.keptEvents(kubeEvents.objects, now).catch((error: unknown) => {
				this.#app.log.failure(error);
				notes.push(messageOf(error));
				return [];
			});
			return { ...(await groupShownEvents(seen, filter, kept ?? [], now)), notes };
		});
		return events && makeEventSection(events, events.notes, now);
	}
}
