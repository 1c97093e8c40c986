import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import { ruleNamed } from './rules/lookup.ts';
import { findTopic } from './rules/topics.ts';
import { findCourse } from './time/course.ts';
import { findMessageTimes } from './time/message-times.ts';

/** When the log shows that the fault of these lines was over; undefined if it does not. */
export function recoveredAt({ groups }: LogDigest, group: LogGroup): number | undefined {
	const topic = ruleNamed(group.line)?.topic;
	const ids = findTopic(topic)?.endedBy ?? [];
	const lastOf = (lines: readonly LogGroup[]): number => Math.max(...lines.map(({ last }) => last ?? Number.NaN));
	const end = lastOf(groups.filter(({ line }) => ids.includes(line)));
	const faults = groups.filter(({ line }) => ruleNamed(line)?.topic === topic && !ids.includes(line));
	// A transfer of the leadership can end within the same millisecond.
	const isLater = end > lastOf(faults) || (topic === 'no-leader' && end === lastOf(faults));
	return !group.isFatal && !ids.includes(group.line) && isLater ? end : undefined;
}

/** Whether the log goes on without these lines for longer than their period allows. */
export function hasStopped({ tail = [] }: LogDigest, { line }: LogGroup): boolean {
	const indexes = tail.flatMap(({ group }, index) => (group === line ? [index] : []));
	return indexes.length > 0 && findCourse(tail, indexes, findMessageTimes(tail, {})).hasEnded;
}
