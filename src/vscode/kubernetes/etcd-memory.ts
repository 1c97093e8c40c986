import * as v from 'valibot';
import type { Memento } from 'vscode';
import type { PollOptions } from '../../app/kubernetes/poll-cluster.ts';
import { isLoopback } from '../../base/hosts.ts';
import { etcdUrlsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { reaches } from '../../kubernetes/analysis/etcd/etcd-route-facts.ts';
import { etcdRoutes } from '../../kubernetes/analysis/etcd/etcd-routes.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { Facts } from '../../model/facts.ts';
import type { EtcdRoute } from '../../model/kubernetes.ts';
import { etcdFilesOf, readKubernetesSettings } from '../settings.ts';

const stored = v.object({
	server: v.string(),
	authority: v.optional(v.string()),
	allowed: v.optional(v.picklist(etcdRoutes)),
	urls: v.optional(v.array(v.string())),
});
type Stored = v.InferOutput<typeof stored>;

/** More than any etcd cluster has. */
const maxUrls = 15;

/** The access to etcd that the user allowed for a context, and the last known client URLs. Kept for all workspaces. */
export class EtcdMemory {
	readonly #memento: Memento;
	readonly #entry: ContextEntry;

	constructor(memento: Memento, entry: ContextEntry) {
		this.#memento = memento;
		this.#entry = entry;
	}

	/** `undefined` if only the setting applies. */
	get allowed(): EtcdRoute | undefined {
		return this.#read().allowed;
	}

	/** With the deeper one of the allowed access and the setting. */
	options(): PollOptions {
		const { allowed = 'api', urls: etcdUrls = [] } = this.#read();
		const { route: set } = readKubernetesSettings();
		const route = reaches(set, allowed) ? set : allowed;
		const etcd = etcdFilesOf(this.#entry);
		return etcd ? { route, etcdUrls, etcd } : { route, etcdUrls };
	}

	async allow(allowed: EtcdRoute | undefined): Promise<void> {
		await this.#memento.update(this.#name, { ...this.#read(), allowed });
	}

	async keepUrls({ pods }: Partial<Facts>): Promise<void> {
		const known = this.#read();
		const urls = this.reachable(etcdUrlsIn(pods?.objects ?? [])).slice(0, maxUrls);
		if (urls.length > 0 && urls.join() !== known.urls?.join()) {
			await this.#memento.update(this.#name, { ...known, urls });
		}
	}

	/** A loopback address of a remote node would lead to this machine. */
	reachable(urls: readonly string[]): string[] {
		return urls.filter(url => !isLoopback(url) || isLoopback(this.#entry.server));
	}

	get #name(): string {
		return `quorum.etcdOf.${this.#entry.key}`;
	}

	/** A context that now names another server or CA is another cluster, for which nothing was allowed. */
	#read(): Stored {
		const { server, authority } = this.#entry.workload?.manager ?? this.#entry;
		const parsed = v.safeParse(stored, this.#memento.get(this.#name));
		return parsed.success && parsed.output.server === server && parsed.output.authority === authority
			? parsed.output
			: { server, authority };
	}
}
