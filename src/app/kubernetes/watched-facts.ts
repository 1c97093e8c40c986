import { isDeepStrictEqual } from 'node:util';
import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { withDeadline } from '../../base/node/with-deadline.ts';
import { turnsOf } from '../../base/turns.ts';
import type { Collected } from '../../engine/collect.ts';
import { hasLostEtcd } from '../../kubernetes/analysis/state.ts';
import { removeSecrets } from '../../kubernetes/client/held-objects.ts';
import type { WatchSettings } from '../../kubernetes/client/watch.ts';
import type { Facts } from '../../model/facts.ts';
import type { KubeObject, Listing } from '../../model/kubernetes.ts';
import { watchedNames, type ResourceName } from '../../model/kubernetes-resources.ts';
import { explainLoading } from '../live/pending-gaps.ts';
import { WatchedList, type ListState } from './watched-list.ts';

export interface Polled extends Collected {
	/** A list is still being read, so a later poll can know more. */
	readonly isLoading?: boolean;
}

type ListStates = ReadonlyMap<ResourceName, ListState>;

/** A poll that starts the watches waits this long for them, which is enough for a small cluster. */
const firstWaitMs = 500;
/** The objects stay this long after the last poll. API servers compact their history every five minutes. */
const keepMs = 300_000;
const maxListsAtOnce = 4;
/** The other lists are judged together with the pods, and would show the pods as missing. */
const usefulWithoutPods: readonly ResourceName[] = ['nodes', 'leases', 'kubeEvents', 'namespaces'];

/** The lists of one cluster that are watched while it is polled. */
export class WatchedFacts {
	readonly #settings: Pick<WatchSettings, 'cluster' | 'onSignIn'>;
	readonly #waiting = new Set<() => void>();
	#lists: ReadonlyMap<ResourceName, WatchedList> | undefined;
	/** That of the polls; undefined after they have ended. */
	#signal: AbortSignal | undefined;
	#isWatching = false;
	#hasChanged = false;
	/** As of the last poll in which the API server had its etcd. */
	#last: ListStates | undefined;
	#polledPods: Listing | undefined;
	#controlPlane: Listing | undefined;
	#forgetting: NodeJS.Timeout | undefined;

	constructor(settings: Pick<WatchSettings, 'cluster' | 'onSignIn'>) {
		this.#settings = settings;
	}

