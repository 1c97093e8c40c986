import type { Run } from '../../app/diagnosis.ts';
import type { Held } from '../../app/live/held-facts.ts';
import type { Collected } from '../../engine/collect.ts';
import type { App } from '../app.ts';
import { openManifests, type Manifests } from '../files/manifests.ts';
import { readRunSettings } from '../settings.ts';
import { sourceOf, type Cluster } from './cluster.ts';
import { Follower, type FollowerHost } from './follower.ts';
import { openPoller } from './pollers.ts';
import { describeCluster } from './restore.ts';
import { judgePoll, resume, type Earlier, type Poll } from './take-poll.ts';

export interface PollListener extends Pick<FollowerHost, 'onTick' | 'onProblem'> {
	earlier(): Earlier;
	/** Differs after each change of the files of the cluster. */
	filesVersion(): number;
	onPoll(poll: Poll, fresh: Collected, hasPoll: boolean): void;
}

/** Keeps the state of a cluster current until `signal` is aborted. */
export function keepPolling(app: App, cluster: Cluster, listener: PollListener, signal: AbortSignal): Promise<void> {
	// A search of the workspace is too slow for each judgment.
	let files: { readonly version: number; readonly manifests: Manifests } | undefined;
	const openFiles = async () => {
		const version = listener.filesVersion();
		return (files = { version, manifests: await openManifests(app, cluster.key) });
	};
	const place = async (run: Run) => {
		const { manifests } = files?.version === listener.filesVersion() ? files : await openFiles();
		return manifests.place(run, sourceOf(cluster));
	};
	const show = async (held: Held, fresh: Collected, hasPoll: boolean): Promise<Poll> => {
		const version = listener.filesVersion();
		const judge = { about: describeCluster(cluster), place, signal };
		const poll = await judgePoll(listener.earlier(), { held, fresh, now: Date.now() }, judge);
		signal.throwIfAborted();
		if (version !== listener.filesVersion()) {
			// Its findings can be at old places.
			return show(held, fresh, hasPoll);
		}
		listener.onPoll(poll, fresh, hasPoll);
		return poll;
	};
	return new Follower(resume(listener.earlier()).held, {
		signal,
		show,
		onTick: listener.onTick,
		onProblem: listener.onProblem,
		open: () => openPoller(app, cluster),
		readFiles: async inTime => (await openFiles()).manifests.readForDiagnosis(inTime),
		timeoutMs: () => readRunSettings().timeoutMs,
		bug: error => app.log.failure(error),
	}).run();
}
