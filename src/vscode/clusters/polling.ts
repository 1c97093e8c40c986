import { setTimeout } from 'node:timers/promises';
import { messageOf } from '../../base/errors.ts';
import type { Collected } from '../../engine/collect.ts';
import { withoutSecrets } from '../../engine/redact.ts';
import { failedReplies } from '../../model/reply.ts';
import type { App } from '../app.ts';
import { readRunSettings } from '../settings.ts';
import type { Cluster } from './cluster.ts';
import { openPoller, type Poller } from './pollers.ts';

/** With the default time limit of 5 s, a member that hangs is shown within 7 s. */
const pauseMs = 2000;
/** After rejected credentials or an error on this machine, which a retry rarely fixes. */
const longPauseMs = 30_000;

export interface PollListener {
	/** Whether a poll that has not ended is better than what is shown. */
	wantsEarly(): boolean;
	/** Gets the facts without secrets, and the time at which the poll began. */
	onPoll(polled: Collected, takenAt: number): Promise<void>;
	onProblem(problem: string): void;
}

/** Polls a cluster until `signal` is aborted. */
export async function keepPolling(
	app: App,
	cluster: Cluster,
	listener: PollListener,
	signal: AbortSignal,
): Promise<void> {
	let poller: Poller | undefined;
	let logged: string | undefined;
	while (!signal.aborted) {
		let isHopeless = true;
		try {
			poller ??= await openPoller(app, cluster);
			if (!poller || signal.aborted) {
				break;
			}
			const polled = await pollOnce(app, poller, listener, signal);
			isHopeless = polled !== undefined && isRejected(polled);
			logged = undefined;
		} catch (error) {
			if (!signal.aborted && logged !== messageOf(error)) {
				logged = messageOf(error);
				app.log.failure(error);
				listener.onProblem(logged);
			}
		}
		// Rejects only if the signal ends the loop.
		await setTimeout(isHopeless ? longPauseMs : pauseMs, undefined, { signal }).catch(() => undefined);
	}
	poller?.close();
}

async function pollOnce(
	app: App,
	poller: Poller,
	listener: PollListener,
	signal: AbortSignal,
): Promise<Collected | undefined> {
	const { timeoutMs } = readRunSettings();
	const takenAt = Date.now();
	const report = async (collected: Collected) => {
		signal.throwIfAborted();
		await listener.onPoll(withoutSecrets(collected, poller.secrets), takenAt);
	};
	let early: Promise<void> | undefined;
	const onMembers = (soFar: Collected) => {
		if (listener.wantsEarly()) {
			early ??= report(soFar).catch(error => (signal.aborted ? undefined : app.log.failure(error)));
		}
	};
	const collected = await poller.poll({ timeoutMs, signal, onMembers, bug: error => app.log.bug(error) });
	await early;
	if (collected) {
		await report(collected);
	}
	return collected;
}

function isRejected({ facts: { statuses = [] } }: Collected): boolean {
	const rejected = failedReplies(statuses).filter(({ silence }) => silence.stage === 'authentication');
	return statuses.length > 0 && rejected.length === statuses.length;
}
