import { atOnce } from '../../base/at-once.ts';
import { correlateEvents, type EventLink } from './correlation.ts';
import { type EventFilter, filterEvents } from './filter.ts';
import { type EventGroup, type EventGrouping, groupingEvents } from './groups.ts';
import { type KeptEvent, mergeHistory } from './history.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { type KubeEvent, readingEvents } from './events.ts';
import { byUid } from '../analysis/owners.ts';
import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';

/** The events of a cluster in rows, with links to findings. */
export interface EventReport {
	/** Milliseconds since 1970. */
	readonly takenAt: number;
	readonly cluster: string;
	readonly groups: readonly EventGroup[];
	readonly links: ReadonlyMap<string, readonly EventLink[]>;
	/** Notes for the reader, for example about lower bounds and the covered period. */
	readonly notes: readonly string[];
}

export type EventFacts = Pick<Facts, 'kubeEvents' | 'now'> & Partial<Pick<Facts, OwnerFact>>;

/** Lists used to find owners; without them the rows are less combined. */
const ownerFacts = [
	'pods',
	'replicaSets',
	'deployments',
	'statefulSets',
	'daemonSets',
	'jobs',
	'cronJobs',
	'machines',
	'machineSets',
	'machineDeployments',
	'kubeadmControlPlanes',
] as const;
type OwnerFact = (typeof ownerFacts)[number];

/** Includes nodes, because many events are caused by them. */
export const eventFacts: readonly (keyof Facts)[] = ['now', 'kubeEvents', 'nodes', ...ownerFacts];

export interface EventReportOptions {
	readonly cluster: string;
	readonly grouping?: EventGrouping;
	readonly filter?: EventFilter;
	/** Stored events that the API server has deleted. */
	readonly kept?: readonly KeptEvent[];
	readonly findings?: readonly Finding[];
}

export function eventReportOf(facts: EventFacts, options: EventReportOptions): EventReport {
	return atOnce(reportingEvents(facts, options));
}

/** The same as a generator, because a window updates the report repeatedly. */
export function* reportingEvents(
	facts: EventFacts,
	{ cluster, grouping, filter = {}, kept = [], findings = [] }: EventReportOptions,
): Generator<void, EventReport> {
	const current = yield* readingEvents(facts.kubeEvents.objects);
	const events = kept.length > 0 ? mergeHistory(kept, current) : current;
	const known = byUid(...ownerFacts.map(name => facts[name]?.objects ?? []));
	const all = yield* groupingEvents(events, { objects: known }, grouping);
	const groups = filterEvents(all, filter);
	yield;
	const links = correlateEvents(all, findings);
	return { takenAt: facts.now, cluster, groups, links, notes: notesOn(events, groups, facts.now, kept.length > 0) };
}

function notesOn(events: readonly KubeEvent[], groups: readonly EventGroup[], now: number, isKept: boolean): string[] {
	const first = events.reduce((oldest, each) => Math.min(oldest, each.first), Infinity);
	const oldest =
		events.length === 0
			? t('The API server returned no events.')
			: t('The oldest event is {0} old.', formatRoughly(now - first));
	const forgets = t('The API server keeps events for one hour unless --event-ttl is set.');
	const bounds = groups.some(({ isLowerBound }) => isLowerBound)
		? [t('Counts with ≥ are lower bounds: the component that reported these events did not send all of them.')]
		: [];
	return [isKept ? oldest : `${oldest} ${forgets}`, ...bounds];
}
