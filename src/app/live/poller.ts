import type { Collected } from '../../engine/collect.ts';
import type { ComponentSpec, FactName } from '../../model/facts.ts';
import type { Polled } from '../kubernetes/watched-facts.ts';

export interface ReadHost {
	readonly timeoutMs: number;
	readonly signal: AbortSignal;
	bug(error: unknown): void;
}

export interface PollHost extends ReadHost {
	/** Gets the members before the reads end, which use the whole time limit if there is no quorum. */
	onMembers?(soFar: Collected): void;
	/** Gets the endpoints whose response is still missing, each time that they change. */
	readonly onWaiting?: ((endpoints: readonly string[]) => void) | undefined;
}

/** A request for facts that polls do not read. */
export interface DetailsRequest extends ReadHost {
	/** What is known of the cluster now. */
	readonly known: Collected;
	/** The components in the user's files. */
	readonly manifests: readonly ComponentSpec[];
	/** `all`: at the start, and then rarely. Otherwise `wanted`, and what can explain a `change` or a new `cause`. */
	readonly reason: 'all' | 'change' | 'cause' | 'routine';
	readonly wanted: readonly FactName[];
	/** Facts that polls bring anyway. */
	readonly polled: readonly FactName[];
	/** The time between two samples, for facts that need them. */
	readonly windowMs: number;
	readonly watchesPauses: boolean;
	/** Gets the other facts while those wait for their second sample. */
	onInterim(soFar: Collected): void;
}

/** Reads the facts of one cluster. It never hashes, reads no range of keys, writes nothing, and never prompts. */
export interface Poller {
	/** Removed from all that is shown or stored. */
	readonly secrets: readonly string[];
	/** One at a time. Undefined while signing in. Throws `ExpectedError` if the cluster cannot be asked. */
	poll(host: PollHost): Promise<Polled | undefined>;
	/** One sample from each member. */
	readMetrics(request: Pick<DetailsRequest, keyof ReadHost | 'known'>): Promise<Collected>;
	readDetails(request: DetailsRequest): Promise<Collected>;
	/** The watched lists after their next change, without a request. They have no secrets, as in a poll. */
	nextLists?(signal: AbortSignal): Promise<Polled | undefined>;
	close(): void;
}

/** Tells `onWaiting` which endpoints have not responded yet. Those whose time runs out stay, until the poll reports them. */
export function reportWaiting(
	endpoints: readonly string[],
	responses: readonly Promise<unknown>[],
	{ signal, onWaiting }: Pick<PollHost, 'signal' | 'onWaiting'>,
): void {
	const open = new Set(endpoints);
	onWaiting?.([...open]);
	for (const [index, response] of responses.entries()) {
		void Promise.allSettled([response]).then(() => {
			if (!signal.aborted && open.delete(endpoints[index] ?? '')) {
				onWaiting?.([...open]);
			}
		});
	}
}
