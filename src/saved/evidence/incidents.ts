import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { isOngoing, listEpisodes } from '../../host/analysis/episodes.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { isLost } from '../../kubernetes/analysis/endings.ts';
import { readStatusesAmong } from '../../kubernetes/analysis/node-restarts.ts';
import {
	componentOf,
	containerStatusesOf,
	controlPlanePods,
	findPodsOnNode,
	nodeNameOf,
} from '../../kubernetes/analysis/pods.ts';
import { episodeGapMs } from '../../logs/time/episodes.ts';
import type { Facts } from '../../model/facts.ts';
import type { Episode } from '../../model/host.ts';
import { conditionOf, textOf, type KubeObject } from '../../model/kubernetes.ts';

/** Something that went wrong, and has ended. Times are milliseconds since 1970. */
export interface Incident {
	readonly kind: Exclude<Episode['kind'], 'planned'> | 'restart' | 'out-of-memory' | 'node-not-ready';
	readonly first: number;
	readonly last: number;
	/** A sentence without the date. */
	readonly text: string;
}

type Seen = Omit<Episode, 'kind'> & Pick<Incident, 'kind'> & { readonly node: string };

const maxIncidents = 5;
/** Older ones say little about the present. Quorum default. */
const historyMs = 7 * 86_400_000;
/** Installers restart the control plane and the nodes for this long. Quorum default. */
const installationMs = 3_600_000;
/** After a boot or a start, the components find each other within this time. Quorum default. */
const startMs = 300_000;

/** The latest incidents, oldest first. Those of an installation, a boot or a planned restart are left out. */
export function findIncidents(facts: Partial<Facts>): Incident[] {
	const nodes = facts.nodes?.objects ?? [];
	const machines = machinesOf(facts.hosts ?? []);
	const isSettling = ({ kind, node, first, last }: Seen): boolean => {
		// Nodes often boot together, and the boot of only some is known.
		if (
			kind === 'node-not-ready' &&
			machines.some(({ state }) => Math.abs(first - (state.bootedAt ?? NaN)) < episodeGapMs)
		) {
			return true;
		}
		const bootedAt = machines.find(({ name }) => name === node)?.state.bootedAt ?? NaN;
		const joinedAt = Date.parse(nodes.find(({ metadata }) => metadata.name === node)?.metadata.creationTimestamp ?? '');
		return last < joinedAt + installationMs || (first > bootedAt - startMs && last < bootedAt + startMs);
	};
	const seen = [
		...listOfHosts(facts),
		...controlPlanePods(facts.pods?.objects ?? []).flatMap(pod => findRestart(pod, facts)),
		...nodes.flatMap(findReturn),
	]
		.filter(each => !isSettling(each) && (facts.now ?? 0) - each.last < historyMs)
		.sort((a, b) => a.first - b.first);
	const byKind = [...Map.groupBy(seen, ({ kind }) => kind).values()].map(joinOverlapping);
	// The latest of each kind come first, so that a frequent one does not hide the others.
	return byKind
		.flatMap(own => own.toReversed().map((incident, rank) => ({ incident, rank })))
		.sort((a, b) => a.rank - b.rank || b.incident.last - a.incident.last)
		.slice(0, maxIncidents)
		.map(({ incident }) => incident)
		.sort((a, b) => a.first - b.first);
}

function listOfHosts({ hosts = [] }: Partial<Facts>): Seen[] {
	const machines = machinesOf(hosts);
	const planned = machines.flatMap(({ state }) => listEpisodes(state)).filter(({ kind }) => kind === 'planned');
	const isPlanned = ({ kind, first, last }: Episode): boolean =>
		kind === 'election' && [first, last].every(time => planned.some(each => Math.abs(each.first - time) < startMs));
	return machines.flatMap(({ name: node, state }) => [
		...listEpisodes(state).flatMap(({ kind, ...episode }): Seen[] =>
			kind === 'planned' || isPlanned({ kind, ...episode }) || isOngoing({ kind, ...episode }, state)
				? []
				: [{ kind, ...episode, node }],
		),
		// A container at its own limit is no incident of the cluster.
		...state.oomKills
			.filter(({ isOfCgroup }) => !isOfCgroup)
			.map(({ program, at }): Seen => ({
				kind: 'out-of-memory',
				component: program,
				first: at,
				last: at,
				count: 1,
				node,
			})),
	]);
}

