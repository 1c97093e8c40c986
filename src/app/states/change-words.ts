import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { ChangeEntry } from '../../model/course.ts';
import type { LeadItem } from '../../model/shapes/lead-shape.ts';
import { subjectKey } from '../../model/subject.ts';
import { formatClock } from '../../report/page/course-words.ts';
import { findChangeTime } from './compare-groups.ts';
import type { Described, Difference } from './state-source.ts';

/** A difference that matters. `alike` has it on each node, the first included. */
export interface FoundChange extends Described {
	readonly difference: Difference;
	readonly alike: readonly Difference[];
	readonly at: number | undefined;
}

const maxFieldsInText = 3;
const maxFields = 20;

/** The same difference on several nodes is one change. Of two descriptions of one object, that with fields stays. */
export function joinChanges(described: readonly (Described & { readonly difference: Difference })[]): FoundChange[] {
	const keyOf = ({ subject, difference }: (typeof described)[number]): string => `${subject} ${difference.node}`;
	const detailed = new Set(described.filter(({ fields }) => fields.length > 0).map(keyOf));
	const useful = described.filter(each => each.fields.length > 0 || !detailed.has(keyOf(each)));
	const groups = Map.groupBy(useful, ({ subject, fields, difference }) =>
		JSON.stringify([subject, fields, nameEvent(difference)]),
	);
	return [...groups.values()].flatMap(same => {
		const alike = [...new Map(same.map(({ difference }) => [difference.node, difference])).values()];
		const times = alike.flatMap(each => findChangeTime(each) ?? []);
		return same.slice(0, 1).map(first => ({ ...first, alike, at: times.length > 0 ? Math.min(...times) : undefined }));
	});
}

function nameEvent({ before, after }: Difference): NonNullable<LeadItem['event']> {
	return before && after ? 'changed' : after ? 'created' : 'deleted';
}

/** Such as "14:02, kubectl-edit: Service kube-system/kube-dns, clusterIP 10.96.0.10 → 10.109.207.114". */
export function toChangeItem(change: FoundChange, now: number): LeadItem {
	const { difference, alike, fields, at } = change;
	const { item, since } = difference;
	const nodes = alike.flatMap(({ node }) => node ?? []);
	const by = findWriter(change);
	const when = at === undefined ? t('After {0}', formatClock(since, now)) : formatClock(at, now);
	const what = describeChange(change);
	const writer = by !== undefined && !isOneWrite(change) ? t('last by {0}', by) : by;
	return {
		text: writer === undefined ? t('{0}: {1}', when, what) : t('{0}, {1}: {2}', when, writer, what),
		subjects: [item.name],
		event: nameEvent(difference),
		...(nodes.length > 0 && { nodes }),
		...(at === undefined ? { since: Math.round(since) } : { at: Math.round(at) }),
		...(by !== undefined && { by }),
		...(fields.length > 0 && { fields: fields.slice(0, maxFields).map(({ text: _text, ...field }) => field) }),
	};
}

/** A change without a time of its own was found at `now`. */
export function toChangeEntry(change: FoundChange, now: number): ChangeEntry {
	const { difference, at } = change;
	const { object } = difference.item;
	const [what, by] = [describeChange(change), findWriter(change)];
	const subject = object && !difference.after && ({ ...object, kind: 'object', kindName: object.kind } as const);
	const withWriter = (name: string): string =>
		isOneWrite(change) ? t('{0} (by {1})', what, name) : t('{0} (last by {1})', what, name);
	return {
		id: `${at ?? difference.item.uid ?? ''} ${what}`,
		kind: 'change',
		text: by === undefined ? what : withWriter(by),
		...(at === undefined ? { at: now, after: difference.since } : { at }),
		...(subject && { deleted: subjectKey(subject) }),
	};
}

/** The API server records a client without a name as "unknown". Without a time, the last writer is that of an earlier change. */
function findWriter({ at, difference: { after } }: FoundChange): string | undefined {
	return at === undefined || after?.by === 'unknown' ? undefined : after?.by;
}

/** Only the last writer of an object is known. Others can have changed some of its fields before. */
function isOneWrite({ fields, difference: { before, after } }: FoundChange): boolean {
	const generations = (after?.generation ?? NaN) - (before?.generation ?? NaN);
	return fields.length <= 1 || generations === 1 || before?.uid !== after?.uid;
}

function describeChange({ subject, fields, toClauses, difference, alike }: FoundChange): string {
	const { before, after, source } = difference;
	const nodes = alike.flatMap(({ node }) => node ?? []);
	const clauses = toClauses?.(namesOf(nodes)) ?? [];
	if (clauses.length > 0) {
		return joinFirst(clauses);
	}
	const what = nodes.length > 0 ? t('{0} on {1}', subject, namesOf(nodes)) : subject;
	if (!after) {
		// A host is asked only for the files that its settings name.
		return source === 'hosts' ? t('{0} is gone or no longer used', what) : t('{0} was deleted', what);
	}
	if (!before) {
		return source === 'hosts' ? t('{0} is new or was not used before', what) : t('{0} was created', what);
	}
	if (fields.length === 0) {
		return before.uid === after.uid ? t('{0} changed', what) : t('{0} was deleted and created again', what);
	}
	return t('{0}, {1}', what, joinFirst(fields.map(({ text }) => text)));
}

function joinFirst(parts: readonly string[]): string {
	const more = parts.length - maxFieldsInText;
	return [...parts.slice(0, maxFieldsInText), ...(more > 0 ? [t('and {0} more', more)] : [])].join('; ');
}
