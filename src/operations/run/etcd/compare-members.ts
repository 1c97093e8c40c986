import { formatBytes } from '../../../base/bytes.ts';
import { t } from '../../../base/localize.ts';
import { oneAtATime, sleep } from '../../../base/node/wait.ts';
import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import dataDiffers from '../../../etcd/checks/storage/data-differs.ts';
import { askAll } from '../../../etcd/client/ask.ts';
import { calls } from '../../../etcd/client/calls.ts';
import { compacted, hashOf } from '../../../etcd/client/hash.ts';
import { needsSecondLook } from '../../../etcd/client/probes.ts';
import type { DataHash, Facts } from '../../../model/facts.ts';
import { quorumOf } from '../../../model/members.ts';
import { answersOf } from '../../../model/reply.ts';
import { compare, type ComparedFacts } from '../../gate/compare.ts';
import type { Comparison } from '../../gate/comparison.ts';
import type { MemberReader } from './member-reader.ts';

export interface Comparing {
	/** `small`: only if the members can calculate their hashes side by side. */
	readonly hashes: 'all' | 'small' | 'none';
	/** A client with a time limit of its own; default: that of the command. */
	open(url: string, limitMs?: number): MemberReader;
	readonly signal: AbortSignal;
	readonly tell?: ((message: string) => void) | undefined;
}

/** As long as the pause between the two samples of a diagnosis. */
const pauseMs = 500;
/** A hash reads all data in use; a slow disk reads about 20 MB per second. Quorum defaults. */
const hashBaseMs = 10_000;
const hashBytesPerMs = 20_000;

/** Reads what the checks that guard plans need from these endpoints, and runs them. Read-only. */
export async function compareMembers(endpoints: readonly string[], how: Comparing): Promise<Comparison> {
	const facts = await readFacts(endpoints, how);
	const first = compare(facts);
	// A change of members and a compaction reach one member after another.
	const compactions = new Set(answersOf(facts.hashes).map(({ answer }) => answer.compactRevision));
	const hasRaced = facts.hashes.some(reply => 'silence' in reply && reply.silence.message.includes(compacted));
	if (compactions.size <= 1 && !hasRaced && !first.differences.some(({ about }) => about === 'identity')) {
		return first;
	}
	await sleep(pauseMs, how.signal);
	return compare(await readFacts(endpoints, how));
}

async function readFacts(endpoints: readonly string[], how: Comparing): Promise<ComparedFacts> {
	const [statuses, memberLists] = await withClients(endpoints, how, clients =>
		Promise.all([
			askAll(clients, client => client.call(calls.status)),
			askAll(clients, client => client.call(calls.memberList)),
		]),
	);
	const [later, hashes] = await Promise.all([lookAgain(statuses, how), readHashes({ statuses, memberLists }, how)]);
	return { statuses, memberLists, hashes, ...later };
}

/** The read between the samples shows that a leader has applied all that was committed before. */
async function lookAgain(
	statuses: Facts['statuses'],
	how: Comparing,
): Promise<Pick<Facts, 'statusesLater' | 'linearizableReads'>> {
	if (!needsSecondLook(statuses)) {
		return { statusesLater: [], linearizableReads: [] };
	}
	const answers = answersOf(statuses);
	const leaders = answers.filter(({ answer }) => answer.leaderId === answer.memberId).map(({ endpoint }) => endpoint);
	const timeRead = async (client: MemberReader): Promise<{ tookMs: number }> => {
		const start = performance.now();
		await client.call(calls.read(false));
		return { tookMs: performance.now() - start };
	};
	const [linearizableReads] = await Promise.all([
		withClients(leaders, how, clients => askAll(clients, timeRead)),
		sleep(pauseMs, how.signal),
	]);
	const statusesLater = await withClients(
		answers.map(({ endpoint }) => endpoint),
		how,
		clients => askAll(clients, client => client.call(calls.status)),
	);
	return { statusesLater, linearizableReads };
}

/** Hashes at the highest revision that a majority has, so that one member with old data does not hide what the others have. */
async function readHashes(facts: Pick<Facts, 'statuses' | 'memberLists'>, how: Comparing): Promise<Facts['hashes']> {
	const voters = answersOf(facts.statuses).filter(({ answer }) => !answer.isLearner);
	const largest = Math.max(0, ...voters.map(({ answer }) => answer.dbSizeInUseBytes));
	const isLarge = largest > (dataDiffers.params['parallelBelowBytes']?.default ?? 0);
	if (voters.length < 2 || how.hashes === 'none' || (how.hashes === 'small' && isLarge)) {
		return [];
	}
	const quorum = quorumOf(currentMembers(facts).filter(({ isLearner }) => !isLearner).length);
	const revisions = new Map(voters.map(({ answer }) => [answer.memberId, answer.revision]));
	const revision = Math.min(...[...revisions.values()].sort((a, b) => b - a).slice(0, quorum));
	const inTurn = oneAtATime();
	return askAll(voters, ({ endpoint }) => {
		const hash = async (): Promise<DataHash> => {
			if (isLarge) {
				how.tell?.(t('Comparing the data of {0} ({1})…', endpoint, formatBytes(largest)));
			}
			const client = how.open(endpoint, Math.ceil(hashBaseMs + largest / hashBytesPerMs));
			return hashOf(client, revision, how.signal).finally(() => client.close());
		};
		// A member applies no writes while it calculates a hash.
		return isLarge ? inTurn(hash) : hash();
	});
}

async function withClients<T>(
	endpoints: readonly string[],
	how: Comparing,
	work: (clients: readonly MemberReader[]) => Promise<T>,
): Promise<T> {
	const clients = endpoints.map(endpoint => how.open(endpoint));
	try {
		return await work(clients);
	} finally {
		clients.forEach(client => client.close());
	}
}
