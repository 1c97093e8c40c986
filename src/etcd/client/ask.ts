import type { Probe, Reply } from '../../model/facts.ts';
import { isAnswered } from '../../model/reply.ts';
import type { MemberClient } from './member-client.ts';
import { waitAtMost } from '../../base/node/wait.ts';
import { ProbeError } from '../../net/request-failure.ts';

/** Sends one request to one member: its answer, or why there is none. Throws errors other than `ProbeError`. */
export async function reply<T>(client: Pick<MemberClient, 'endpoint'>, question: () => Promise<T>): Promise<Reply<T>> {
	const { endpoint } = client;
	try {
		return { endpoint, answer: await question() };
	} catch (error) {
		if (error instanceof ProbeError) {
			return { endpoint, silence: error.silence };
		}
		throw error;
	}
}

export function askAll<T, Client extends Pick<MemberClient, 'endpoint'> = MemberClient>(
	clients: readonly Client[],
	question: (client: Client) => Promise<T>,
): Promise<Reply<T>[]> {
	return Promise.all(clients.map(client => reply(client, () => question(client))));
}

/**
 * The replies that arrive within `graceMs` after the first answer, so that one member cannot delay the others. A closed
 * port is faster than any answer, so it does not start the grace period.
 */
export async function gather<T>(
	pending: readonly Promise<Reply<T>>[],
	graceMs: number,
	signal: AbortSignal,
): Promise<Reply<T>[]> {
	const settled: Reply<T>[] = [];
	const all = Promise.all(pending.map(async promise => settled.push(await promise)));
	await Promise.race(pending.map(async promise => isAnswered(await promise) || all));
	await waitAtMost(all, graceMs, signal);
	return [...settled];
}

export function onceForRun<T>(ask: Probe<T>): Probe<T> {
	let asked: Promise<T> | undefined;
	return (...args) => (asked ??= ask(...args));
}
