import { judgeRun } from '../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { checks } from '../../src/etcd/checks/index.ts';
import type { Facts } from '../../src/model/facts.ts';
import { identify } from '../../src/model/members.ts';
import { endpoints, except, factsOf, now, silent } from './facts.ts';
import { source, withoutFiles } from './polls.ts';

export const later = now + 120_000;

const etcdChecks = checks.filter(({ isHygiene }) => !isHygiene).map(({ id }) => id);

export function diagnosisOf(facts: Partial<Facts> = {}, only: readonly string[] = etcdChecks) {
	const collected = { facts: identify(factsOf(facts)), gaps: {} };
	return withoutFiles(judgeRun(collected, source, { settings: defaultSettings, only }, now));
}

/** A poll of a connection. */
export function pollOf(changed: Partial<Facts> = {}, at = later): Partial<Facts> {
	const { endpoints, statuses, statusesLater, memberLists, linearizableReads } = factsOf(changed);
	return { now: at, endpoints, statuses, statusesLater, memberLists, linearizableReads };
}

/** A poll of a context without a client certificate: one reply for each member, or one for all. */
export function pagesOf(pages, at = later): Partial<Facts> {
	const health = endpoints.map((endpoint, index) => ({ endpoint, ...(pages[index] ?? pages) }));
	return { now: at, health, apiServerHealth: factsOf().apiServerHealth };
}

export const well = { answer: { health: { ok: true, reason: '' } } };

/** These members have stopped. */
export function down(...indexes: number[]): Partial<Facts> {
	const { statuses, memberLists, linearizableReads } = factsOf();
	const lose = (replies, lost = indexes) => lost.reduce((all, index) => except(all, index, silent(index)), replies);
	return {
		statuses: lose(statuses),
		memberLists: lose(memberLists),
		linearizableReads: lose(linearizableReads, indexes.length > 1 ? [0, 1, 2] : indexes),
	};
}
