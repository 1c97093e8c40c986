import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { collect, type Collected } from '../../engine/collect.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import { endpointsIn, isAdvertised, withLastNames } from '../../etcd/client/discover.ts';
import { MemberClient, type Budget } from '../../etcd/client/member-client.ts';
import { etcdProbes } from '../../etcd/client/probes.ts';
import { withoutExtras } from '../../etcd/client/questions.ts';
import type { Endpoint, FactName, Facts } from '../../model/facts.ts';
import { identify, soleClusterIdOf } from '../../model/members.ts';
import { answersOf, failedReplies } from '../../model/reply.ts';
import type { Access } from '../../net/access.ts';
import { accessOf, endpointsOf, givenUrls, type Secrets } from '../../connect/connect.ts';
import { createMemberReaders } from './member-details.ts';
import { OverdueMembers } from './overdue-members.ts';
import { reportWaiting, type Poller, type PollHost } from './poller.ts';
import { lacksQuorum } from './situation.ts';

/** Three small requests to each member; the status is repeated during an election. */
const polledFacts: readonly FactName[] = ['endpoints', 'statuses', 'statusesLater', 'memberLists', 'linearizableReads'];

/** Asks the members of a connection for their state, one poll at a time. Keeps its connections, because a sign-in is costly for etcd. */
export class MemberPoller implements Poller {
	readonly secrets: readonly string[];
	readonly readMetrics: Poller['readMetrics'];
	readonly readDetails: Poller['readDetails'];
	readonly #connection: Connection;
	readonly #secrets: Secrets;
	readonly #clients = new Map<string, MemberClient>();
	readonly #budget: { -readonly [Name in keyof Budget]: Budget[Name] } = { timeoutMs: 0, signal: AbortSignal.abort() };
	readonly #overdue = new OverdueMembers();
	#access: Access | undefined;
	#endpoints: readonly Endpoint[] | undefined;
	#lastKnown: Connection['lastKnown'];
	#listed = '';

	constructor(connection: Connection, secrets: Secrets) {
		this.#connection = connection;
		this.#lastKnown = connection.lastKnown;
		this.#secrets = secrets;
		this.secrets = Object.values(secrets);
		({ readMetrics: this.readMetrics, readDetails: this.readDetails } = createMemberReaders(connection, secrets));
	}

