import { calls } from '../../etcd/client/calls.ts';
import { seeCluster, type SeenCluster } from './etcd/cluster-state.ts';
import { compareMembers, type Comparing } from './etcd/compare-members.ts';
import { compareValue } from './etcd/compare-value.ts';
import { findMissingKeys } from './etcd/missing-keys.ts';
import type { Difference } from '../gate/comparison.ts';
import { withComparison } from '../gate/source.ts';
import { refineInstallation } from './etcd/installation.ts';
import type { MemberReader, MemberWork } from './etcd/member-reader.ts';
import { MemberClient, type Budget } from '../../etcd/client/member-client.ts';
import type { Access } from '../../net/access.ts';
import { ProbeError } from '../../net/request-failure.ts';
import type { ClusterIdentity } from '../../storage/analysis/cluster-identity.ts';
import { createdAtOf } from '../../storage/format/cluster-created.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { hasQuorum, isLive, voters, type ClusterState } from '../cluster-state.ts';
import { sleep } from '../../base/node/wait.ts';
import { accessOf, clientsOf, givenUrls, type Secrets } from '../../connect/connect.ts';
import { quorumOf, sameUrl } from '../../model/members.ts';

const electionPauseMs = 500;

export interface StateOptions {
	/** Also compares the data of the members, which a plan needs unless it neither chooses nor deletes a copy. */
	readonly comparesData?: boolean;
	/** Reports the progress of a long comparison. */
	readonly tell?: (message: string) => void;
}

/**
 * Reads the state of a cluster for a plan, after an election that is going on, and runs the checks that guard plans. Always
 * read-only.
 */
export async function readClusterState(
	connection: Connection,
	secrets: Secrets,
	timeoutMs: number,
	signal: AbortSignal,
	{ comparesData = false, tell }: StateOptions = {},
): Promise<ClusterState> {
	const end = Date.now() + timeoutMs;
	for (;;) {
		const takenAt = Date.now();
		const found = await withClients(connection, secrets, timeoutMs, signal, async (clients, open, exec) => {
			const { responding, ...seen } = await seeCluster(clients, open);
			const state = { ...stateOf(connection, seen, takenAt), ...(exec && { exec }) };
			if (mayElect(state) && Date.now() <= end && !signal.aborted) {
				return undefined;
			}
			const hashes = comparesData ? 'all' : 'none';
			const how: Comparing = { hashes, open: (url, limitMs = timeoutMs) => open(url, limitMs), signal, tell };
			const comparison = await compareMembers(responding, how);
			const listed = comparesData && (await findMissingKeys(comparison, how, exec !== undefined));
			return withComparison(state, { ...comparison, ...listed });
		});
		if (found) {
			return found;
		}
		await sleep(electionPauseMs, signal);
	}
}

function stateOf(connection: Connection, seen: Omit<SeenCluster, 'responding'>, takenAt: number): ClusterState {
	const { name, isProduction = false, through } = connection;
	const installation = refineInstallation(seen.installation, connection);
	const etcdctlFlags = etcdctlFlagsOf(connection);
	return {
		...seen,
		name,
		isProduction,
		takenAt,
		installation,
		etcdctlFlags,
		...(through && { isThroughApiServer: true }),
	};
}

function mayElect(state: ClusterState): boolean {
	return !hasQuorum(state) && voters(state).filter(isLive).length >= quorumOf(voters(state).length);
}

/** A read does not wait long for a member that hangs. Quorum default. */
const glanceMs = 1000;

/**
 * What the checks that guard plans find between the given endpoints, without hashes, or else whether they have different values
 * of `key`. For commands that only read.
 */
export async function findDifferences(
	connection: Connection,
	secrets: Secrets,
	key?: string,
): Promise<readonly Difference[]> {
	if (connection.endpoints.length < 2) {
		return [];
	}
	const { signal } = new AbortController();
	return withClients(connection, secrets, glanceMs, signal, async (clients, open) => {
		const endpoints = clients.map(({ endpoint }) => endpoint);
		const [{ differences }, ofValue] = await Promise.all([
			compareMembers(endpoints, { hashes: 'none', open: url => open(url, glanceMs), signal }),
			key === undefined ? [] : compareValue(clients, key),
		]);
		return differences.length > 0 ? differences : ofValue;
	});
}

