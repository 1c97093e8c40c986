import type { LogDigest, LogMessage } from '../../model/log-facts.ts';
import { findCourse } from './course.ts';
import { findMessageTimes } from './message-times.ts';

const minRuns = 3;

/** The indexes of each kind of message that passes the test, if it is logged once in each of several runs that go on. */
function findRepeated(messages: readonly LogMessage[], test: (message: LogMessage) => boolean): number[][] {
	const indexes = messages.flatMap((message, index) => (test(message) ? [index] : []));
	if (indexes.length === 0) {
		return [];
	}
	const times = findMessageTimes(messages, {});
	return [...Map.groupBy(indexes, index => messages[index]?.group).values()].filter(own => {
		const { count, periodMs, hasEnded } = findCourse(messages, own, times);
		return count >= minRuns && periodMs !== undefined && !hasEnded;
	});
}

/** If the log ends early in one more start of a loop, the index of that start: the run before it shows what is wrong. */
export function findUnfinishedStart(messages: readonly LogMessage[]): number | undefined {
	const lasts = findRepeated(messages, ({ phase }) => phase === 'start').flatMap(own => own.slice(-1));
	const index = Math.min(...lasts);
	return lasts.length > 0 && messages.slice(index).every(({ phase }) => phase !== 'ready') ? index : undefined;
}

/** A start proves nothing if the earlier runs started as well, and then ended with the same error. */
export function withRepeatedExits(log: LogDigest): LogDigest {
	const { tail = [] } = log;
	const exits = findRepeated(tail, ({ level, isBeforeStart }) => level === 'fatal' && isBeforeStart === true);
	if (exits.length === 0 || findRepeated(tail, ({ phase }) => phase === 'ready').length === 0) {
		return log;
	}
	const indexes = exits.flat();
	const names = new Set(indexes.map(index => tail[index]?.group));
	const reopen = <T extends { readonly isBeforeStart?: true }>({ isBeforeStart: _, ...open }: T) => open;
	return {
		...log,
		tail: tail.map((message, index) => (indexes.includes(index) ? reopen(message) : message)),
		groups: log.groups.map(group => (names.has(group.line) ? reopen(group) : group)),
		otherErrors: log.otherErrors.map(group => (names.has(group.line) ? reopen(group) : group)),
	};
}
