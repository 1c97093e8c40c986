import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { collect, type Collected } from '../../engine/collect.ts';
import type { Connection } from '../../etcd/analysis/connection.ts';
import { endpointsIn } from '../../etcd/client/discover.ts';
import { MemberClient, type Budget } from '../../etcd/client/member-client.ts';
import { etcdProbes } from '../../etcd/client/probes.ts';
import type { Endpoint, FactName, Facts } from '../../model/facts.ts';
import { clusterIdOf, identify } from '../../model/members.ts';
import { answersOf, silencesOf } from '../../model/reply.ts';
import type { Access } from '../../net/access.ts';
import { accessOf, endpointsOf, givenUrls, type Secrets } from '../connect.ts';

/** Three small requests to each member; the status is repeated during an election. */
const polledFacts: readonly FactName[] = ['endpoints', 'statuses', 'statusesLater', 'memberLists', 'linearizableReads'];

export interface PollHost {
	readonly timeoutMs: number;
	readonly signal: AbortSignal;
	/** Gets the members before the reads end, which use the whole time limit if there is no quorum. */
	onMembers?(soFar: Collected): void;
	bug(error: unknown): void;
}

/** Asks the members of a connection for their state, one poll at a time. Keeps its connections, because a sign-in is costly for etcd. */
export class MemberPoller {
	readonly #connection: Connection;
	readonly #secrets: Secrets;
	readonly #clients = new Map<string, MemberClient>();
	readonly #budget: { -readonly [Name in keyof Budget]: Budget[Name] } = { timeoutMs: 0, signal: AbortSignal.abort() };
	#access: Access | undefined;
	#endpoints: readonly Endpoint[] | undefined;

	constructor(connection: Connection, secrets: Secrets) {
		this.#connection = connection;
		this.#secrets = secrets;
	}

	/** A member that does not respond is a fact. Throws `ExpectedError` if no member can be asked. */
	async poll(host: PollHost): Promise<Collected> {
		const access = (this.#access ??= await accessOf(this.#connection, this.#secrets));
		this.#startBudget(host);
		if (!this.#endpoints) {
			this.#endpoints = await endpointsOf(this.#connection, this.#budget, url => this.#clientOf(url, access));
		}
		const kept = new Set(this.#clients.keys());
		let collected = await this.#ask(this.#endpoints, access, host);
		const failed = this.#dropFailed(collected.facts);
		if (failed.some(url => kept.has(url)) && !this.#budget.signal.aborted) {
			// A kept connection or its token can have expired although the member is healthy.
			collected = await this.#ask(this.#endpoints, access, host);
			this.#dropFailed(collected.facts);
		}
		await this.#followMembership(collected.facts);
		return collected;
	}

	close(): void {
		this.#clients.forEach(client => client.close());
		this.#clients.clear();
	}

	#startBudget({ timeoutMs, signal }: PollHost): void {
		this.#budget.timeoutMs = timeoutMs;
		this.#budget.signal = AbortSignal.any([signal, patientTimeout(timeoutMs)]);
	}

	#ask(endpoints: readonly Endpoint[], access: Access, host: PollHost): Promise<Collected> {
		const probes = etcdProbes({
			endpoints,
			clients: endpoints.map(({ url }) => this.#clientOf(url, access)),
			access,
			budget: this.#budget,
			runSignal: host.signal,
			windowMs: 0,
			deep: false,
			hashLimitBytes: undefined,
			metricsUrlsOf: () => [],
		});
		const onAnswer = (_: FactName, facts: Partial<Facts>) => {
			if (facts.statuses && facts.statusesLater && facts.memberLists && !facts.linearizableReads) {
				host.onMembers?.({ facts: identify(facts), gaps: {} });
			}
		};
		return collect(probes, polledFacts, host.signal, (_, error) => host.bug(error), onAnswer);
	}

	#clientOf(url: string, access: Access): MemberClient {
		const client = this.#clients.get(url) ?? new MemberClient(url, access, this.#budget);
		this.#clients.set(url, client);
		return client;
	}

	/** A client remembers a failed sign-in, so it is not used again. */
	#dropFailed({ statuses = [], memberLists = [], linearizableReads = [] }: Partial<Facts>): string[] {
		const rejected = silencesOf(linearizableReads).filter(({ silence }) => silence.stage === 'authentication');
		const failed = [...silencesOf(statuses), ...silencesOf(memberLists), ...rejected].map(({ endpoint }) => endpoint);
		for (const url of failed) {
			this.#clients.get(url)?.close();
			this.#clients.delete(url);
		}
		return failed;
	}

	/** The next poll asks added members, and no longer removed ones. A member without a leader can have an old list. */
	async #followMembership({ statuses = [], memberLists = [] }: Partial<Facts>): Promise<void> {
		const id = clusterIdOf({ statuses });
		if (id === '') {
			// Certificate files and DNS records can have changed.
			this.#access = undefined;
			this.#endpoints = this.#connection.discoverySrv ? undefined : this.#endpoints;
			return;
		}
		const own = answersOf(statuses).filter(({ answer }) => answer.clusterId === id);
		const source = own.find(({ answer }) => answer.leaderId === answer.memberId) ?? own[0];
		const list = answersOf(memberLists).find(({ endpoint }) => endpoint === source?.endpoint);
		if (list && this.#connection.discover) {
			const { discoverySrv } = this.#connection;
			const given = discoverySrv ? [] : await givenUrls(this.#connection, this.#budget);
			this.#endpoints = endpointsIn(list.answer, given);
		}
	}
}
