import { findHealthReply } from '../../model/health-pages.ts';
import { failedReplies, isAnswered } from '../../model/reply.ts';
import type { Held } from './held-facts.ts';
import type { Judgment } from './judge-current.ts';
import type { DetailsRequest } from './poller.ts';

/** The pause between two polls. With a poll and a look at the details, a member that has ended is shown within 3 s. */
export const pauseMs = 1500;
/** The time between two reads of the metrics, and the length of a sampling window. */
export const windowMs = 10_000;
/** All details are read this often. Those of a cluster's problems are read each minute, to see them end. */
const allMs = 300_000;
const routineMs = 60_000;
/** Enough for a restart of each member. Each further read within `allMs` doubles the pause before the next. */
const burst = 12;
const shortestPauseMs = 1000;
const longestPauseMs = 30_000;

export type DueDetails = Pick<DetailsRequest, 'reason' | 'watchesPauses'>;

/** Decides when the details of a cluster are read, so that one that flaps gets little load. Times are those of `Date.now`. */
export class Rhythm {
	#starts: number[] = [];
	#isStarting = true;
	#retries = 0;

	/** The read that is due now, which then counts as started. `judgment` is the last one. */
	takeDue(held: Held, judgment: Judgment | undefined, now: number): DueDetails | undefined {
		this.#starts = this.#starts.filter(at => at <= now && now - at < allMs);
		const count = this.#starts.length;
		const pause = count < burst ? 0 : Math.min(longestPauseMs, shortestPauseMs * 2 ** (count - burst + 1));
		const due = now - (this.#starts.at(-1) ?? -Infinity) >= pause ? this.#findDue(held, judgment, now) : undefined;
		this.#isStarting = false;
		if (due) {
			this.#starts.push(now);
		}
		return due;
	}

	#findDue(held: Held, judgment: Judgment | undefined, now: number): DueDetails | undefined {
		const { details, allAt = -Infinity } = held;
		const isAllDue = now - allAt >= allMs;
		if (!details) {
			return { reason: isAllDue ? 'all' : 'change', watchesPauses: false };
		}
		const awaits = judgment?.held.details?.at === details.at ? judgment.awaits : undefined;
		if (awaits) {
			return { reason: 'cause', watchesPauses: awaits === 'window' };
		}
		if (!lacksStatuses(held)) {
			this.#retries = 0;
		} else if (now - details.at >= Math.min(allMs, windowMs * 2 ** this.#retries)) {
			this.#retries++;
			return { reason: 'change', watchesPauses: false };
		}
		const wanted = judgment?.wanted ?? [];
		const reason = isAllDue ? 'all' : 'routine';
		// The user can have changed something while no view was visible. A diagnosis has just read it all.
		if (this.#isStarting && (isAllDue || details.names.length > 0)) {
			return { reason, watchesPauses: false };
		}
		if ((isAllDue || wanted.length > 0) && now - details.at >= routineMs) {
			return { reason, watchesPauses: isAllDue || wanted.includes('pauses') };
		}
		return undefined;
	}
}

/** Whether etcdctl gave no status of a member that runs, as happens while a control plane recovers. */
function lacksStatuses({ facts, gaps, newest }: Held): boolean {
	const pages = failedReplies(facts.statuses ?? []).flatMap(status => findHealthReply(facts, status) ?? []);
	const hasFailed = facts.etcdAccess?.steps.some(({ route, outcome }) => route === 'exec' && outcome === 'failed');
	return !newest?.facts.statuses && (pages.some(isAnswered) || hasFailed === true || gaps.etcdAccess !== undefined);
}
