import type { Authentication, Reply, VersionAnswer } from '../../model/facts.ts';
import { compareVersions, parseVersion } from '../../base/version.ts';
import { t } from '../../base/localize.ts';
import { askAll } from './ask.ts';
import { calls } from './calls.ts';
import type { MemberClient } from './member-client.ts';
import { ProbeError } from '../../net/request-failure.ts';

/** First version with the call. Source: the etcd API, `AuthStatus`, since 3.5. */
const since = { major: 3, minor: 5, patch: 0 };

/**
 * AuthStatus is written to the raft log. A member of etcd 3.4 that reads it exits with "panic: not implemented", again
 * at every start, and a member of 3.5 in the same cluster would replicate it. So it is sent only if the cluster version
 * is known to be 3.5 or newer: older members cannot join such a cluster.
 */
export function authStatuses(
	clients: readonly MemberClient[],
	versionAt: (client: MemberClient) => Promise<VersionAnswer>,
): Promise<Reply<Authentication>[]> {
	// Each request waits only for its own member, so an unresponsive member does not delay the others.
	return askAll(clients, async client => {
		const cluster = parseVersion((await versionOrThrow(client, versionAt)).cluster);
		if (!cluster) {
			throw new ProbeError('etcd', t('Not checked because etcd has not decided the cluster version yet.'));
		}
		if (compareVersions(cluster, since) < 0) {
			throw new ProbeError('protocol', t('Requires cluster version 3.5 or later.'), 'unsupported');
		}
		return client.call(calls.authStatus);
	});
}

async function versionOrThrow(
	client: MemberClient,
	versionAt: (client: MemberClient) => Promise<VersionAnswer>,
): Promise<VersionAnswer> {
	try {
		return await versionAt(client);
	} catch (error) {
		if (!(error instanceof ProbeError)) {
			throw error;
		}
		const { stage, message } = error.silence;
		throw new ProbeError(stage, t('Not checked because the cluster version is unknown: {0}', message));
	}
}
