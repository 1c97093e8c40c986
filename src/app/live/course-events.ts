import { t } from '../../base/localize.ts';
import type { CourseMemory, Leader, TimelineEntry } from '../../model/course.ts';
import { findLeader, readAlarms } from './course-results.ts';
import type { Judged } from './course-troubles.ts';

export interface FollowedEvents extends Pick<CourseMemory, 'leader' | 'alarms'> {
	readonly entries: readonly TimelineEntry[];
}

/** Elections, and alarms that were raised or disarmed. */
export function followEvents(memory: CourseMemory, now: Judged): FollowedEvents {
	const { at, facts } = now;
	const [leader, alarms] = [findLeader(facts), readAlarms(facts)];
	return {
		leader: leader ? { value: leader, at } : memory.leader,
		alarms: alarms ? { value: alarms, at } : memory.alarms,
		entries: [...listElections(memory, leader, now), ...listAlarmChanges(memory, alarms, now)],
	};
}

/** A single member elects itself at each start, which says nothing. */
function listElections({ leader: before }: CourseMemory, leader: Leader | undefined, now: Judged): TimelineEntry[] {
	if (!before || !leader || now.report.members.length === 1) {
		return [];
	}
	const { id, name, term = Infinity } = before.value;
	const start = now.dateChange(before.at);
	if (id && leader.id ? leader.id !== id : leader.name !== name) {
		return [{ kind: 'election', text: t('{0} was elected leader instead of {1}', leader.name, name), ...start }];
	}
	return (leader.term ?? 0) > term
		? [{ kind: 'election', text: t('{0} was elected leader again', name), ...start }]
		: [];
}

function listAlarmChanges(
	{ alarms: before }: CourseMemory,
	alarms: readonly string[] | undefined,
	now: Judged,
): TimelineEntry[] {
	const earlier = before?.value ?? [];
	const texts = alarms && [
		...alarms.filter(alarm => !earlier.includes(alarm)).map(alarm => t('Alarm {0} was raised', alarm)),
		...earlier.filter(alarm => !alarms.includes(alarm)).map(alarm => t('Alarm {0} was disarmed', alarm)),
	];
	return (texts ?? []).map(text => ({ kind: 'alarm', text, ...now.dateChange(before?.at) }));
}
