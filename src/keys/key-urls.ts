import { t } from '../base/localize.ts';
import { sleep } from '../base/node/wait.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import { calls } from '../etcd/client/calls.ts';
import type { Budget } from '../etcd/client/member-client.ts';
import type { Access } from '../net/access.ts';
import { ProbeError } from '../net/request-failure.ts';
import { clientsOf, givenUrls } from '../connect/connect.ts';

/** The URLs to try in order: the given ones, and first a last known member of the same cluster if none of them responds. */
export async function findKeyUrls(connection: Connection, access: Access, budget: Budget): Promise<string[]> {
	const given = await givenUrls(connection, budget);
	const { lastKnown, discover } = connection;
	// A token must not go to a member without TLS, either.
	const former = lastKnown?.urls.filter(
		url => !given.includes(url) && (access.acceptsPlainHttp ?? url.startsWith('https:')),
	);
	if (!lastKnown || !discover || !former?.length) {
		return given;
	}
	const { clientOf, close } = clientsOf(access, budget);
	const identify = async (url: string): Promise<string> => {
		const { clusterId } = await clientOf(url).call(calls.memberList);
		if (!given.includes(url) && clusterId !== lastKnown.clusterId) {
			throw new ProbeError('etcd', t('{0} now belongs to another cluster.', url));
		}
		return url;
	};
	try {
		// All are asked at once, because a member that hangs uses up the time limit.
		const [own, other] = [given, former].map(urls => Promise.any(urls.map(identify)).catch(noneResponded));
		const fallback = (await own) === undefined ? await other : undefined;
		return fallback === undefined ? given : [fallback, ...given];
	} finally {
		close();
	}
}

/** After another member has responded, the first one gets this long, so that a slow request is not repeated elsewhere. */
const graceMs = 500;

/** The first URL if it responds, or else the fastest of the others. */
export async function findResponding(
	urls: readonly string[],
	access: Access,
	budget: Budget,
): Promise<string | undefined> {
	const { clientOf, close } = clientsOf(access, budget);
	const ask = async (url: string, index: number): Promise<string> => {
		await clientOf(url).call(calls.memberList);
		await sleep(index === 0 ? 0 : graceMs, budget.signal);
		return url;
	};
	try {
		return await Promise.any(urls.map(ask)).catch(noneResponded);
	} finally {
		close();
	}
}

function noneResponded(error: unknown): undefined {
	if (!(error instanceof AggregateError)) {
		throw error;
	}
	return undefined;
}