/** The last failure of a pod that works again, unless it only waited for its node or its API server. */
function findRestart(pod: KubeObject, { pods }: Partial<Facts>): Seen[] {
	const [component = '', node = ''] = [componentOf(pod), nodeNameOf(pod)];
	const { ready, ended } = readStatusesAmong(pod, pods?.objects ?? [])[0] ?? {};
	const at = Date.parse(ended?.finishedAt ?? '');
	const starts = controlPlanePods(findPodsOnNode(pods?.objects ?? [], node))
		.filter(other => other !== pod && ['etcd', 'kube-apiserver'].includes(componentOf(other) ?? ''))
		.flatMap(containerStatusesOf)
		.map(({ json }) => textOf(json, 'state', 'running', 'startedAt'));
	const isOfStart = [...starts, textOf(pod, 'status', 'startTime')].some(
		start => Math.abs(at - Date.parse(start ?? '')) < startMs,
	);
	return ready && ended?.exitCode && !isLost(ended) && !isOfStart && !Number.isNaN(at)
		? [{ kind: 'restart', component, node, first: at, last: at, count: 1 }]
		: [];
}

function findReturn(node: KubeObject): Seen[] {
	const ready = conditionOf(node, 'Ready');
	const at = Date.parse(ready?.lastTransitionTime ?? '');
	return ready?.status === 'True' && at > Date.parse(node.metadata.creationTimestamp ?? '')
		? [{ kind: 'node-not-ready', node: node.metadata.name, first: at, last: at, count: 1 }]
		: [];
}

/** One incident for what happened on several nodes at the same time. `alike` is sorted, and of one kind. */
function joinOverlapping(alike: readonly Seen[]): Incident[] {
	const groups: { readonly all: Seen[]; readonly first: Seen; last: number }[] = [];
	for (const each of alike) {
		const open = groups.at(-1);
		if (open && each.first - open.last <= episodeGapMs) {
			open.all.push(each);
			open.last = Math.max(open.last, each.last);
		} else {
			groups.push({ all: [each], first: each, last: each.last });
		}
	}
	return groups.map(({ all, first: { kind, first }, last }) => ({ kind, first, last, text: describe(kind, all) }));
}

function describe(kind: Incident['kind'], all: readonly Seen[]): string {
	const where = namesOf([...new Set(all.map(({ node }) => node))].sort());
	const what = namesOf([...new Set(all.flatMap(({ component }) => component ?? []))].sort());
	const most = (value: (each: Seen) => number | undefined): number =>
		all.reduce((max, each) => Math.max(max, value(each) ?? 0), 0);
	switch (kind) {
		case 'slow-disk':
			return t(
				'The disk of etcd on {0} needed up to {1} for an fsync.',
				where,
				formatDuration(most(({ longestMs = 1000 }) => longestMs)),
			);
		case 'election':
			// Each member logs each election.
			return most(({ count }) => count) === 1
				? t('etcd elected a new leader.')
				: t(
						'etcd elected a leader {0} {0|time|times}.',
						most(({ count }) => count),
					);
		case 'no-space':
			return t('etcd on {0} rejected writes at its space quota.', where);
		case 'io-error':
			return t('The kernel on {0} reported I/O errors of {1}.', where, what);
		case 'unhealthy':
			return t('The health check of {0} on {1} failed.', what, where);
		case 'out-of-memory':
			return t('The kernel on {0} killed {1} because of missing memory.', where, what);
		case 'restart':
			return t('{0} on {1} failed and restarted.', what, where);
		case 'node-not-ready':
			return t('{0} became ready again.', where);
	}
}
