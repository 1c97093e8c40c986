import type { Explained, ExplainedCause, ProblemGroup } from '../../engine/explain.ts';
import type { ActionStep } from '../../model/action.ts';
import type { Course, Trouble, WatchedStep } from '../../model/course.ts';
import type { Finding } from '../../model/finding.ts';
import { subjectKey } from '../../model/subject.ts';
import { gradeCause, sortByGrade, type Grade } from '../grade.ts';

/** A cause, or the findings of one check that no cause explains. */
export interface Card {
	/** Of its element. It stays while the card moves, and while its cause turns into another. */
	readonly id: string;
	readonly about: ExplainedCause | ProblemGroup;
	readonly grade: Grade;
	/** What earlier polls have shown of it. */
	readonly trouble: Trouble | undefined;
}

/** In the order of the page. */
export function listCards(explained: Explained, course?: Course): Card[] {
	const graded = [
		...explained.causes.map(about => ({ about, grade: gradeCause(about, explained) })),
		...sortByGrade(explained).flatMap(({ grade, groups }) => groups.map(about => ({ about, grade }))),
	];
	const unused = new Set(course?.troubles);
	const ids = new Set(course?.troubles.map(({ id }) => id));
	return graded.map(({ about, grade }) => {
		const trouble = [...unused].find(
			({ source, signs }) => source === readSource(about) && about.findings.some(each => signs.has(signKey(each))),
		);
		const id = trouble?.id ?? createCardId(readSource(about), ids);
		ids.add(id);
		if (trouble) {
			unused.delete(trouble);
		}
		return { id, about, grade, trouble };
	});
}

/** The ID of the cause or of the check. */
export function readSource(about: Card['about']): string {
	return 'cause' in about ? about.cause : about.check;
}

export function createCardId(source: string, taken: ReadonlySet<string>): string {
	const base = `card-${source}`.replace(/[^\w-]/g, '-');
	let id = base;
	for (let count = 2; taken.has(id); count++) {
		id = `${base}-${count}`;
	}
	return id;
}

/** Identifies a finding from poll to poll. The ID of a member is not known while no member responds. */
export function signKey({ check, subject }: Finding): string {
	return `${check} ${subject.kind === 'member' && subject.endpoint ? subject.endpoint : subjectKey(subject)}`;
}

export interface ShownStep extends Pick<WatchedStep, 'step' | 'doneAt' | 'note'> {
	readonly isNext?: boolean;
}

/** The steps that are done and no longer asked for, then those of the newest judgment. */
export function listSteps(steps: readonly ActionStep[], trouble?: Pick<Trouble, 'steps'>): ShownStep[] {
	const done = trouble?.steps.filter(({ doneAt }) => doneAt !== undefined) ?? [];
	const earlier = done.filter(
		({ step, isListed }, index) =>
			!isListed &&
			step.kind !== 'wait' &&
			// While one member after the other is changed, the judgment asks the same of fewer and fewer.
			!done.slice(0, index).some(other => includesStep(other.step, step)) &&
			// After a promotion, it asks the same of one more.
			!done.some(other => includesStep(other.step, step) && !isSameStep(other.step, step)),
	);
	const newest = steps.map((step, index): ShownStep => {
		const ticked = done.find(each => each.tickedIndex === index && isSameStep(each.step, step));
		return { step, doneAt: ticked?.doneAt, note: ticked?.note };
	});
	const all = [...earlier, ...newest];
	const next = all.findLastIndex(({ doneAt }) => doneAt !== undefined) + 1;
	return all.map((each, index) => (next > 0 && index === next ? { ...each, isNext: true } : each));
}

/** The cause with only the steps from the next one on. Its main button does the first of them. */
export function keepOpenSteps(cause: ExplainedCause, trouble: Trouble | undefined): ExplainedCause {
	const shown = listSteps(cause.steps, trouble);
	const open = shown.slice(shown.findLastIndex(({ doneAt }) => doneAt !== undefined) + 1);
	return { ...cause, steps: open.map(({ step }) => step) };
}

/** What the first card asks for next, for the main button of the page. */
export function findFirstTask(explained: Explained, course?: Course): ExplainedCause | Finding | undefined {
	const [first] = listCards(explained, course);
	if (!first || first.grade === 'info') {
		return undefined;
	}
	return 'cause' in first.about ? keepOpenSteps(first.about, first.trouble) : first.about.findings[0];
}

export function isSameStep(a: ActionStep, b: ActionStep): boolean {
	return includesStep(a, b) && includesStep(b, a);
}

/** Whether `whole` does the same as `part`, to the same members or more. Their words have numbers that change. */
function includesStep(whole: ActionStep, part: ActionStep): boolean {
	const outline = ({ kind, setFlags, removeFlags, version, replaceFiles, results = [] }: ActionStep) =>
		JSON.stringify([
			[kind, setFlags, removeFlags, version, replaceFiles],
			results.map(result => (result.kind === 'compacted' ? result.kind : result)),
		]);
	const endpoints = whole.members?.map(({ endpoint }) => endpoint) ?? [];
	return outline(whole) === outline(part) && (part.members ?? []).every(({ endpoint }) => endpoints.includes(endpoint));
}
