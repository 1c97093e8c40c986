import { formatBytes } from '../../../base/bytes.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { Status } from '../../../model/facts.ts';
import { isKeyCall, type KeyCall, type MemberRef } from '../../etcd-call.ts';
import { PlanOutdated, type Executor, type StepRun } from '../../executor.ts';
import { memberInWords } from '../../condition-in-words.ts';
import type { EtcdAction, EtcdCondition } from '../../plan.ts';
import type { Access } from '../../../net/access.ts';
import { sleep } from '../../../base/node/wait.ts';
import { calls, type Call } from '../../../etcd/client/calls.ts';
import { MemberClient, type Budget } from '../../../etcd/client/member-client.ts';
import { LiveKeys } from '../../../keys/live-keys.ts';
import { ProbeError } from '../../../net/request-failure.ts';
import { changeKeys, type PlanPlace } from './change-keys.ts';
import { changingCall, KeysChanged } from './changing-calls.ts';
import { findMember, seenOf } from './conditions.ts';
import type { MemberReader } from './member-reader.ts';
import { reapply } from './reapply.ts';
import { saveSnapshot } from './snapshot.ts';

/** Short, so that one unresponsive member does not use the whole time limit. */
const lookMs = 5000;

/**
 * Runs calls on the members of exactly one cluster. Only the plan runner may use it. `savedId` is the cluster of which a
 * snapshot may be saved, because a restore first saves the cluster that it replaces. Without `place`, no key is changed.
 */
export function etcdExecutor(
	access: Access,
	clusterId: string,
	savedId = clusterId,
	place?: PlanPlace,
): Executor<EtcdAction, EtcdCondition> {
	return {
		act: (action, { deadline, timeoutMs, ...run }) => {
			const id = action.call.name === 'snapshot' ? savedId : clusterId;
			// A changing call is not interrupted when the user cancels.
			const client = new ClusterClient(action.endpoint, access, { signal: deadline, timeoutMs }, id);
			return inWords(() => act(action, client, { deadline, timeoutMs, ...run }, { access, place }), [client]);
		},
		ask: ({ endpoints, question }, { deadline }) => {
			const newBudget = (): Budget => ({
				signal: AbortSignal.any([deadline, AbortSignal.timeout(lookMs)]),
				timeoutMs: lookMs,
			});
			const id = question.name === 'no-leader' ? savedId : clusterId;
			const open = (endpoint: string) => new ClusterClient(endpoint, access, newBudget(), id);
			const clients = endpoints.map(open);
			return inWords(() => seenOf(question, clients, { open }), clients);
		},
	};
}

/** The status of the member for which the action is. Throws if another one responds at its endpoint. */
export async function readOwnStatus({ memberId }: EtcdAction, client: MemberReader): Promise<Status> {
	const found = await client.call(calls.status);
	if (memberId !== undefined && found.memberId !== memberId) {
		throw new ExpectedError(
			t(
				'{0} is the endpoint of member {1}, not {2}. The request was not sent. Add an endpoint for each member to the connection.',
				client.endpoint,
				found.memberId,
				memberId,
			),
		);
	}
	return found;
}

interface KeyAccess {
	readonly access: Access;
	readonly place: PlanPlace | undefined;
}

async function act(
	action: EtcdAction,
	client: MemberClient,
	run: StepRun,
	keyAccess: KeyAccess,
): Promise<string | undefined> {
	const { call } = action;
	if (call.name === 'snapshot-on-node' || call.name === 'verify-on-node') {
		throw new ExpectedError(t('Steps of type {0} cannot run here. Do this step manually.', call.name));
	}
	const found = await readOwnStatus(action, client);
	if (call.name === 'snapshot') {
		return saveSnapshot(client, call.path, run);
	}
	if (call.name === 'reapply') {
		return reapply(client, call);
	}
	if (isKeyCall(call)) {
		return actOnKeys(call, client, run, keyAccess);
	}
	const member = call.name === 'member-promote' ? await idOf(call.member, client) : undefined;
	await untilAccepted(() => client.call(changingCall(call, member)), run);
	return call.name === 'defragment' ? measureFreed(client, found.dbSizeBytes, run) : undefined;
}

/** Time limit for one page of values. */
const pageMs = 60_000;

