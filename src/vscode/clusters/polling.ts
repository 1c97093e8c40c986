import type { Run } from '../../app/diagnosis.ts';
import type { Held } from '../../app/live/held-facts.ts';
import { yieldToEventLoop } from '../../base/node/yielding.ts';
import type { Collected } from '../../engine/collect.ts';
import type { App } from '../app.ts';
import { openManifests, type Manifests } from '../files/manifests.ts';
import { followPlans } from '../findings/follow-plans.ts';
import type { SessionRun } from '../session.ts';
import { readRunSettings } from '../settings.ts';
import { sourceOf, type Cluster } from './cluster.ts';
import { remember } from './cluster-state.ts';
import { Follower } from './follower.ts';
import type { Knowledge } from './knowledge.ts';
import { openPoller } from './pollers.ts';
import { describeCluster } from './restore.ts';
import { forgetFacts, needsStoring, prepareForStoring, type StoredPoll } from './stored-poll.ts';
import { judgePoll, resume, type Poll } from './take-poll.ts';

/** The parts of a `ClusterModel` that polls read and change. */
export interface PolledModel {
	knowledge(): Knowledge;
	/** Differs after each change of the files of the cluster. */
	filesVersion(): number;
	/** Makes the state live for some seconds. */
	markSeen(run: SessionRun): void;
	publish(change: Partial<Knowledge>): void;
	store(run: SessionRun, kept: SessionRun): void;
}

/** Keeps the state of a cluster current until `signal` is aborted. */
export function keepPolling(app: App, cluster: Cluster, model: PolledModel, signal: AbortSignal): Promise<void> {
	// A search of the workspace is too slow for each judgment.
	let files: { readonly version: number; readonly manifests: Manifests } | undefined;
	const openFiles = async () => {
		const version = model.filesVersion();
		return (files = { version, manifests: await openManifests(app, cluster.key) });
	};
	const place = async (run: Run) => {
		const { manifests } = files?.version === model.filesVersion() ? files : await openFiles();
		return manifests.place(run, sourceOf(cluster));
	};
	const readPlans = followPlans(cluster.name, app.log);
	let stored: StoredPoll | undefined;
	const publish = (poll: Poll, fresh: Collected, hasPoll: boolean) => {
		const { run, held } = poll;
		if (hasPoll) {
			model.markSeen(run);
		}
		const plans = readPlans(run);
		const remembered = remember(model.knowledge(), { run, fresh, at: held.at, ...(plans && { plans }) });
		model.publish({
			poll,
			...remembered,
			...(hasPoll && { isConnecting: false, problem: undefined, waiting: undefined }),
		});
		if (needsStoring(stored, poll)) {
			stored = forgetFacts(poll);
			model.store(run, prepareForStoring(poll));
		}
	};
	const show = async (held: Held, fresh: Collected, hasPoll: boolean): Promise<Poll> => {
		const version = model.filesVersion();
		const judge = { about: describeCluster(cluster), place, signal };
		const poll = await judgePoll(model.knowledge(), { held, fresh, now: Date.now() }, judge);
		// The views draw at once, which must not add to the last time slice of the judgment.
		await yieldToEventLoop(signal);
		if (version !== model.filesVersion()) {
			// Its findings can be at old places.
			return show(held, fresh, hasPoll);
		}
		publish(poll, fresh, hasPoll);
		return poll;
	};
	return new Follower(resume(model.knowledge()).held, {
		signal,
		show,
		onTick: waiting => {
			// The rows of members without a status count the seconds.
			if (waiting || model.knowledge().poll?.members.some(({ version }) => version === undefined)) {
				model.publish(waiting ? { waiting } : {});
			}
		},
		onProblem: problem => model.publish({ problem, isLive: false, isConnecting: false, waiting: undefined }),
		open: () => openPoller(app, cluster),
		readFiles: async inTime => (await openFiles()).manifests.readForDiagnosis(inTime),
		timeoutMs: () => readRunSettings().timeoutMs,
		bug: error => app.log.failure(error),
	}).run();
}
