import { patientTimeout } from '../../base/node/patient-timeout.ts';
import { isDown, isPortClosed } from '../../etcd/analysis/quorum.ts';
import { reply } from '../../etcd/client/ask.ts';
import { calls } from '../../etcd/client/calls.ts';
import { MemberClient } from '../../etcd/client/member-client.ts';
import type { Facts, RequestFailure } from '../../model/facts.ts';
import { failedReplies, isAnswered } from '../../model/reply.ts';
import type { Access } from '../../net/access.ts';
import { ProbeError } from '../../net/request-failure.ts';
import type { ReadHost } from './poller.ts';

/**
 * The members that have used up the time limit of a poll. Later polls repeat their failure without waiting, so that they show
 * a second failure at once. Meanwhile, one request at a time waits for each of them.
 */
export class OverdueMembers {
	readonly #failures = new Map<string, RequestFailure>();
	readonly #asking = new Set<string>();
	readonly #closed = new AbortController();

	accessFor(url: string, access: Access): Access {
		const failure = this.#failures.get(url);
		return failure ? { ...access, dial: () => Promise.reject(new ProbeError(failure.stage, failure.message)) } : access;
	}

	/** Call it with the statuses of each poll. */
	follow(statuses: Facts['statuses'], hasTimedOut: boolean, access: Access, host: ReadHost): void {
		const silent = failedReplies(statuses).filter(each => isDown(each) && !isPortClosed(each));
		for (const { endpoint, silence } of host.signal.aborted ? [] : silent) {
			if (hasTimedOut || this.#failures.has(endpoint)) {
				this.#failures.set(endpoint, silence);
				this.#ask(endpoint, access, host).catch(error => host.bug(error));
			}
		}
	}

	close(): void {
		this.#closed.abort();
	}

	async #ask(url: string, access: Access, { timeoutMs, signal }: ReadHost): Promise<void> {
		if (this.#asking.has(url)) {
			return;
		}
		const budget = { timeoutMs, signal: AbortSignal.any([signal, this.#closed.signal, patientTimeout(timeoutMs)]) };
		const client = new MemberClient(url, access, budget);
		this.#asking.add(url);
		try {
			const status = await reply(client, () => client.call(calls.status));
			if (isAnswered(status) || !budget.signal.aborted || !isDown(status)) {
				this.#failures.delete(url);
			}
		} finally {
			this.#asking.delete(url);
			client.close();
		}
	}
}
