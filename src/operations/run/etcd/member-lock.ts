import { hostname } from 'node:os';
import { ExpectedError } from '../../../base/errors.ts';
import { encodeFields } from '../../../base/formats/protobuf.ts';
import { t } from '../../../base/localize.ts';
import { plain } from '../../../base/plain.ts';
import { accessOf, type Secrets } from '../../../connect/connect.ts';
import type { Call } from '../../../etcd/client/calls.ts';
import type { Connection } from '../../../etcd/connection/connection.ts';
import { liveMembers } from '../../cluster-state.ts';
import type { PlanCluster } from '../../plan.ts';
import { readClusterState } from '../cluster-state.ts';
import { ClusterBusy } from '../plan-lock.ts';
import { changingPaths } from './changing-calls.ts';
import { ClusterClient } from './executor.ts';

/** Without a leading slash, so that it is outside the prefix of every API server. */
export const memberLockKey = 'quorum/member-change';

/** Quorum defaults. */
export const leaseSeconds = 15;
const renewMs = 3000;
const callMs = 3000;
const roomBytes = 64 * 1024;

/**
 * Allows one change of members, or one restart of a voter, at a time, also from other machines: a key with a short lease. Returns a function that releases
 * it. Throws `ClusterBusy` if another plan holds it. If etcd takes no writes, the plan goes on without it.
 */
export async function lockMembers(
	plan: { readonly id: string; readonly cluster: Pick<PlanCluster, 'id'> },
	endpoint: string,
	connection: Connection,
	secrets: Secrets,
): Promise<() => Promise<void>> {
	if (!(await hasRoom(connection, secrets))) {
		return async () => undefined;
	}
	const access = await accessOf(connection, secrets);
	const send = async <T>(call: Call<T>): Promise<T | undefined> => {
		const budget = { timeoutMs: callMs, signal: AbortSignal.timeout(callMs) };
		const client = new ClusterClient(endpoint, access, budget, plan.cluster.id);
		try {
			return await client.call(call);
		} catch (error) {
			if (error instanceof ExpectedError) {
				return undefined;
			}
			throw error;
		} finally {
			client.close();
		}
	};
	const lease = await send(grantCall);
	if (lease === undefined) {
		return async () => undefined;
	}
	const revoke = (): Promise<void> => send(leaseCall('lease-revoke', lease));
	const own = `${plan.id} on ${hostname()}`;
	let holder = await send(takeCall(own, lease, 0));
	if (holder?.name.startsWith(`${plan.id} `)) {
		// It is that of an earlier step, or of a run of this plan that was killed.
		holder = await send(takeCall(own, lease, holder.revision));
	}
	if (holder) {
		await revoke();
		throw new ClusterBusy(
			t(
				'Another plan is changing or restarting the members of this cluster: {0}. No changes were made. Create a new plan when it has ended. If it was killed, its lock ends within {1} s.',
				plain(holder.name, 200),
				leaseSeconds,
			),
		);
	}
	const renewal = setInterval(() => void send(leaseCall('lease-renew', lease)), renewMs);
	return () => {
		clearInterval(renewal);
		return revoke();
	};
}

/** A write to a member that is at its quota would raise the NOSPACE alarm. False also if no member responds. */
async function hasRoom(connection: Connection, secrets: Secrets): Promise<boolean> {
	try {
		const state = await readClusterState(connection, secrets, callMs, new AbortController().signal);
		return liveMembers(state).every(({ status, quotaBytes = Infinity }) => status.dbSizeBytes + roomBytes < quotaBytes);
	} catch (error) {
		if (error instanceof ExpectedError) {
			return false;
		}
		throw error;
	}
}

const grantCall: Call<bigint> = {
	path: changingPaths['lease-grant'],
	request: encodeFields({ 1: leaseSeconds }),
	read: answer => BigInt(`0x${answer.id(2)}`),
};

function leaseCall(name: 'lease-renew' | 'lease-revoke', lease: bigint): Call<void> {
	return { path: changingPaths[name], request: encodeFields({ 1: lease }), read: () => undefined };
}

interface Holder {
	readonly name: string;
	readonly revision: number;
}

/** Values of the protobuf enums in a transaction's comparison. */
const [equal, modRevision] = [0, 2];

/** Writes the key if it last changed at this revision; 0 if it must not exist. Else returns its holder. */
function takeCall(name: string, lease: bigint, revision: number): Call<Holder | undefined> {
	return {
		path: changingPaths.keys,
		request: encodeFields({
			1: encodeFields({ 1: equal, 2: modRevision, 3: memberLockKey, 6: revision }),
			2: encodeFields({ 2: encodeFields({ 1: memberLockKey, 2: name, 3: lease }) }),
			3: encodeFields({ 1: encodeFields({ 1: memberLockKey }) }),
		}),
		read: answer => {
			const [pair] = answer.bool(2) ? [] : answer.message(3).message(1).messages(2);
			return pair && { name: pair.text(5), revision: pair.int(3) };
		},
	};
}
