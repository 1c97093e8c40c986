import { setTimeout } from 'node:timers/promises';
import { nodes } from '../large-cluster.ts';
import { makeEvent, makeLease, makeNode, makePod, runningPods, type Stored } from './running-cluster.ts';

/** Changes in one hour. Kubelets renew their lease every 10 s, and report their status every 5 min. */
export const perHour = { renewals: nodes * 360, heartbeats: nodes * 12, replacedPods: 3600 };
type Kind = keyof typeof perHour;

/** The benchmark changes these itself. */
export const ownNode = nodes - 1;
export const ownPod = 1;

/** etcd accepts 128 by default. */
const operationsPerRequest = 120;

/**
 * Stands in for kubelets and controllers. It writes to the etcd of a real API server, which sends the changes to its watches as
 * usual: through the API server, the writes would cost more than all that is measured.
 */
export class Activity {
	readonly done: Record<Kind, number> = { renewals: 0, heartbeats: 0, replacedPods: 0 };
	readonly #etcdUrl: string;
	readonly #kubeletPort: number;
	readonly #generations = new Map<number, number>();

	constructor(etcdUrl: string, kubeletPort: number) {
		this.#etcdUrl = etcdUrl;
		this.#kubeletPort = kubeletPort;
	}

	async write(objects: readonly Stored[], deleted: readonly string[] = []): Promise<void> {
		const encodeKey = (key: string) => btoa(`/registry/${key}`);
		const operations = [
			...objects.map(([key, object]) => ({ requestPut: { key: encodeKey(key), value: btoa(JSON.stringify(object)) } })),
			...deleted.map(key => ({ requestDeleteRange: { key: encodeKey(key) } })),
		];
		for (let start = 0; start < operations.length; start += operationsPerRequest) {
			const body = JSON.stringify({ success: operations.slice(start, start + operationsPerRequest) });
			const response = await fetch(`${this.#etcdUrl}/v3/kv/txn`, { method: 'POST', body });
			const text = await response.text();
			if (!response.ok) throw new Error(text);
		}
	}

	/** Makes these kinds of changes at `speed` times their rate, or as fast as etcd takes them, until `isOver`. */
	async run(kinds: readonly Kind[], speed: number, isOver: () => boolean): Promise<void> {
		const [started, before] = [performance.now(), { ...this.done }];
		while (!isOver()) {
			const hours = ((performance.now() - started) * speed) / 3_600_000;
			for (const kind of kinds) {
				const due = Math.min(before[kind] + Math.floor(hours * perHour[kind]) - this.done[kind], perHour[kind] / 100);
				const changes = Array.from({ length: due }, () => this.#change(kind, this.done[kind]++));
				await this.write(
					changes.flatMap(({ written }) => written),
					changes.flatMap(({ deleted }) => deleted ?? []),
				);
			}
			await setTimeout(15);
		}
	}

	#change(kind: Kind, count: number): { readonly written: readonly Stored[]; readonly deleted?: string } {
		if (kind !== 'replacedPods') {
			return {
				written: [kind === 'renewals' ? makeLease(count % nodes) : makeNode(count % ownNode, this.#kubeletPort)],
			};
		}
		// Even and not a multiple of four, so neither `ownPod` nor one that crashes.
		const index = (2 + 4 * count) % runningPods;
		const generation = (this.#generations.get(index) ?? 0) + 1;
		this.#generations.set(index, generation);
		return {
			written: [makePod(index, generation), makeEvent(runningPods + count, index, generation)],
			deleted: makePod(index, generation - 1)[0],
		};
	}
}
