import { messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { describeLateLeases, findLastRenewal } from '../../kubernetes/analysis/leases.ts';
import { isRewrittenOften } from '../../kubernetes/analysis/listed/rewritten-objects.ts';
import { HeldObjects, type HoldingRule } from '../../kubernetes/client/held-objects.ts';
import { Watch, type WatchSettings } from '../../kubernetes/client/watch.ts';
import {
	fieldOf,
	itemsOf,
	jsonEntriesOf,
	textOf,
	type Json,
	type KubeObject,
	type Listing,
} from '../../model/kubernetes.ts';
import { kubernetesResources, type ResourceName } from '../../model/kubernetes-resources.ts';
import { PermissionError, type Permission } from '../../model/permission.ts';
import { explainLoading } from '../live/pending-gaps.ts';

/** A list, the reason why there is none, or both for a part of it. */
export interface ListState {
	readonly listing?: Listing | undefined;
	readonly gap?: string | undefined;
	readonly refused?: Permission | undefined;
	readonly isLoading?: boolean;
}

/** A pod takes about 10 kB of memory. */
const limit = 30_000;
const maxEvents = 5000;
/** Each node renews a lease every 10 s. */
const maxWatchedLeases = 200;

/** A stuck watch is replaced after this time, at the price of a TLS handshake. Nodes count as lost after 50 s. */
const watchSeconds = { urgent: 31, other: 120 };
const urgentNames: readonly ResourceName[] = ['nodes', 'leases', 'pods', 'deployments', 'endpointSlices'];

const rules: Partial<Record<ResourceName, HoldingRule>> = {
	kubeEvents: { limit: maxEvents, rank: rankEvent },
	nodes: { limit, pickContent: pickWithoutHeartbeats },
	leases: {
		limit,
		pickContent: lease => [lease.metadata.labels, omit(lease['spec'], 'renewTime')],
		update: (before, { spec }) => ({ ...before, spec }),
	},
	configMapNames: {
		limit,
		pickContent: each => [each.metadata.uid, isRewrittenOften(each) ? undefined : each.metadata.lastChange],
	},
	horizontalPodAutoscalers: {
		limit,
		pickContent: each => ({ ...each, status: omit(each['status'], 'currentMetrics') }),
	},
};

/** One watched list as a fact. */
export class WatchedList {
	readonly watch: Watch;
	readonly #name: ResourceName;
	readonly #held: HeldObjects;
	#listing: Listing | undefined;
	#lateLeases = '';

	constructor(name: ResourceName, settings: Omit<WatchSettings, 'resource' | 'held' | 'seconds'>) {
		this.#name = name;
		this.#held = new HeldObjects(rules[name] ?? { limit });
		const seconds = urgentNames.includes(name) ? watchSeconds.urgent : watchSeconds.other;
		const listsAbove = name === 'leases' ? maxWatchedLeases : undefined;
		this.watch = new Watch({ ...settings, resource: kubernetesResources[name], held: this.#held, seconds, listsAbove });
	}

	get isPending(): boolean {
		return !this.watch.isCurrent && this.watch.error === undefined;
	}

	/** The listing is the same object until it changes in a way that matters. */
	read(): ListState {
		const { isCurrent, isServed: served, error } = this.watch;
		if (!isCurrent) {
			const refused = error instanceof PermissionError ? error.permission : undefined;
			return error === undefined ? { gap: explainLoading(), isLoading: true } : { gap: messageOf(error), refused };
		}
		const time = this.#name === 'leases' && { readAt: this.#noticeLateLeases() };
		const { objects, isCut } = this.#held;
		if (objects !== this.#listing?.objects || served !== this.#listing.served) {
			this.#listing = { served, objects, ...time };
		}
		const gap = isCut ? t('Only the latest events are shown.') : undefined;
		return { listing: this.#listing, gap };
	}

	/** Time advances with the renewals that arrive, so a watch that is stuck or behind makes no lease look late. */
	#noticeLateLeases(): number {
		const leases = [...this.#held.newest];
		const readAt = Math.max(this.watch.quietAt, Math.min(Date.now(), findLastRenewal(leases)));
		const late = describeLateLeases(leases, readAt);
		if (late !== this.#lateLeases) {
			this.#lateLeases = late;
			this.#held.renew();
		}
		return readAt;
	}
}

/** Warnings stay longest. Times are RFC 3339 in UTC, which sorts as text. */
function rankEvent(event: KubeObject): string {
	const time =
		textOf(event, 'series', 'lastObservedTime') ??
		textOf(event, 'lastTimestamp') ??
		textOf(event, 'eventTime') ??
		event.metadata.creationTimestamp;
	return `${Number(textOf(event, 'type') === 'Warning')} ${time ?? ''} ${event.metadata.name}`;
}

/** `kubernetes/etcd-voter-state` reads the heartbeat of its condition. */
function pickWithoutHeartbeats(node: KubeObject): unknown {
	const conditions = itemsOf(node, 'status', 'conditions').map(each =>
		textOf(each, 'type') === 'EtcdIsVoter' ? each : omit(each, 'lastHeartbeatTime'),
	);
	return { ...node, status: [omit(fieldOf(node, 'status'), 'conditions'), conditions] };
}

function omit(value: Json | undefined, field: string): Json {
	return Object.fromEntries(jsonEntriesOf(value).filter(([name]) => name !== field));
}
