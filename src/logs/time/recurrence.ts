/** The latest unbroken series of an error. Times are in milliseconds. */
export interface Series {
	readonly first: number;
	readonly last: number;
	/** Lines that are logged together are one attempt. */
	readonly attempts: number;
	/** The usual time between two attempts; 0 for a single one. */
	readonly periodMs: number;
	/** After this time without a further line, the error has ended. */
	readonly endsAt: number;
}

/** Lines that are closer than this belong to one attempt. Quorum default. */
export const attemptMs = 400;
/** The period follows from this many of the last attempts. */
export const keptAttempts = 8;
/** For a request that is still waiting for its timeout, and for the time that it takes to collect a log. */
const slackMs = 10_000;
/** Clients of Kubernetes retry at least this often. A longer pause is a part of a series only if it is regular. */
export const retryMs = 60_000;
/** The slowest loops, such as the back-off of a container and the garbage collection of images, take five minutes. */
const slowestLoopMs = 400_000;
/** A back-off doubles, with some jitter. */
const growth = 2.5;

/** Undefined without times. */
export function findSeries(times: readonly number[]): Series | undefined {
	const sorted = times.toSorted((a, b) => a - b);
	const last = sorted.at(-1);
	if (last === undefined) {
		return undefined;
	}
	const attempts: number[] = [];
	for (const time of sorted) {
		if (time - (attempts.at(-1) ?? -Infinity) >= attemptMs) {
			attempts.push(time);
		}
	}
	const allGaps = attempts.slice(1).map((time, index) => time - (attempts[index] ?? time));
	const start = allGaps.findLastIndex((_, index) => isPause(allGaps, index)) + 1;
	const gaps = allGaps.slice(start).slice(-keptAttempts);
	const periodMs = gaps.toSorted((a, b) => a - b)[Math.floor(gaps.length / 2)] ?? 0;
	const longestMs = Math.max(2 * periodMs, 2 * (gaps.at(-1) ?? 0), ...gaps);
	const first = attempts[start] ?? last;
	const endsAt = last + Math.min(longestMs, slowestLoopMs) + slackMs;
	return { first, last, attempts: attempts.length - start, periodMs, endsAt };
}

/** Whether the gap separates two incidents. */
function isPause(gaps: readonly number[], index: number): boolean {
	const gap = gaps[index] ?? 0;
	const isLike = (other: number | undefined): boolean =>
		other === undefined ? gaps.length === 1 : gap <= growth * other && other <= growth * gap;
	return gap > slowestLoopMs || (gap > retryMs + slackMs && !isLike(gaps[index - 1]) && !isLike(gaps[index + 1]));
}
