import { atOnce } from '../../base/at-once.ts';
import { t } from '../../base/localize.ts';
import type { ChangeEntry, Course, CourseMemory, Trouble } from '../../model/course.ts';
import type { Run } from '../diagnosis.ts';
import { describingChanges } from '../states/add-changes.ts';
import { toChangeEntry } from '../states/change-words.ts';
import { compareGroups } from '../states/compare-groups.ts';

const maxEntries = 100;
/** One command can change thousands of objects. */
const maxAtOnce = 10;
const maxDescribed = 200;

/** Adds what has changed since the last sighting, and the suspect changes of the report, which can be from before the first one. */
export function followChanges(
	{ changes, memory }: Course,
	{ state, changes: suspects = [], collected: { facts }, report }: Run,
): Pick<Course, 'changes'> & Pick<CourseMemory, 'groups'> {
	const fresh = (state?.groups ?? []).filter(({ name, readAt }) => readAt >= (memory.groups.get(name)?.readAt ?? 0));
	const differences = fresh.flatMap(group => {
		const earlier = memory.groups.get(group.name);
		return earlier && earlier !== group ? atOnce(compareGroups(earlier, group)) : [];
	});
	// An autoscaler would fill the timeline.
	const found = atOnce(describingChanges(differences.slice(0, maxDescribed), facts, state?.sources ?? [])).filter(
		({ isRoutine, difference }) => !isRoutine || !difference.before,
	);
	const more = found.length - maxAtOnce;
	const text =
		differences.length > maxDescribed ? t('Many more objects changed') : t('{0} more {0|change|changes}', more);
	const entries: ChangeEntry[] = [
		...found.slice(0, maxAtOnce).map(change => toChangeEntry(change, report.takenAt)),
		...(more > 0 ? [{ id: `more ${report.takenAt}`, kind: 'change', text, at: report.takenAt } as const] : []),
		...suspects.flatMap(({ inTimeline }) => inTimeline),
	];
	const added = entries.filter(
		(entry, index) => ![...changes, ...entries.slice(0, index)].some(({ id }) => id === entry.id),
	);
	return {
		changes: added.length === 0 ? changes : [...changes, ...added].slice(-maxEntries),
		groups: new Map([...memory.groups, ...fresh.map(group => [group.name, group] as const)]),
	};
}

/** A workload that someone has deleted was not repaired. The timeline has its deletion. */
export function wasDeleted({ objects, start }: Trouble, changes: readonly ChangeEntry[]): boolean {
	return changes.some(({ deleted, at }) => deleted !== undefined && at >= start.at && objects.includes(deleted));
}
