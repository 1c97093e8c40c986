import { findRecurringErrors } from '../../../logs/recurring-errors.ts';
import type { LoggedError } from '../lead-source.ts';

/** The kubelet logs these whenever a container or the API server fails. */
const followsFromOthers = /CrashLoopBackOff|mirror pod/;

/** The errors of a log that recur. A program that keeps ending also repeats the harmless errors of each start. */
export function readLogErrors(
	lines: readonly string[],
	reading: Parameters<typeof findRecurringErrors>[1],
): Pick<LoggedError, 'line' | 'count' | 'first' | 'isSymptom'>[] {
	const all = findRecurringErrors(lines, reading).filter(({ line }) => !followsFromOthers.test(line));
	return all
		.filter(({ isFatal, reason }) => isFatal || reason !== undefined || !all.some(each => each.isFatal))
		.map(({ line, count, first, reason }) => ({
			line,
			count,
			first,
			isSymptom: reason?.isSymptom || reason?.isOfClient,
		}));
}
