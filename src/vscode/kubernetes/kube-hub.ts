import { Uri, workspace, type Disposable, type Memento } from 'vscode';
import type { ContextEntry, ContextList } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { WorkloadName } from '../../kubernetes/client/workload-name.ts';
import type { LiveCluster } from '../../app/browse/live-cluster.ts';
import { Emitter } from '../emitter.ts';
import type { Log } from '../log.ts';
import { readKubernetesSettings } from '../settings.ts';
import { watchFile } from '../watch-file.ts';
import type { Polled } from '../../app/kubernetes/watched-facts.ts';
import type { Facts } from '../../model/facts.ts';
import type { EtcdMemory } from './etcd-memory.ts';

/**
 * The contexts of all kubeconfigs, and the state of opened clusters. Reading the names does not connect to clusters; the
 * files are watched after the first read.
 */
export class KubeHub {
	readonly #log: Log;
	/** Keeps the favorites of the user for all workspaces. */
	readonly #memento: Memento;
	/** As read with the contexts. */
	#favorites: readonly string[] = [];
	/** Opened workload clusters, for the lifetime of the window. */
	readonly #workloads = new Map<string, ContextEntry>();
	readonly #clusters = new Map<string, LiveCluster>();
	/** The entries from which `#clusters` were created. */
	readonly #entries = new Map<string, ContextEntry>();
	readonly #watchers = new Map<string, Disposable>();
	readonly #eventFilters = new Map<string, string>();
	#contextFilter = '';
	readonly #changed = new Emitter<string | undefined>();
	/** Fires with the key of the changed cluster, or without one if the contexts changed. */
	readonly onDidChange = this.#changed.event;

	constructor(log: Log, memento: Memento) {
		this.#log = log;
		this.#memento = memento;
	}

