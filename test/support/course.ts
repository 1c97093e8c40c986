import { judgeRun } from '../../src/app/judge-at-once.ts';
import { followCourse } from '../../src/app/live/course.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { explain } from '../../src/engine/explain.ts';
import type { Course } from '../../src/model/course.ts';
import type { Facts } from '../../src/model/facts.ts';
import { listCards, listSteps } from '../../src/report/page/cards.ts';
import { listTimeline, recoveredLine, timelineSection } from '../../src/report/page/course-section.ts';
import { findingsSection } from '../../src/report/page/findings-section.ts';
import { factsOf, now, silent } from './facts.ts';
import { down } from './polled-facts.ts';

/** Follows a cluster as the editor does, and reads the result as its page does. */
export class Watcher {
	course: Course;
	run;
	at: number;
	plans;
	readonly notices = new Set<NonNullable<Course['notice']>>();

	constructor(start = now) {
		this.at = start - 2000;
	}

	/** Judges these facts, by default 2 s after the last ones. */
	see(facts: Partial<Facts>, afterMs = 2000, settings = defaultSettings): this {
		const collected = { facts, gaps: {} };
		const run = judgeRun(collected, { name: 'prod' }, { settings, only: [] }, this.at + afterMs);
		return this.take(run, this.at + afterMs);
	}

	/** The same run again, for this long. */
	wait(ms: number): this {
		for (const end = this.at + ms; this.at < end;) this.take(this.run, this.at + 2000);
		return this;
	}

	take(run, at: number, fresh = { ...run.collected }): this {
		this.at = at;
		this.run = run;
		this.course = followCourse(this.course, { run, fresh, at, plans: this.plans });
		if (this.course.notice) this.notices.add(this.course.notice);
		return this;
	}

	get cards() {
		return listCards(explain(this.run.report), this.course);
	}

	/** The steps of the first card, each after `[x]` or `[ ]`. */
	get steps(): string[] {
		const [{ about, trouble }] = this.cards;
		return listSteps(about.steps, trouble).map(({ step, doneAt }) => `[${doneAt ? 'x' : ' '}] ${step.text}`);
	}

	/** Oldest first, without the start of watching. */
	get timeline(): string[] {
		const entries = listTimeline(this.course).filter(({ kind, end }) => kind !== 'gap' || end);
		return entries.map(({ kind, text }) => `${kind}: ${text}`).reverse();
	}

	get markup(): string {
		const { course, run } = this;
		const parts = [
			recoveredLine(course),
			findingsSection(run.report, explain(run.report), {}, course),
			timelineSection(course),
		];
		return parts.map(part => part?.html ?? '').join(' ');
	}

	get text(): string {
		return this.markup.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');
	}
}

/** A cluster of three without Kubernetes. */
export function etcdFacts(changed: Partial<Facts> = {}): Partial<Facts> {
	const { endpoints, statuses, statusesLater, memberLists, linearizableReads, metrics, now } = factsOf(changed);
	const { certificates, alarms } = factsOf(changed);
	const optional = { ...(changed.certificates && { certificates }), ...(changed.alarms && { alarms }) };
	return { now, endpoints, statuses, statusesLater, memberLists, linearizableReads, metrics, ...optional };
}

/** These members have stopped, or fail in the given way. */
export function withStopped(indexes: number[], changed: Partial<Facts> = {}, message = 'connect ECONNREFUSED') {
	const facts = etcdFacts({ ...down(...indexes), ...changed });
	const stop = replies =>
		replies.map((reply, index) => (indexes.includes(index) ? silent(index, 'tcp', message) : reply));
	const { statuses, memberLists, linearizableReads, metrics } = facts;
	return etcdFacts({
		...changed,
		statuses: stop(statuses),
		memberLists: stop(memberLists),
		linearizableReads: stop(linearizableReads),
		metrics: stop(metrics),
	});
}

/** `08:57`, as the page shows this time. */
export function clock(at: number): string {
	return new Date(at).toTimeString().slice(0, 5);
}
