import { setTimeout } from 'node:timers/promises';
import type { Run } from '../../app/diagnose.ts';
import { judgePoll } from '../../app/live/judge-poll.ts';
import { messageOf } from '../../base/errors.ts';
import type { Collected } from '../../engine/collect.ts';
import { failedReplies } from '../../model/reply.ts';
import type { App } from '../app.ts';
import { readRunSettings } from '../settings.ts';
import { sourceOf, type Cluster } from './cluster.ts';
import { openPoller, type Poller } from './pollers.ts';

/** With the default time limit of 5 s, a member that hangs is shown within 7 s. */
const pauseMs = 2000;
/** After rejected credentials or an error on this machine, which a retry rarely fixes. */
const longPauseMs = 30_000;

export interface PollListener {
	/** Whether a poll that has not ended is better than what is shown. */
	wantsEarly(): boolean;
	onPoll(poll: Run, signal: AbortSignal): Promise<void>;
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
			const polled = await pollOnce(app, cluster, poller, listener, signal);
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
	cluster: Cluster,
	poller: Poller,
	listener: PollListener,
	signal: AbortSignal,
): Promise<Collected | undefined> {
	const { timeoutMs, checks: settings } = readRunSettings();
	const about = { ...sourceOf(cluster), secrets: poller.secrets, settings, takenAt: Date.now() };
	const report = async (collected: Collected) => {
		signal.throwIfAborted();
		await listener.onPoll(await judgePoll(collected, about, signal), signal);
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