	/** Favorites first, then the current context, then the order of the files. */
	async contexts(): Promise<ContextList> {
		const { listContexts, withoutUntrusted } = await import('../../kubernetes/client/kubeconfig/contexts.ts');
		const all = await listContexts(process.env, readKubernetesSettings().kubeconfigs);
		this.#watch(all.paths);
		this.#closeOutdated(all.entries);
		const { readFavorites } = await import('./favorites.ts');
		const { keys, problem } = readFavorites(this.#memento);
		this.#favorites = keys;
		const list = withoutUntrusted(
			all,
			file => !workspace.isTrusted && workspace.getWorkspaceFolder(Uri.file(file)) !== undefined,
		);
		const rank = ({ key, isCurrent }: ContextEntry) => (this.isFavorite(key) ? 0 : isCurrent ? 1 : 2);
		return {
			...list,
			entries: [...list.entries, ...this.#workloads.values()].sort((one, other) => rank(one) - rank(other)),
			problems: [...list.problems, ...(problem === undefined ? [] : [problem])],
		};
	}

	get contextFilter(): string {
		return this.#contextFilter;
	}

	filterContexts(text: string): void {
		this.#contextFilter = text.trim().toLowerCase();
		this.#changed.fire(undefined);
	}

	isFavorite(key: string): boolean {
		return this.#favorites.includes(key);
	}

	async toggleFavorite(key: string): Promise<void> {
		const { toggleFavorite } = await import('./favorites.ts');
		this.#favorites = await toggleFavorite(this.#memento, key);
		this.#changed.fire(undefined);
	}

	async addWorkload(manager: ContextEntry, cluster: WorkloadName): Promise<ContextEntry> {
		const { workloadEntry } = await import('../../kubernetes/client/kubeconfig/contexts.ts');
		const entry = workloadEntry(manager, cluster);
		this.#workloads.set(entry.key, entry);
		this.refresh();
		return entry;
	}

	/** Closes the connection; only workload clusters are removed from the list. */
	disconnect({ key }: ContextEntry): void {
		this.#clusters.get(key)?.close();
		if (this.#workloads.delete(key)) {
			this.#clusters.delete(key);
			this.refresh();
		}
	}

	async find(key: string): Promise<ContextEntry | undefined> {
		return (await this.contexts()).entries.find(entry => entry.key === key);
	}

	known(key: string): LiveCluster | undefined {
		return this.#clusters.get(key);
	}

	/** Created on first use; does not connect. */
	async cluster(entry: ContextEntry): Promise<LiveCluster> {
		const { key, context, workload } = entry;
		const known = this.#clusters.get(key);
		if (known) {
			return known;
		}
		const { LiveCluster } = await import('../../app/browse/live-cluster.ts');
		const latest = (): ContextEntry => this.#entries.get(key) ?? entry;
		const made = new LiveCluster(
			key,
			workload
				? { manager: await this.cluster(workload.manager), workload: workload.cluster }
				: {
						// A change of the kubeconfigs can move its cluster or user to another file.
						get file() {
							return latest().choice.file;
						},
						context: context.name,
					},
			{
				env: process.env,
				// Read at each attempt, because settings can change.
				get timeoutMs() {
					return readKubernetesSettings().timeoutMs;
				},
				keepsEvents: () => readKubernetesSettings().keepsEvents,
				onMessage: text => this.#log.info(`${context.name}: ${text.trim()}`),
				onChange: () => this.#changed.fire(key),
			},
		);
		this.#clusters.set(key, made);
		this.#entries.set(key, entry);
		return made;
	}

	/** What is remembered about the etcd of a context. */
	async etcdOf(entry: ContextEntry): Promise<EtcdMemory> {
		const { EtcdMemory } = await import('./etcd-memory.ts');
		return new EtcdMemory(this.#memento, entry);
	}

	/** The state of a context now, with the access to etcd that the user allowed; see `LiveCluster.pollHealth`. */
	async poll(entry: ContextEntry, signal: AbortSignal): Promise<Partial<Facts>> {
		const [cluster, etcd] = await Promise.all([this.cluster(entry), this.etcdOf(entry)]);
		const facts = await cluster.pollHealth(etcd.options(), signal);
		await etcd.keepUrls(facts);
		return facts;
	}

	/** `poll` with the lists that are watched until `signal` is aborted; see `LiveCluster.poll`. */
	async pollContext(
		entry: ContextEntry,
		signal: AbortSignal,
		onWaiting?: (endpoints: readonly string[]) => void,
	): Promise<Polled> {
		const [cluster, etcd] = await Promise.all([this.cluster(entry), this.etcdOf(entry)]);
		const polled = await cluster.poll({ ...etcd.options(), ...(onWaiting && { onWaiting }) }, signal);
		await etcd.keepUrls(polled.facts);
		return polled;
	}

	/** The lists of `pollContext` as they are now, without a request. Undefined while they are not watched. */
	readLists({ key }: ContextEntry): Polled | undefined {
		return this.#clusters.get(key)?.readLists();
	}

	/** Resolves when `pollContext` would have a changed list, or if `signal` is aborted. */
	async untilChange(entry: ContextEntry, signal: AbortSignal): Promise<void> {
		await (await this.cluster(entry)).untilChange(signal);
	}

	/** The entry of a workload cluster if it was opened. */
	workload(manager: string, { namespace, name }: WorkloadName): ContextEntry | undefined {
		return [...this.#workloads.values()].find(
			({ workload }) =>
				workload?.manager.key === manager && workload.cluster.namespace === namespace && workload.cluster.name === name,
		);
	}

	eventFilter(key: string): string {
		return this.#eventFilters.get(key) ?? '';
	}

	filterEvents(key: string, text: string): void {
		this.#eventFilters.set(key, text.trim());
		this.#changed.fire(key);
	}

	refresh(): void {
		this.#clusters.forEach(cluster => cluster.forgetAsked());
		this.#changed.fire(undefined);
	}

	dispose(): void {
		this.#clusters.forEach(cluster => cluster.close());
		this.#watchers.forEach(watcher => watcher.dispose());
	}

	/** An open connection keeps its server and credentials, so it would show another cluster under the name of the context. */
	#closeOutdated(listed: readonly ContextEntry[]): void {
		for (const before of [...this.#entries.values()].filter(({ workload }) => !workload)) {
			const now = listed.find(({ key }) => key === before.key);
			if (!now || now.digest === before.digest) {
				continue;
			}
			this.#entries.set(now.key, now);
			this.#clusters.get(now.key)?.close();
			if (now.server !== before.server || now.authority !== before.authority) {
				[...this.#workloads.values()]
					.filter(({ workload }) => workload?.manager.key === now.key)
					.forEach(each => this.disconnect(each));
			}
		}
	}

	#watch(paths: readonly string[]): void {
		for (const path of paths.filter(each => !this.#watchers.has(each))) {
			this.#watchers.set(
				path,
				watchFile(path, () => this.refresh()),
			);
		}
	}
}