/** Distinguishes clusters with the same ID. The revision is infinite if the user has no permission to read it. */
export function readIdentity(
	connection: Connection,
	secrets: Secrets,
	timeoutMs: number,
	signal: AbortSignal,
): Promise<ClusterIdentity> {
	return withClients(connection, secrets, timeoutMs, signal, async clients => {
		// In parallel, because a member that does not respond uses the whole time limit.
		const [{ clusterId, members }, answers] = await Promise.all([
			fromFirst(clients, client => client.call(calls.memberList)),
			Promise.allSettled(clients.map(client => client.call(calls.firstNamespace))),
		]);
		const seen = answers.flatMap(each => (each.status === 'fulfilled' ? [each.value] : []));
		const createdAt = seen.flatMap(({ value }) => (value && createdAtOf(value)) ?? [])[0];
		return {
			clusterId,
			memberIds: members.map(({ id }) => id),
			revision: seen.length === 0 ? Infinity : Math.max(...seen.map(({ revision }) => revision)),
			...(createdAt !== undefined && { createdAt }),
		};
	});
}

/** The etcdctl flags of this connection; includes the user name without the password. */
function etcdctlFlagsOf(connection: Connection): string[] {
	const { caFile, certFile, keyFile, user, skipVerify } = connection;
	return [
		...(caFile === undefined ? [] : [`--cacert=${caFile}`]),
		...(certFile === undefined ? [] : [`--cert=${certFile}`]),
		...(keyFile === undefined ? [] : [`--key=${keyFile}`]),
		...(skipVerify ? ['--insecure-skip-tls-verify'] : []),
		...(user === undefined ? [] : [`--user=${user}`]),
	];
}

async function withClients<T>(
	connection: Connection,
	secrets: Secrets,
	timeoutMs: number,
	signal: AbortSignal,
	work: MemberWork<T>,
): Promise<T> {
	if (connection.usesExec) {
		const { withPodClients } = await import('./pods/with-pod-clients.ts');
		return withPodClients(connection.through ?? {}, { timeoutMs, signal }, work);
	}
	const access = await accessOf(connection, secrets);
	const newBudget = (limitMs = timeoutMs): Budget => ({
		timeoutMs: limitMs,
		signal: AbortSignal.any([signal, AbortSignal.timeout(limitMs)]),
	});
	const former = await formerMembers(connection, access, newBudget());
	const budget = newBudget();
	const clients: MemberClient[] = [];
	const open = (url: string, limitMs?: number) => {
		const client = new MemberClient(url, access, limitMs === undefined ? budget : newBudget(limitMs));
		clients.push(client);
		return client;
	};
	try {
		const given = (former.length > 0 ? former : await givenUrls(connection, budget)).map(url => open(url));
		return await work(given, open);
	} finally {
		clients.forEach(client => client.close());
	}
}

/** The last known members that still belong to the cluster, if no endpoint of the connection responds. */
async function formerMembers(connection: Connection, access: Access, budget: Budget): Promise<string[]> {
	const { lastKnown, discover } = connection;
	if (!lastKnown || !discover) {
		return [];
	}
	const { clientOf, close } = clientsOf(access, budget);
	const ask = (url: string) => clientOf(url).call(calls.status);
	try {
		const given = await givenUrls(connection, budget);
		const answered = Promise.any(given.map(ask)).then(
			() => true,
			() => false,
		);
		if (await Promise.race([answered, sleep(budget.timeoutMs / 2, budget.signal)])) {
			return [];
		}
		const urls = lastKnown.urls.filter(url => !given.some(each => sameUrl(each, url)));
		const answers = await Promise.allSettled(urls.map(ask));
		return urls.filter((_, index) => {
			const answer = answers[index];
			return answer?.status === 'fulfilled' && answer.value.clusterId === lastKnown.clusterId;
		});
	} finally {
		close();
	}
}

/** Asks all members at once. Returns the answer of the first in the list that has one. */
async function fromFirst<T>(clients: readonly MemberReader[], ask: (client: MemberReader) => Promise<T>): Promise<T> {
	const reasons: string[] = [];
	for (const [index, answer] of (await Promise.allSettled(clients.map(ask))).entries()) {
		if (answer.status === 'fulfilled') {
			return answer.value;
		}
		if (!(answer.reason instanceof ProbeError)) {
			throw answer.reason;
		}
		reasons.push(`${clients[index]?.endpoint}: ${answer.reason.message}`);
	}
	throw new ExpectedError(t('No member responded. {0}', reasons.join(' ')));
}
