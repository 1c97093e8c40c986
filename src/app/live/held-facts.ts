import type { Collected } from '../../engine/collect.ts';
import { keepOutageSamples } from '../../kubernetes/analysis/etcd/already-down.ts';
import type { FactName, Facts } from '../../model/facts.ts';
import { findHealthReply } from '../../model/health-pages.ts';
import { watchedNames } from '../../model/kubernetes-resources.ts';
import { identify } from '../../model/members.ts';
import { failedReplies, isAnswered, isOmitted } from '../../model/reply.ts';
import { pickSampledFacts } from '../../model/series.ts';
import type { OwnFiles, Run } from '../diagnosis.ts';
import { dropDataFrom, keepPresentMetrics } from './metric-pairs.ts';
import { omitFacts } from './outdated-facts.ts';

/** Facts that were read together. */
export interface Reading extends Collected {
	/**
	 * `poll`: the state of the members and the API server, or only watched lists. `details`: what else a diagnosis reads at its
	 * start. `window`: what it has measured at its end. `other`: facts that have a rhythm of their own, such as the metrics.
	 */
	readonly kind: 'poll' | 'details' | 'window' | 'other';
	/** When the requests began, in milliseconds since 1970. */
	readonly at: number;
	/** The details include those that are read rarely. */
	readonly isAll?: boolean;
	readonly ownFiles?: OwnFiles | undefined;
}

/** The newest answer to each question about a cluster, without those that a change has made untrue. */
export interface Held extends Collected {
	/** The time of the newest reading, and of the newest poll. */
	readonly at: number;
	readonly polledAt: number;
	/** What polls have shown, to compare the next one with. */
	readonly polled: Partial<Facts>;
	/** The facts of the newest poll, and since when polls have shown this situation. */
	readonly newest?: { readonly facts: Partial<Facts>; readonly since: number } | undefined;
	/** When each fact was last read, if polls must renew it. */
	readonly renewedAt: Partial<Record<FactName, number>>;
	/** Counts the changes. After each, the details must be read again before any step is safe. */
	readonly changes: number;
	readonly changedAt?: number | undefined;
	readonly etcdChangedAt?: number | undefined;
	/** Missing if it is not known when the newest sample was taken. */
	readonly metricsAt?: number | undefined;
	/** The API server has stopped working since the hosts were read. They cannot explain that, but count again when it is back. */
	readonly areHostsAside?: boolean;
	/** Dropped by a change, and not read again yet. */
	readonly dropped: readonly FactName[];
	/** The last readings of their kind since the last change. */
	readonly details?: { readonly at: number; readonly names: readonly FactName[] } | undefined;
	readonly windowAt?: number | undefined;
	/** When all details were last read. */
	readonly allAt?: number | undefined;
	readonly ownFiles?: OwnFiles | undefined;
}

export const nothingHeld: Held = {
	facts: {},
	gaps: {},
	at: 0,
	polledAt: 0,
	polled: {},
	renewedAt: {},
	changes: 0,
	dropped: [],
};

/** A diagnosis is a reading of all facts. One of the nodes has seen the cluster from elsewhere, so its details are read again. */
export function holdDiagnosis(
	{ collected: { facts, gaps }, report: { takenAt: at }, options }: Run,
	earlier: Held = nothingHeld,
): Held {
	const windowMs = Math.max(0, ...(facts.metrics ?? []).map(each => (isAnswered(each) ? each.answer.windowMs : 0)));
	// A run on workers alone lists no Nodes. The last known ones show whether their symptom has ended since.
	const { nodes, leases } = facts.hosts ? earlier.polled : {};
	return {
		...nothingHeld,
		facts: { ...facts, series: keepOutageSamples(earlier.facts.series ?? [], { at, facts: pickSampledFacts(facts) }) },
		gaps,
		at,
		polledAt: at,
		polled: { ...(nodes && { nodes }), ...(leases && { leases }), ...facts },
		newest: earlier.newest,
		renewedAt: Object.fromEntries(watchedNames.map(name => [name, at])),
		metricsAt: at + windowMs,
		...(!facts.hosts && { details: { at, names: [] }, allAt: at }),
		ownFiles: options?.ownFiles,
	};
}

export function listNames(facts: Partial<Record<FactName, unknown>>): FactName[] {
	// Safe because the keys are the names of facts.
	return Object.keys(facts) as FactName[];
}

/** When a fact was read, or earlier. Undefined if that is not known. */
export function findReadingTime({ renewedAt, details, allAt }: Held, name: FactName): number | undefined {
	return renewedAt[name] ?? (details?.names.includes(name) ? details.at : allAt);
}

/** The facts to judge. `now` is the time of the newest. */
export function readHeldFacts(held: Held): Collected {
	const { gaps, at: now, metricsAt, etcdChangedAt = -Infinity } = held;
	const facts = held.areHostsAside ? omitFacts(held.facts, ['hosts']) : held.facts;
	const sinceChangeMs = (metricsAt ?? now) - etcdChangedAt;
	// Without a client certificate, the failed request for a health page is the newest that is known of a member.
	const statuses = facts.statuses?.map(status => {
		const page = isOmitted(status) ? findHealthReply(facts, status) : undefined;
		return page && !isAnswered(page) && !isOmitted(page) ? { ...status, silence: page.silence } : status;
	});
	const known = identify({ ...facts, now, ...(statuses && { statuses }) });
	const failedIds = failedReplies(known.statuses ?? []).flatMap(each => (isOmitted(each) ? [] : (each.memberId ?? [])));
	const metrics =
		known.metrics && dropDataFrom(failedIds, keepPresentMetrics(known.metrics, sinceChangeMs), sinceChangeMs);
	return { facts: { ...known, ...(metrics && { metrics }) }, gaps };
}