	/** Adds the lists to the facts of a poll. The watches run until `signal` is aborted, but not while the API server fails. */
	async addTo(polled: Partial<Facts>, signal: AbortSignal): Promise<Polled> {
		const health = polled.apiServerHealth;
		if (!health || signal.aborted) {
			return addGaps(polled);
		}
		this.#endWith(signal);
		this.#polledPods = polled.pods;
		if (health.silence || hasLostEtcd(health)) {
			this.#pause();
			const states = [...(this.#last ?? [])].map(([name, state]) => [name, markCached(state)] as const);
			return this.#reusePods(health.silence || !this.#last ? addGaps(polled) : addLists(polled, new Map(states)));
		}
		if (!this.#isWatching) {
			await this.#start(signal);
		}
		const states = this.#readStates();
		return this.#reusePods(states ? addLists(polled, states) : addGaps(polled));
	}

	/** The lists between two polls, without a request. Undefined while they are not watched. */
	read(): Polled | undefined {
		const states = this.#readStates();
		const pods = this.#polledPods;
		return states && this.#reusePods(addLists(pods ? { pods } : {}, states));
	}

	/** Resolves when the next poll would have a changed list, or if `signal` is aborted. */
	untilChange(signal: AbortSignal): Promise<void> {
		return this.#until(() => this.#hasChanged, signal);
	}

	close(): void {
		this.#end();
		clearTimeout(this.#forgetting);
		this.#lists = undefined;
	}

	#readStates(): ListStates | undefined {
		if (!this.#isWatching || !this.#lists) {
			return undefined;
		}
		this.#hasChanged = false;
		return (this.#last = new Map([...this.#lists].map(([name, list]) => [name, list.read()])));
	}

	async #start(signal: AbortSignal): Promise<void> {
		const settings = { ...this.#settings, queue: turnsOf(maxListsAtOnce), onChange: this.#onChange };
		const lists = (this.#lists ??= new Map(watchedNames.map(name => [name, new WatchedList(name, settings)])));
		this.#isWatching = true;
		lists.forEach(({ watch }) => watch.start());
		const isRead = () => [...lists.values()].every(({ isPending }) => !isPending);
		await withDeadline(firstWaitMs, [signal], inTime => this.#until(isRead, inTime));
	}

	#pause(): void {
		this.#lists?.forEach(({ watch }) => watch.stop());
		this.#isWatching = false;
		this.#hasChanged = false;
	}

	#endWith(signal: AbortSignal): void {
		clearTimeout(this.#forgetting);
		this.#signal?.removeEventListener('abort', this.#end);
		this.#signal = signal;
		signal.addEventListener('abort', this.#end);
	}

	readonly #end = (): void => {
		this.#pause();
		this.#signal?.removeEventListener('abort', this.#end);
		[this.#signal, this.#last] = [undefined, undefined];
		clearTimeout(this.#forgetting);
		this.#forgetting = setTimeout(() => (this.#lists = undefined), keepMs).unref();
	};

	/** A normal event can wait for the next poll. */
	readonly #onChange = (object?: KubeObject): void => {
		this.#hasChanged ||= object?.kind !== 'Event' || object['type'] !== 'Normal';
		this.#waiting.forEach(look => look());
	};

	#until(holds: () => boolean, signal: AbortSignal): Promise<void> {
		return new Promise(resolve => {
			const look = () => {
				if (signal.aborted || holds()) {
					this.#waiting.delete(look);
					signal.removeEventListener('abort', look);
					resolve();
				}
			};
			this.#waiting.add(look);
			signal.addEventListener('abort', look);
			look();
		});
	}

	/** The pods of the control plane, which each poll reads again, follow the rules of a watched list. */
	#reusePods(collected: Polled): Polled {
		const { facts, gaps } = collected;
		if (!facts.pods || gaps.pods === undefined) {
			return collected;
		}
		const read = { ...facts.pods, objects: facts.pods.objects.map(removeSecrets) };
		const pods = this.#controlPlane && isDeepStrictEqual(read, this.#controlPlane) ? this.#controlPlane : read;
		this.#controlPlane = pods;
		return { ...collected, facts: { ...facts, pods } };
	}
}

/** The facts of a poll that has no watched lists, with the reason for each. */
export function addGaps(facts: Partial<Facts>): Polled {
	const health = facts.apiServerHealth;
	const lostEtcd = health && hasLostEtcd(health) ? t('The API server cannot reach etcd.') : undefined;
	const outage = health?.silence ? t('The API server is not responding.') : lostEtcd;
	const gaps = Object.fromEntries(watchedNames.map(name => [name, outage ?? explainLoading()]));
	return { facts, gaps, ...(outage === undefined && { isLoading: true }) };
}

/** Without the list of all pods, those of the control plane stay, beside the gap. */
function addLists(polled: Partial<Facts>, states: ListStates): Polled {
	const pods = states.get('pods');
	const shown = [...states].map(([name, state]): [ResourceName, ListState] =>
		pods?.listing || !state.listing || usefulWithoutPods.includes(name) ? [name, state] : [name, { gap: pods?.gap }],
	);
	const pick = <Part extends keyof ListState>(part: Part) =>
		Object.fromEntries(shown.flatMap(([name, state]) => (state[part] === undefined ? [] : [[name, state[part]]])));
	const refused = pick('refused');
	return {
		facts: { ...polled, ...pick('listing') },
		gaps: pick('gap'),
		...([...states.values()].some(({ isLoading }) => isLoading) && { isLoading: true }),
		...(Object.keys(refused).length > 0 && { refused }),
	};
}

const markCached = memoize((state: ListState): ListState => ({
	...state,
	isLoading: false,
	listing: state.listing && { ...state.listing, cached: true },
}));
