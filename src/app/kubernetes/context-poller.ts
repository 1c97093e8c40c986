import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import type { Collected } from '../../engine/collect.ts';
import type { Poller, PollHost } from '../live/poller.ts';
import { isServing, readContextDetails } from './context-details.ts';
import { readPodMetrics, type PollOptions } from './poll-cluster.ts';
import type { Polled } from './watched-facts.ts';

/** A context whose connection others open and close. */
export interface PolledContext {
	poll(signal: AbortSignal, onWaiting: PollHost['onWaiting']): Promise<Polled>;
	untilChange(signal: AbortSignal): Promise<void>;
	readLists(): Polled | undefined;
	opened(): OpenCluster | undefined;
	/** The access to etcd that the user allows now. */
	options(): Promise<PollOptions>;
}

const nothing: Collected = { facts: {}, gaps: {} };

/** An API server that is silent or has lost etcd gets only polls: it could answer nothing else. */
export function createContextPoller(context: PolledContext): Poller {
	return {
		secrets: [],
		poll: async ({ signal, onWaiting }) => {
			const polled = await context.poll(signal, onWaiting);
			const { facts } = polled;
			// The lists follow as soon as the connection is open again.
			const isConnecting = isServing(facts) && !context.opened();
			return facts.apiServerHealth && (isConnecting ? { ...polled, isLoading: true } : polled);
		},
		readMetrics: async request => {
			const { facts } = request.known;
			const isDenied = facts.etcdAccess?.steps.some(
				({ route, outcome }) => route === 'metrics' && outcome === 'denied',
			);
			const cluster = isServing(facts) && !isDenied && context.opened();
			return cluster ? readPodMetrics(cluster, await context.options(), request) : nothing;
		},
		readDetails: async request => {
			const cluster = isServing(request.known.facts) && context.opened();
			return cluster ? readContextDetails(cluster, await context.options(), request) : nothing;
		},
		nextLists: async signal => {
			await context.untilChange(signal);
			return context.readLists();
		},
		close: () => undefined,
	};
}
