import { t } from '../../base/localize.ts';
import type { Course, PlanRun, TimelineEntry } from '../../model/course.ts';
import { progressList } from './advice-part.ts';
import { listSteps } from './cards.ts';
import { describeRecovery, describeResolution, formatClock, formatLength, formatRange } from './course-words.ts';
import { html, type Html } from './html.ts';

/** Older entries are folded. */
const maxShown = 8;

/** Of the timeline, the line about a recovery, and what the cards show of the course. */
export const courseStyle = `
.recovered { font-weight: 600; } .recovered::before, .resolved h3::before, .done-at::before { content: '✓ ' / ''; color: var(--good); font-weight: 700; }
.since, .done-at { color: var(--dim); font-size: .92em; } .since { white-space: nowrap; } .resolved .since { margin-inline-start: 6px; } .done-at { display: block; } .step-done > .step { color: var(--dim); text-decoration: line-through; }
.next { font-weight: 600; } .card:focus { outline: 2px solid var(--vscode-focusBorder, var(--link)); outline-offset: 1px; } .card { scroll-margin: 12px; }
.resolved { border: 1px solid var(--line); border-inline-start: 4px solid var(--good); padding: 6px 12px; margin: 0 0 10px; } .resolved h3 { font-weight: 400; }
.timeline { margin-top: 20px; } .timeline ol { list-style: none; margin: 0; padding: 0; }
.timeline li { position: relative; display: grid; grid-template-columns: minmax(4.6em, max-content) minmax(0, 1fr); gap: 0 10px; margin-inline-start: 5px; padding: 2px 0 4px 14px; border-inline-start: 2px solid var(--line); overflow-wrap: anywhere; }
.timeline li::before { content: ''; position: absolute; inset-inline-start: -6px; top: .55em; width: 10px; height: 10px; border-radius: 50%; background: var(--mark, var(--info)); }
.timeline time { color: var(--dim); font-variant-numeric: tabular-nums; } .timeline .is-outage { --mark: var(--error); } .timeline .is-fault, .timeline .is-alarm { --mark: var(--warning); }
.timeline .is-gap { border-inline-start: 2px dotted var(--dim); color: var(--dim); } .timeline .is-gap::before { content: none; }
`;

/** "Recovered at 08:57 after 4 min", for a while after a repair. */
export function recoveredLine(course: Course | undefined): Html | undefined {
	return (
		course?.recovery &&
		html`<p id="recovered" class="recovered">${describeRecovery(course.recovery, course.seenAt)}</p>`
	);
}

/** What was resolved in the last minutes, with the steps that were seen. */
export function resolvedCards(course: Course | undefined): Html | undefined {
	if (!course || course.resolved.length === 0) {
		return undefined;
	}
	const cards = course.resolved.map(trouble => {
		const done = listSteps([], trouble);
		return html`<div id="${trouble.id}-resolved" class="resolved">
			<h3>${trouble.title}</h3>
			<span class="since">${describeResolution(trouble, course.seenAt)}</span>
			${done.length === 0 ? undefined : html`<div class="action">${progressList(done, {}, [], course.seenAt)}</div>`}
		</div>`;
	});
	return html`<h2>${t('Resolved')}</h2>
		${cards}`;
}

/** What has happened to the cluster, newest first. */
export function timelineSection(course: Course | undefined): Html | undefined {
	if (!course) {
		return undefined;
	}
	const rows = listTimeline(course).map(entry => timelineRow(entry, course.seenAt));
	const older = rows.slice(maxShown);
	const list = (items: readonly Html[]) =>
		html`<ol>
			${items}
		</ol>`;
	const folded = html`<details id="timeline-older">
		<summary>${t('{0} more', older.length)}</summary>
		${list(older)}
	</details>`;
	return html`<section id="timeline" class="timeline" aria-labelledby="timeline-title">
		<h2 id="timeline-title">${t('Timeline')}</h2>
		${list(rows.slice(0, maxShown))} ${older.length === 0 ? undefined : folded}
	</section>`;
}

/** Also what still lasts, and the start of watching. Newest first. */
export function listTimeline({ timeline, changes, outage, troubles, plans, firstSeenAt }: Course): TimelineEntry[] {
	const entries: TimelineEntry[] = [
		{ kind: 'gap', text: t('Quorum started watching'), at: firstSeenAt },
		...timeline,
		...changes,
		...troubles.flatMap(trouble => describeFault(trouble) ?? []),
		...(outage ? [{ kind: 'outage', text: outage.text, ...outage.start } as const] : []),
		...plans.map(describePlan),
	];
	return entries.sort((a, b) => a.at - b.at).reverse();
}

/** A cause that stops the cluster is in the timeline as its outage. */
export function describeFault({ cause, start }: Course['troubles'][number]): TimelineEntry | undefined {
	return cause?.entry === 'fault' ? { kind: 'fault', text: cause.text, ...start } : undefined;
}

function describePlan({ title, startedAt, writtenAt, state }: PlanRun): TimelineEntry {
	const text = {
		running: t('{0}: running', title),
		completed: t('{0}: completed', title),
		failed: t('{0}: failed', title),
		cancelled: t('{0}: canceled', title),
		interrupted: t('{0}: interrupted', title),
	}[state];
	return { kind: 'plan', text, at: startedAt, end: state === 'running' ? undefined : { at: writtenAt } };
}

/** What stands before and after the text of an entry. */
export function describeEntry(
	entry: TimelineEntry,
	now: number,
): { readonly label: string | undefined; readonly notes: string[] } {
	const labels: Partial<Record<TimelineEntry['kind'], string>> = {
		outage: t('Outage:'),
		fault: t('Problem:'),
		plan: t('Plan:'),
		change: t('Change:'),
	};
	const notes = [describeUncertainStart(entry, now), describeEnd(entry, now)].filter(note => note !== undefined);
	return { label: labels[entry.kind], notes };
}

function timelineRow(entry: TimelineEntry, now: number): Html {
	const { kind, text, at } = entry;
	const { label, notes } = describeEntry(entry, now);
	return html`<li class="is-${kind}">
		<time datetime="${new Date(at).toISOString()}">${formatClock(at, now, true)}</time>
		<span>
			${label && html`<strong>${label}</strong>`} ${text}
			${notes.length === 0 ? undefined : html`<span class="dim">(${notes.join('; ')})</span>`}
		</span>
	</li>`;
}

function describeUncertainStart(start: TimelineEntry, now: number): string | undefined {
	if (start.after === undefined) {
		return undefined;
	}
	return start.after === 0 ? t('or earlier') : t('between {0} and {1}', ...formatRange(start, now));
}

function describeEnd({ kind, end, ...start }: TimelineEntry, now: number): string | undefined {
	if (!end) {
		return kind === 'outage' || kind === 'fault' ? t('no end seen') : undefined;
	}
	if (end.after !== undefined) {
		return t('ended between {0} and {1}', ...formatRange(end, now));
	}
	return start.after === undefined ? formatLength({ start, end }) : t('ended at {0}', formatClock(end.at, now, true));
}