	/** A member that does not respond is a fact. Throws `ExpectedError` if no member can be asked. */
	async poll(host: PollHost): Promise<Collected> {
		const access = (this.#access ??= await accessOf(this.#connection, this.#secrets));
		this.#startBudget(host);
		let endpoints = (this.#endpoints ??= await this.#discover(access));
		const kept = new Set(this.#clients.keys());
		let collected = await this.#ask(endpoints, access, host);
		const failed = this.#dropFailed(collected.facts);
		// A kept connection or its token can have expired although the member is healthy.
		let isOutdated = failed.some(url => kept.has(url)) && !this.#budget.signal.aborted;
		if (lacksQuorum(collected.facts) && answersOf(collected.facts.linearizableReads ?? []).length > 0) {
			// The read has waited for the return of the quorum, so the statuses are older than that.
			isOutdated = true;
			this.#startBudget(host);
		}
		if (this.#hasOtherCluster(collected.facts)) {
			// Discovery decides, as in a diagnosis: only a given URL can lead to another cluster.
			this.#startBudget(host);
			const found = await this.#discover(access);
			isOutdated ||= urlsOf(found).join() !== urlsOf(endpoints).join();
			endpoints = found;
			this.#startBudget(host);
		}
		if (isOutdated) {
			collected = await this.#ask(endpoints, access, host);
			this.#dropFailed(collected.facts);
		}
		this.#overdue.follow(collected.facts.statuses ?? [], this.#budget.signal.aborted, access, host);
		await this.#followMembership(collected.facts);
		this.#drop([...this.#clients.keys()].filter(url => !urlsOf(endpoints).includes(url)));
		return collected;
	}

	close(): void {
		this.#overdue.close();
		this.#drop([...this.#clients.keys()]);
	}

	#discover(access: Access): Promise<Endpoint[]> {
		const lastKnown = this.#lastKnown;
		const connection = lastKnown ? { ...this.#connection, lastKnown } : this.#connection;
		return endpointsOf(connection, this.#budget, url => this.#clientOf(url, access));
	}

	#hasOtherCluster({ statuses = [] }: Partial<Facts>): boolean {
		const ids = answersOf(statuses).map(({ answer }) => answer.clusterId);
		return ids.some(id => id !== (this.#lastKnown?.clusterId ?? ids[0]));
	}

	#startBudget({ timeoutMs, signal }: PollHost): void {
		this.#budget.timeoutMs = timeoutMs;
		this.#budget.signal = AbortSignal.any([signal, patientTimeout(timeoutMs)]);
	}

	#ask(endpoints: readonly Endpoint[], access: Access, host: PollHost): Promise<Collected> {
		const probes = etcdProbes({
			endpoints: withLastNames(endpoints, this.#lastKnown),
			clients: endpoints.map(({ url }) => this.#clientOf(url, access)),
			access,
			budget: this.#budget,
			runSignal: host.signal,
			...withoutExtras,
			onStatusRequests: responses =>
				reportWaiting(urlsOf(endpoints), responses, { ...host, signal: this.#budget.signal }),
		});
		const onAnswer = (_: FactName, facts: Partial<Facts>) => {
			const hasMembers = facts.statuses && facts.statusesLater && facts.memberLists;
			if (hasMembers && !facts.linearizableReads && !this.#hasOtherCluster(facts)) {
				host.onMembers?.({ facts: identify(facts), gaps: {} });
			}
		};
		return collect(probes, polledFacts, host.signal, (_, error) => host.bug(error), { onAnswer });
	}

	#clientOf(url: string, access: Access): MemberClient {
		const client = this.#clients.get(url) ?? new MemberClient(url, this.#overdue.accessFor(url, access), this.#budget);
		this.#clients.set(url, client);
		return client;
	}

	/** A client remembers a failed sign-in, so it is not used again. */
	#dropFailed({ statuses = [], memberLists = [], linearizableReads = [] }: Partial<Facts>): string[] {
		const rejected = failedReplies(linearizableReads).filter(({ silence }) => silence.stage === 'authentication');
		const failed = [...failedReplies(statuses), ...failedReplies(memberLists), ...rejected].map(
			({ endpoint }) => endpoint,
		);
		this.#drop(failed);
		return failed;
	}

	#drop(urls: readonly string[]): void {
		for (const url of urls) {
			this.#clients.get(url)?.close();
			this.#clients.delete(url);
		}
	}

	/** The next poll asks added members, and no longer removed ones. A member without a leader can have an old list. */
	async #followMembership({ statuses = [], memberLists = [] }: Partial<Facts>): Promise<void> {
		const answers = answersOf(statuses);
		if (answers.length === 0) {
			// Certificate files and DNS records can have changed.
			this.#access = undefined;
			// A given URL that is not asked can respond again first.
			const isComplete = !this.#connection.discoverySrv && this.#endpoints?.some(({ source }) => source === 'given');
			this.#endpoints = isComplete ? this.#endpoints : undefined;
			return;
		}
		const clusterId = soleClusterIdOf(statuses);
		const source = answers.find(({ answer }) => answer.leaderId === answer.memberId) ?? answers[0];
		const list = answersOf(memberLists).find(({ endpoint }) => endpoint === source?.endpoint);
		if (!list || clusterId === undefined || !this.#connection.discover) {
			return;
		}
		const given = this.#connection.discoverySrv ? [] : await givenUrls(this.#connection, this.#budget);
		const listed = endpointsIn(list.answer, given);
		const isDirect = answers.every(({ endpoint }) => isAdvertised(endpoint, list.answer));
		if (isDirect || urlsOf(listed).join() !== this.#listed) {
			// Only discovery finds out whether the advertised URLs work from here.
			this.#endpoints = isDirect ? listed : undefined;
		}
		this.#listed = urlsOf(listed).join();
		const urls = isDirect ? urlsOf(listed) : statuses.map(({ endpoint }) => endpoint);
		const names = urls.map(url => statuses.find(({ endpoint }) => endpoint === url)?.memberName ?? '');
		this.#lastKnown = { clusterId, urls, names };
	}
}

function urlsOf(endpoints: readonly Endpoint[]): string[] {
	return endpoints.map(({ url }) => url);
}
