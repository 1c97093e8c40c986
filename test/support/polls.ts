import { defaultSettings } from '../../src/engine/check.ts';
import { clusterStateOf } from '../../src/vscode/clusters/cluster-state.ts';
import { nothingKnown } from '../../src/vscode/clusters/knowledge.ts';
import { takePoll, type Poll } from '../../src/vscode/clusters/take-poll.ts';
import type { SessionRun } from '../../src/vscode/session.ts';

export const source = { key: 'prod', name: 'prod', kind: 'connection', skipVerify: false } as const;

/** A run in a workspace without files. */
export function withoutFiles(run): SessionRun {
	return { ...run, source, judged: run.report, files: new Map() };
}

/** Takes polls like the model of a cluster in the editor. Each has its time in the fact `now`. */
export async function takePolls(diagnosis, polls, earlier?: Poll): Promise<Poll> {
	const judge = {
		about: { ...source, settings: defaultSettings },
		signal: new AbortController().signal,
		place: async run => withoutFiles(run),
	};
	let poll = earlier;
	for (const facts of polls) {
		poll = await takePoll({ diagnosis, poll }, { facts, gaps: {} }, Date.now(), judge);
	}
	return poll;
}

/** What the views show after these polls. */
export async function stateAfter(diagnosis, ...polls) {
	return clusterStateOf({ ...nothingKnown, isLive: true, diagnosis, poll: await takePolls(diagnosis, polls) });
}
