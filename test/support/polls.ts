import { addReading } from '../../src/app/live/add-reading.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { clusterStateOf } from '../../src/vscode/clusters/cluster-state.ts';
import { nothingKnown } from '../../src/vscode/clusters/knowledge.ts';
import { judgePoll, resume, takePoll, type Poll } from '../../src/vscode/clusters/take-poll.ts';
import type { SessionRun } from '../../src/vscode/session.ts';

export const source = { key: 'prod', name: 'prod', kind: 'connection', skipVerify: false } as const;

/** A run in a workspace without files. */
export function withoutFiles(run): SessionRun {
	return { ...run, source, judged: run.report, files: new Map() };
}

export function judgeWithoutFiles(settings = defaultSettings, signal = new AbortController().signal) {
	return { about: { ...source, settings }, signal, place: async run => withoutFiles(run) };
}

/**
 * Takes polls like the model of a cluster in the editor. Each has its time in the fact `now`. One with `snapshots`, such as
 * `factsOf()`, also brings the details, and so gives steps.
 */
export async function takePolls(diagnosis, polls, earlier?: Poll): Promise<Poll> {
	let poll = earlier;
	for (const facts of polls) {
		poll = await takePoll({ diagnosis, poll }, { facts, gaps: {} }, Date.now(), judgeWithoutFiles());
	}
	return poll;
}

/** Takes readings of any kind, and judges after each. Returns the poll after each one. */
export async function takeReadings(diagnosis, readings, earlier?: Poll): Promise<Poll[]> {
	const polls: Poll[] = [];
	for (const each of readings) {
		const known = { diagnosis, poll: polls.at(-1) ?? earlier };
		const fresh = { gaps: {}, ...each };
		const held = addReading(resume(known).held, fresh);
		polls.push(await judgePoll(known, { held, fresh, now: held.at }, judgeWithoutFiles()));
	}
	return polls;
}

/** What the views show after these polls. */
export async function stateAfter(diagnosis, ...polls) {
	return clusterStateOf({ ...nothingKnown, isLive: true, diagnosis, poll: await takePolls(diagnosis, polls) });
}
