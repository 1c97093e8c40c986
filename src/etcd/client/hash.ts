import type { DataHash, Reply, Status } from '../../model/facts.ts';
import { formatBytes } from '../../base/bytes.ts';
import { answersOf } from '../../model/reply.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { askAll } from './ask.ts';
import { oneAtATime, sleep } from '../../base/node/wait.ts';
import { calls } from './calls.ts';
import type { MemberClient } from './member-client.ts';
import type { EtcdQuestions } from './questions.ts';
import { ProbeError } from '../../net/request-failure.ts';

/** Maximum number of retries for a member that has not applied the revision yet. */
const retries = 10;
const retryMs = 50;

export const compacted = 'has been compacted';

/**
 * HashKV of all members at one revision: the lowest of those that responded early. It reads all data of a member, so
 * members with large databases are hashed only if the user chooses it, one after another.
 */
export function hashAll(
	clients: readonly MemberClient[],
	early: readonly Reply<Status>[],
	{ deep, hashLimitBytes, budget }: EtcdQuestions,
): Promise<Reply<DataHash>[]> {
	const known = new Map(answersOf(early).map(reply => [reply.endpoint, reply.answer]));
	const voters = [...known.values()].filter(status => !status.isLearner);
	const revision = Math.min(...voters.map(status => status.revision));
	const queue = oneAtATime();
	return askAll(clients, client => {
		const status = known.get(client.endpoint);
		if (status?.isLearner) {
			throw new ProbeError('etcd', t('Learners do not support this request.'), 'unsupported');
		}
		if (hashLimitBytes === undefined) {
			throw new ProbeError('etcd', t('Not hashed because the check etcd/data-differs is disabled.'), 'too-large');
		}
		if (!Number.isFinite(revision)) {
			throw new ProbeError('etcd', t('Not hashed because no member reported its database size.'), 'too-large');
		}
		const largest = Math.max(...voters.map(voter => voter.dbSizeInUseBytes));
		const isLarge = largest > hashLimitBytes;
		if (isLarge && !deep) {
			throw tooLarge(largest);
		}
		const ask = () => hashOf(client, revision, budget.signal);
		return isLarge ? queue(ask) : ask();
	});
}

type Caller = Pick<MemberClient, 'call'>;

/** Older versions hash the revision of the last compaction only if they are asked for their latest one. */
export async function hashOf(client: Caller, revision: number, signal: AbortSignal): Promise<DataHash> {
	try {
		return await hashOnceApplied(client, revision, signal);
	} catch (error) {
		const isCompacted = error instanceof ProbeError && error.message.includes(compacted);
		const latest = isCompacted ? await client.call(calls.hashKv(0)) : undefined;
		if (latest?.revision !== revision) {
			throw error;
		}
		return { ...latest, hashRevision: revision };
	}
}

/** Waits a moment for a member that has not applied the revision yet. */
async function hashOnceApplied(client: Caller, revision: number, signal: AbortSignal): Promise<DataHash> {
	for (let attempt = 1; ; attempt++) {
		try {
			return await client.call(calls.hashKv(revision));
		} catch (error) {
			const isLagging = error instanceof ProbeError && error.silence.cause === 'lagging';
			if (!isLagging || attempt === retries) {
				throw error;
			}
			await sleep(retryMs, signal);
		}
	}
}

function tooLarge(bytes: number): ProbeError {
	return new ProbeError(
		'etcd',
		forFrontEnd({
			commandLine: t(
				'Not hashed: {0} in use, and hashing reads the whole database. Use --deep to hash it, one member at a time.',
				formatBytes(bytes),
			),
			editor: t(
				'Not hashed: {0} in use, and hashing reads the whole database. "Diagnose etcd with Data Comparison…" hashes it, one member at a time.',
				formatBytes(bytes),
			),
		}),
		'too-large',
	);
}
