import { setTimeout } from 'node:timers/promises';
import type { Cluster } from './cluster.ts';

export interface Watched {
	/** The ConfigMaps in `default` whose creation an API server has confirmed. */
	readonly acknowledged: readonly string[];
	/** For each moment, the hosts whose member did not listen. */
	readonly samples: readonly (readonly string[])[];
}

/** The exit code of curl for a refused connection. */
const refused = '7';

/** Writes all the time through the load balancer, and notes which members of etcd are down. */
export function watchCluster({ request, controlPlanes }: Cluster): { stop(): Promise<Watched> } {
	const acknowledged: string[] = [];
	const samples: string[][] = [];
	let isStopped = false;
	const repeat = async (work: (round: number) => Promise<unknown>): Promise<void> => {
		for (let round = 0; !isStopped; round++) await Promise.all([work(round), setTimeout(300)]);
	};
	const write = async (round: number): Promise<void> => {
		const name = `write-${round}`;
		// A write that fails may be lost.
		const [{ status }] = await Promise.allSettled([
			request('/api/v1/namespaces/default/configmaps', { body: { metadata: { name } } }),
		]);
		if (status === 'fulfilled') acknowledged.push(name);
	};
	const sample = async (): Promise<void> => {
		const script = 'curl -s -m 2 -o /dev/null http://127.0.0.1:2381/livez || echo $?';
		const codes = await Promise.all(controlPlanes.map(host => host.run(script)));
		samples.push(controlPlanes.filter((_host, index) => codes[index].trim() === refused).map(({ name }) => name));
	};
	const running = Promise.all([repeat(write), repeat(sample)]);
	return {
		async stop() {
			isStopped = true;
			await running;
			return { acknowledged, samples };
		},
	};
}
