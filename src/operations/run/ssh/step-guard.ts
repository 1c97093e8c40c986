import { t } from '../../../base/localize.ts';
import { sleep } from '../../../base/node/wait.ts';
import type { GuardCondition } from '../../changes/hosts/node-action.ts';
import { liveVoters, nameOrId } from '../../cluster-state.ts';
import { onlyReports } from '../../gate/gate.ts';
import { adviseReplacing, describeOddMember, findOwnDifference, othersDifferId } from '../../guard/live-data.ts';
import { StartRefused, VotesMissing, type MemberStart, type Risk } from '../../guard/member-start.ts';
import { leaseSeconds, lockMembers } from '../etcd/member-lock.ts';
import { assessStarts, type GuardRun } from '../guard/assess-start.ts';
import { countVotes } from '../guard/count-votes.ts';
import { guardStart } from '../guard/guard.ts';
import { differsFromAll, hashPeers } from '../guard/peer-hashes.ts';
import {
	findMemberHost,
	getsHashes,
	readCluster,
	type GuardHosts,
	type MemberHost,
	type SeenCluster,
} from '../guard/read-cluster.ts';
import { isRevived } from '../guard/read-member.ts';
import { ClusterBusy } from '../plan-lock.ts';

/** The start of a step, then those of the next steps, which start together with it. */
export type ListStarts = (host: MemberHost) => Promise<readonly [MemberStart, ...MemberStart[]]>;

/** An election can be in progress after the member before has restarted. Quorum defaults. */
const electionMs = 4000;
const pauseMs = 1000;
/** The lock of a plan that was killed ends by then. */
const lockMs = (leaseSeconds + 5) * 1000;
/** Members that start together are assessed once, because the first one changes its files. So is their way back in that trial. */
const assessmentMs = 5 * 60_000;

/** Asks the guard before each step of one run of a plan, and holds the lock of member changes from a restart on. */
export class StepGuard {
	readonly #planId: string;
	readonly #hostsOf: (condition: GuardCondition) => GuardHosts;
	readonly #assessed = new Map<string, { readonly risks: Risk[]; readonly until: number }>();
	#held: { readonly cluster: SeenCluster; unlock(): Promise<void> } | undefined;

	constructor(planId: string, hostsOf: (condition: GuardCondition) => GuardHosts) {
		this.#planId = planId;
		this.#hostsOf = hostsOf;
	}

	/** Throws `StartRefused` if the guard refuses, or sees a risk that the plan did not show. */
	async demand(condition: GuardCondition, listStarts: ListStarts, run: GuardRun): Promise<void> {
		const hosts = this.#hostsOf(condition);
		const [own] = hosts.logins;
		if (condition.isIndirect && own && !(await isRevived(own, hosts, run.signal))) {
			return;
		}
		const since = Date.now();
		for (;;) {
			const cluster = await readCluster(hosts, run.signal);
			try {
				return await this.#demandNow(condition, listStarts, cluster, run);
			} catch (error) {
				const isBusy = error instanceof ClusterBusy && Date.now() - since < lockMs;
				const mayElect = error instanceof VotesMissing && Date.now() - since < electionMs;
				if (!isBusy && !mayElect) {
					throw error;
				}
			} finally {
				if (this.#held?.cluster !== cluster) {
					cluster[Symbol.dispose]();
				}
			}
			await sleep(pauseMs, run.signal);
		}
	}

	async #demandNow(
		condition: GuardCondition,
		listStarts: ListStarts,
		cluster: SeenCluster,
		run: GuardRun,
	): Promise<void> {
		const host = findMemberHost(cluster, condition.own.host);
		const starts = await listStarts(host);
		const votes = await countVotes(cluster);
		const assess = (): Promise<Risk[]> => this.#assess(starts, cluster, run);
		const risks = await guardStart(starts[0], { ...run, cluster, votes, assess });
		const unaccepted = risks.filter(({ id }) => !condition.accepted?.includes(id));
		if (unaccepted.length > 0) {
			throw new StartRefused([
				...unaccepted.map(({ warning }) => warning),
				t('The plan did not show that. Diagnose again, and create a new plan.'),
			]);
		}
		const { mayVote, ownId } = votes(host);
		if (mayVote) {
			await this.#lock(cluster, ownId);
		}
	}

	async #assess(starts: readonly MemberStart[], cluster: SeenCluster, run: GuardRun): Promise<Risk[]> {
		const known = this.#assessed.get(starts[0]?.host ?? '');
		if (known && Date.now() < known.until) {
			return known.risks;
		}
		const risks = await assessStarts(starts, cluster, run);
		starts.forEach(({ host }) => this.#assessed.set(host, { risks, until: Date.now() + assessmentMs }));
		return risks;
	}

	/** Another voter renews the lock, through the sessions that have read the cluster. */
	async #lock(cluster: SeenCluster, ownId: string | undefined): Promise<void> {
		const { live } = cluster;
		const other = live && liveVoters(live.state).find(({ id }) => id !== ownId);
		if (!live || !other) {
			return;
		}
		const holder = { id: this.#planId, cluster: { id: live.state.id } };
		const unlock = await lockMembers(holder, other.endpoint, live.connection, live.secrets);
		// The new lock has replaced the former one of this plan, so there is no gap between them.
		await this.close();
		this.#held = { cluster, unlock };
	}

	/** What differs if the member serves other data than the rest after its start, and what to do. Empty if it does not. */
	async findDifference(condition: GuardCondition, signal: AbortSignal): Promise<string[]> {
		if (condition.voters.length === 1 || onlyReports(condition.gate ?? '')) {
			return [];
		}
		// A member that is still catching up can look different for a moment.
		const first = await this.#compare(condition, signal);
		if (first.length > 0) {
			await sleep(pauseMs, signal);
		}
		return first.length > 0 ? this.#compare(condition, signal) : [];
	}

	async #compare(condition: GuardCondition, signal: AbortSignal): Promise<string[]> {
		using cluster = await readCluster(this.#hostsOf(condition), signal);
		const host = cluster.hosts.find(({ login }) => login.ssh.name === condition.own.host);
		if (!host) {
			return [];
		}
		const { live } = cluster;
		const wereEqual = !condition.accepted?.includes(othersDifferId);
		const { ownId, tally } = (await countVotes(cluster))(host);
		const own = live?.state.members.find(({ id }) => id === ownId);
		const differences = live && own ? findOwnDifference(own, live.state, wereEqual) : [];
		if (live && own && differences.length > 0) {
			return [...differences, ...adviseReplacing(own, live.state)];
		}
		if (!wereEqual || (live && getsHashes(live))) {
			return [];
		}
		const hashes = await hashPeers(tally.voters, cluster.hosts);
		const ofOwn = hashes.find(({ member }) => member.id === ownId);
		const others = hashes.filter(each => each !== ofOwn);
		return ofOwn && differsFromAll(ofOwn, others) ? describeOddMember(nameOrId(ofOwn.member)) : [];
	}

	async close(): Promise<void> {
		const held = this.#held;
		this.#held = undefined;
		await held?.unlock().finally(() => held.cluster[Symbol.dispose]());
	}
}
