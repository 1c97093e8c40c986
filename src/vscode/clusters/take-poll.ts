import type { Run } from '../../app/diagnosis.ts';
import { appendPoll } from '../../app/live/append-poll.ts';
import type { CurrentFacts } from '../../app/live/current-facts.ts';
import { chooseFacts, judgeCurrent, needsJudging, type About } from '../../app/live/judge-current.ts';
import type { Collected } from '../../engine/collect.ts';
import { summarizeMembers } from '../../model/members.ts';
import { findNewestTime } from '../../model/series.ts';
import type { SessionRun } from '../session.ts';

/** A cluster after its latest poll. */
export interface Poll {
	/** The facts of the poll, with the series of all polls. */
	readonly polled: Collected;
	/** The facts that hold now, and their report. */
	readonly run: SessionRun;
	/** The facts from which that report was made: the same object until they are judged again. */
	readonly judgedFacts: CurrentFacts;
	/** The time of the diagnosis that the poll followed. */
	readonly diagnosedAt: number | undefined;
	readonly seenAt: number;
}

export interface PollJudge {
	readonly about: About;
	readonly signal: AbortSignal;
	/** Puts the findings on the files of the cluster. */
	place(run: Run): Promise<SessionRun>;
}

/** Appends a poll to what is known, and judges the facts that then hold unless they are as before. */
export async function takePoll(
	{ diagnosis, poll }: { readonly diagnosis: SessionRun | undefined; readonly poll: Poll | undefined },
	facts: Collected,
	takenAt: number,
	judge: PollJudge,
): Promise<Poll> {
	// A stored poll has its own series.
	const polled = appendPoll(poll?.polled ?? facts, facts, takenAt);
	const current = chooseFacts(diagnosis, polled);
	const diagnosedAt = diagnosis?.report.takenAt;
	const before =
		poll && poll.diagnosedAt === diagnosedAt ? poll : diagnosis && { run: diagnosis, judgedFacts: diagnosis.collected };
	const taken = { polled, diagnosedAt, seenAt: Date.now() };
	if (before && !needsJudging(before.judgedFacts, current)) {
		return { ...taken, run: withNewerFacts(before.run, current), judgedFacts: before.judgedFacts };
	}
	const run = await judge.place(await judgeCurrent(current, diagnosis, judge.about, judge.signal));
	return { ...taken, run: { ...run, source: diagnosis?.source ?? run.source }, judgedFacts: current };
}

/** The poll without the facts and members of the diagnosis, which is stored by itself. */
export function keepOwnFacts({ run, polled }: Poll): SessionRun {
	const report = { ...run.report, takenAt: findNewestTime(polled.facts), members: summarizeMembers(polled.facts) };
	return { ...run, collected: polled, report };
}

/** Keeps the findings and their places, and shows the newest sizes. */
export function withNewerFacts(run: SessionRun, { facts, gaps }: Collected): SessionRun {
	const members = summarizeMembers(facts);
	return { ...run, collected: { facts, gaps }, report: { ...run.report, members }, judged: { ...run.judged, members } };
}