async function actOnKeys(
	call: KeyCall,
	client: MemberClient,
	run: StepRun,
	{ access, place }: KeyAccess,
): Promise<string | undefined> {
	if (!place) {
		throw new ExpectedError(t('Steps of type {0} cannot run here. Do this step manually.', call.name));
	}
	const keys = await LiveKeys.openAt([client.endpoint], access, pageMs);
	try {
		return await changeKeys(call, { ...place, keys, client, run });
	} catch (error) {
		// An undo has its own way on.
		throw error instanceof KeysChanged && call.name !== 'undo' ? new PlanOutdated(error.message) : error;
	} finally {
		keys.close();
	}
}

/** The defragmentation has succeeded, also if the member does not report its new size. */
export async function measureFreed(client: MemberReader, beforeBytes: number, run: StepRun): Promise<string> {
	try {
		const { dbSizeBytes } = await client.call(calls.status);
		run.freed?.(Math.max(0, beforeBytes - dbSizeBytes));
		return t('Database size: {0} before, {1} after.', formatBytes(beforeBytes), formatBytes(dbSizeBytes));
	} catch (error) {
		if (error instanceof ProbeError) {
			return t('Could not read the new database size: {0}', error.message);
		}
		throw error;
	}
}

/**
 * Temporary refusals, after which nothing has changed: etcd changes members only if the others have been connected for five
 * seconds, and promotes a learner only if it is in sync.
 */
const temporaryRefusal =
	/etcdserver: (unhealthy cluster|can only promote a learner member which is in sync with leader)/;

async function untilAccepted(call: () => Promise<unknown>, { deadline, cancelled, tell }: StepRun): Promise<void> {
	for (;;) {
		try {
			await call();
			return;
		} catch (error) {
			const isPassing = error instanceof ProbeError && temporaryRefusal.test(error.message);
			if (!isPassing || deadline.aborted || cancelled.aborted) {
				throw error;
			}
			tell(error.message);
			await sleep(500, AbortSignal.any([deadline, cancelled]));
		}
	}
}

async function idOf(ref: MemberRef, client: MemberClient): Promise<string> {
	const member = findMember(await client.call(calls.memberListNow), ref);
	if (!member) {
		throw new ExpectedError(t('The member list does not contain {0}.', memberInWords(ref)));
	}
	return member.id;
}

/** Converts a missing response to a message for the user, and closes the clients. */
export async function inWords<T>(work: () => Promise<T>, clients: readonly MemberReader[]): Promise<T> {
	try {
		return await work();
	} catch (error) {
		throw error instanceof ProbeError ? new ExpectedError(error.message) : error;
	} finally {
		clients.forEach(client => client.close());
	}
}

/** A client that accepts responses only from one cluster. */
export class ClusterClient extends MemberClient {
	readonly #clusterId: string;
	readonly #signal: AbortSignal;

	constructor(endpoint: string, access: Access, budget: Budget, clusterId: string) {
		super(endpoint, access, budget);
		this.#clusterId = clusterId;
		this.#signal = budget.signal;
	}

	/**
	 * Throws `ExpectedError` if another cluster responds. Some versions of etcd 3.4 omit the cluster ID in responses; then the
	 * status is queried, which always contains it.
	 */
	override async call<T>(call: Call<T>): Promise<T> {
		let clusterId = '0';
		const answer = await this.#callPatiently({
			...call,
			read: message => {
				clusterId = message.message(1).id(1);
				return call.read(message);
			},
		});
		if (clusterId === '0') {
			({ clusterId } = await this.#callPatiently(calls.status));
		}
		if (clusterId !== this.#clusterId) {
			throw new ExpectedError(t('{0} belongs to cluster {1}, not {2}.', this.endpoint, clusterId, this.#clusterId));
		}
		return answer;
	}

	/** A learner gets its token from a voter, and refuses it until it has applied the login itself. A refused call has no effect. */
	async #callPatiently<T>(call: Call<T>): Promise<T> {
		for (const pauseMs of [50, 200, 750]) {
			try {
				return await super.call(call);
			} catch (error) {
				if (!(error instanceof ProbeError && error.message.includes('invalid auth token'))) {
					throw error;
				}
				await sleep(pauseMs, this.#signal);
			}
		}
		return super.call(call);
	}
}
