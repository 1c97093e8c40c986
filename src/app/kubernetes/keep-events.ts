import { readKubernetesClusterId } from '../../kubernetes/client/cluster-id.ts';
import { readEventHistory, writeEventHistory } from '../../kubernetes/client/event-history.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import type { KubeEvent } from '../../kubernetes/events/events.ts';
import { type KeptEvent, mergeHistory, withinLimits } from '../../kubernetes/events/history.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';

/** Limits disk writes; an API server keeps events for longer than this. */
const betweenWritesMs = 60_000;

/** Stores the events of one cluster on this machine for longer than the API server keeps them. */
export class EventHistory {
	readonly #folder: string;
	readonly #cluster: string;
	#notes: readonly string[] = [];
	#kept: readonly KeptEvent[];
	#writtenAt = -Infinity;

	private constructor(folder: string, cluster: string, read: Awaited<ReturnType<typeof readEventHistory>>) {
		this.#folder = folder;
		this.#cluster = cluster;
		this.#kept = read.events;
	}

	static async of(cluster: OpenCluster, signal: AbortSignal, folder = stateFolder()): Promise<EventHistory> {
		const id = await readKubernetesClusterId(cluster, signal);
		return new EventHistory(folder, id, await readEventHistory(folder, id));
	}

	/** Merges stored and current events and removes old ones. Writes them to disk periodically. */
	async add(reported: readonly KubeEvent[], now: number): Promise<readonly KeptEvent[]> {
		this.#kept = withinLimits(mergeHistory(this.#kept, reported), now);
		if (now - this.#writtenAt >= betweenWritesMs) {
			this.#writtenAt = now;
			this.#notes = await writeEventHistory(this.#folder, this.#cluster, this.#kept);
		}
		return this.#kept;
	}

	/** Messages for the user about the last write. */
	notes(): readonly string[] {
		return this.#notes;
	}
}
