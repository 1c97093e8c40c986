import type { CheckSettings } from '../../engine/check.ts';
import { confirmLive, type Confirmed } from '../../engine/confirm-live.ts';
import type { FactName, Facts } from '../../model/facts.ts';
import { resourceNames } from '../../model/kubernetes-resources.ts';
import { answersOf } from '../../model/reply.ts';
import { withHistory } from '../../report/since.ts';
import type { CommandAccess } from '../command-writer.ts';
import type { Run } from '../diagnosis.ts';
import { judgeWithoutSecrets } from '../judge.ts';
import { describeUnkept, tryToKeep, withNotes, type Unkept } from '../states/keep-state.ts';
import { StateReader } from '../states/state-reader.ts';
import { findReadingTime, listNames, readHeldFacts, type Held } from './held-facts.ts';
import { addAgeOfHosts } from './held-hosts.ts';
import { describeSituation, readApiState, readPageStates, readPodStates, readStatusStates } from './situation.ts';

/** A change this long after the start of a diagnosis can still belong to the outage that it saw. */
const sameOutageMs = 30_000;
/** A database size that has changed by this share is judged again. */
const sizeStep = 0.05;
/** Time alone can begin or end a finding. */
const agingMs = 30_000;

/** The live view stores a state this often. Quorum default. */
const keepingMs = 300_000;

export interface About {
	readonly name: string;
	readonly skipVerify: boolean;
	readonly settings: CheckSettings;
	/** For the commands in steps. */
	readonly access?: CommandAccess | undefined;
	/** Whether states are stored on this machine, and compared. */
	readonly keepsStates?: boolean;
}

/** The report of held facts. */
export interface Judgment extends Omit<Confirmed, 'report'> {
	readonly held: Held;
	/** Before the findings were placed. */
	readonly report: Run['report'];
	/** When the judging began, and how long it took. */
	readonly at: number;
	readonly tookMs: number;
	/** When the live view last stored a state, and what of it was not stored. */
	readonly kept?: (Unkept & { readonly at: number }) | undefined;
	readonly reader?: StateReader;
}

/**
 * The time from which the facts are to be judged again. Judging a large cluster is slow, so changing objects may use a
 * fifth of the time, and metrics and time alone half a percent.
 */
export function findJudgingTime({ held: before, at, tookMs }: Judgment, held: Held): number {
	if (outline(held) !== outline(before) || hasOtherSizes(before.facts, held.facts)) {
		return 0;
	}
	if (resourceNames.some(name => held.facts[name] !== before.facts[name])) {
		return at + Math.min(5 * tookMs, 10_000);
	}
	const isOther = listNames(held.facts).some(
		name =>
			!held.renewedAt[name] && name !== 'series' && name !== 'presence' && held.facts[name] !== before.facts[name],
	);
	const waitMs = Math.min(200 * tookMs, 2 * agingMs);
	return at + Math.max(waitMs, isOther ? 0 : agingMs);
}

function outline({ facts, gaps, changes, details, windowAt }: Held): string {
	return JSON.stringify([
		changes,
		details?.at,
		windowAt,
		outlineHosts(facts),
		describeSituation(facts),
		listNames(gaps).sort(),
	]);
}

/** Changes when a host, or a program of it, is no longer held. */
function outlineHosts({ hosts }: Partial<Facts>): string | undefined {
	return hosts?.map(host => ('state' in host ? host.state.components.length : 0)).join();
}

function hasOtherSizes(...both: readonly Partial<Facts>[]): boolean {
	const [before = [], now = []] = both.map(({ statuses = [] }) =>
		answersOf(statuses)
			.toSorted((a, b) => a.endpoint.localeCompare(b.endpoint))
			.flatMap(({ answer }) => [answer.dbSizeBytes, answer.dbSizeInUseBytes]),
	);
	return before.some((bytes, index) => Math.abs((now[index] ?? 0) - bytes) > bytes * sizeStep);
}

/** A poll sees an outage from outside, so it adds nothing to the cause on the nodes until it sees a change. */
export function isExplainedOnNodes({ collected, report }: Run, { newest, facts }: Held): boolean {
	const { facts: polled = {}, since = Infinity } = newest ?? {};
	const members = [...readStatusStates(polled), ...readPageStates(polled)];
	return (
		collected.facts.hosts !== undefined &&
		outlineHosts(collected.facts) === outlineHosts(facts) &&
		(report.causes ?? []).length > 0 &&
		since < report.takenAt + sameOutageMs &&
		(members.some(({ process, isLeaderless, alarms }) => process !== 'runs' || isLeaderless || alarms) ||
			(readApiState(polled) ?? 'ready') !== 'ready' ||
			readPodStates(polled).some(({ isReady }) => !isReady))
	);
}

/** Judges the held facts like any run. `diagnosis` is the last one of the same cluster. */
export async function judgeHeld(
	held: Held,
	{ diagnosis, before }: { readonly diagnosis: Run | undefined; readonly before: Judgment | undefined },
	{ about, now, signal }: { readonly about: About; readonly now: number; readonly signal: AbortSignal },
): Promise<{ readonly run: Run; readonly judgment: Judgment }> {
	const [started, usage] = [performance.now(), process.cpuUsage()];
	const { settings, access } = about;
	const states = {
		baseline: diagnosis?.options?.states?.baseline,
		usesKept: about.keepsStates ?? false,
		readAt: (name: FactName) => findReadingTime(held, name),
		reader: before?.reader ?? new StateReader(),
	};
	const options = {
		only: [],
		...(access && { access }),
		...diagnosis?.options,
		ownFiles: held.ownFiles,
		settings,
		states,
	};
	const run = await judgeWithoutSecrets(readHeldFacts(held), about, options, held.at, signal);
	const { report: confirmed, ...open } = confirmLive(run.report, run.checks ?? [], run.collected, {
		earlier: before?.report,
		hasChanged: held.changes !== before?.held.changes,
		details: held.details?.at === before?.held.details?.at ? undefined : held.details?.names,
		hasWindow: held.windowAt !== undefined && held.windowAt !== before?.held.windowAt,
	});
	const { earlier = [], report: { refused, takenAt = 0 } = {} } = diagnosis ?? {};
	const history = earlier.map(({ report }) => report).filter(each => each.takenAt < takenAt);
	const report = withHistory(
		{ ...addAgeOfHosts(confirmed, run.collected.facts), ...(refused && { refused }) },
		history,
	);
	// On a busy machine, most of the time is spent waiting.
	const tookMs = Math.min(performance.now() - started, process.cpuUsage(usage).user / 1000);
	// While details are missing, the state would lack the faults that they show.
	const isDue = states.usesKept && held.details && !open.awaits && Math.abs(now - (before?.kept?.at ?? 0)) >= keepingMs;
	const kept = isDue ? { ...(await tryToKeep(run, signal)), at: now } : before?.kept;
	// Storing a state also deletes some.
	const reader = isDue ? new StateReader() : states.reader;
	const judgment = { ...open, held, report, at: now, tookMs, kept, reader };
	return { run: withNotes({ ...diagnosis, ...run, report }, kept ? describeUnkept(kept, run) : []), judgment };
}
