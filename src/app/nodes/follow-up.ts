import { lookup } from 'node:dns/promises';
import { networkInterfaces } from 'node:os';
import { hostOf, isLoopback } from '../../base/hosts.ts';
import { waitAtMost } from '../../base/node/wait.ts';
import type { Collected } from '../../engine/collect.ts';
import { readHistories } from '../../etcd/analysis/history/member-history.ts';
import { isDown, unqueriedDown } from '../../etcd/analysis/quorum.ts';
import type { Endpoint, Facts, From, LiveProbes, Member } from '../../model/facts.ts';
import type { HistoryState } from '../../model/history.ts';
import type { HostReply } from '../../model/host.ts';
import { knownMembers } from '../../model/members.ts';
import { isAnswered } from '../../model/reply.ts';
import type { DiagnoseOptions } from '../diagnosis.ts';

export interface FollowUp {
	/** The same probes. If a member is slow to respond, this machine is already read while they wait. */
	watch(probes: LiveProbes): LiveProbes;
	/** Adds this machine to the facts if its member does not work. */
	add(asked: Collected): Promise<Collected>;
}

/** A name of this machine is in /etc/hosts or a cache. Quorum default. */
const lookupMs = 300;

/** Lets a diagnosis of endpoints go on with the unit, the journal and the files of this machine. It never reads another one. */
export function followUp(endpoints: readonly Endpoint[], options: DiagnoseOptions, signal: AbortSignal): FollowUp {
	const { timeoutMs, windowMs, only } = options;
	const end = Date.now() + windowMs + timeoutMs;
	let reading: Promise<HostReply | undefined> | undefined;
	const readFor = async (urls: readonly string[], members: readonly Member[]): Promise<HostReply | undefined> => {
		const local = only.length > 0 ? [] : await findLocalUrls(urls, signal);
		if (local.length === 0) {
			return undefined;
		}
		const { readThisMachine, runsMemberAt } = await import('./this-machine.ts');
		reading ??= readThisMachine(members, end, timeoutMs, signal);
		const reply = await reading;
		return reply && local.some(url => runsMemberAt(reply, url)) ? reply : undefined;
	};
	let ahead: Promise<unknown> | undefined;
	return {
		watch: probes => ({
			...probes,
			statuses(...args) {
				const statuses = probes.statuses(...args);
				const urls = endpoints.map(({ url }) => url);
				// `add` reports a failure of either.
				ahead = Promise.allSettled([
					waitAtMost(statuses, timeoutMs / 2, signal).then(replies => (replies ? undefined : readFor(urls, []))),
				]);
				return statuses;
			},
		}),
		async add(asked) {
			await ahead;
			const facts = { statuses: [], memberLists: [], ...asked.facts };
			const reply = await readFor(listTroubled(facts), knownMembers(facts));
			return reply ? { ...asked, facts: { ...asked.facts, hosts: [reply] } } : asked;
		},
	};
}

/** The URLs of the members that are down, crash or are not ready. */
function listTroubled(facts: Pick<Facts, 'statuses' | 'memberLists'> & Partial<Facts>): string[] {
	const notReady = facts.statuses.filter(reply => (isAnswered(reply) ? reply.answer.leaderId === '0' : isDown(reply)));
	const histories = readHistories(facts);
	const hasState = (member: From, state: HistoryState) =>
		histories.some(each => each.state === state && each.member.endpoint === member.endpoint);
	const crashing = facts.statuses.filter(reply => hasState(reply, 'crash-loop') || hasState(reply, 'restarted'));
	return [...notReady.filter(reply => !hasState(reply, 'back')), ...crashing, ...unqueriedDown(facts)].map(
		({ endpoint }) => endpoint,
	);
}

async function findLocalUrls(urls: readonly string[], signal: AbortSignal): Promise<string[]> {
	const own = new Set(Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)));
	const isLocal = async (url: string): Promise<boolean> => {
		// A name that does not resolve is not of this machine.
		const found = await waitAtMost(
			lookup(hostOf(url), { all: true }).catch(() => []),
			lookupMs,
			signal,
		);
		return found?.some(({ address }) => own.has(address) || address.startsWith('127.')) === true;
	};
	const results = await Promise.all(urls.map(url => isLoopback(url) || (hostOf(url) !== '' && isLocal(url))));
	return urls.filter((_, index) => results[index]);
}
