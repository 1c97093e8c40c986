import { code, documentOf, literal } from '../report/markdown-text.ts';
import { stepsInMarkdown } from '../report/markdown-steps.ts';
import { t } from '../base/localize.ts';
import { diffLines } from './changes/diff-lines.ts';
import { conditionInWords } from './condition-in-words.ts';
import { isIrreversible } from './irreversible.ts';
import { type Journal, standingOf } from './journal.ts';
import { clusterLabel, type FileDiff, type Plan, type Step } from './plan.ts';
import { stepsAfterPlan } from './recovery/steps-after-plan.ts';

/** A plan in Markdown, for approval, records, or manual execution. */
export function runbook(plan: Plan, journal?: Journal): string {
	const { cluster } = plan;
	const afterwards = stepsAfterPlan(plan);
	const pointOfNoReturn = plan.steps.find(isIrreversible);
	return documentOf([
		[`# ${literal(plan.title)}`],
		[
			...(cluster.name === '' ? [] : [`- ${t('Cluster: {0}', literal(clusterLabel(cluster)))}`]),
			`- ${t('Cluster ID: {0}', code(cluster.id))}`,
			...(cluster.isProduction ? [`- ${t('Production cluster.')}`] : []),
			`- ${t('Plan: {0}, created {1}', code(plan.id), new Date(plan.createdAt).toISOString())}`,
		],
		...(plan.warnings?.length ? [[`## ${t('Warnings')}`], plan.warnings.map(bullet)] : []),
		...(plan.notes.length > 0 ? [[`## ${t('Before you start')}`], plan.notes.map(bullet)] : []),
		...(plan.diffs?.length ? [[`## ${t('Changes')}`], ...plan.diffs.flatMap(diffBlocks)] : []),
		[`## ${t('Possible data loss')}`],
		plan.losses.length > 0 ? plan.losses.map(bullet) : [t('None.')],
		[`## ${t('Steps')}`],
		...plan.steps.flatMap((step, index) => stepBlocks(step, index + 1, journal, step === pointOfNoReturn)),
		...(afterwards.length > 0 ? [[`## ${t('After the plan')}`], stepsInMarkdown(afterwards)] : []),
	]);
}

function bullet(sentence: string): string {
	return `- ${literal(sentence)}`;
}

function diffBlocks(diff: FileDiff): string[][] {
	const lines = diffLines(diff).map(({ mark, text }) => mark + text);
	return [[`### ${literal(diff.name)}`], fenced(lines.join('\n'), 'diff')];
}

function stepBlocks(step: Step, number: number, journal: Journal | undefined, isPointOfNoReturn: boolean): string[][] {
	const { reliesOn = [], doneWhen, precheck, postcheck, ifStuck, undo, canRepeat } = step;
	const standing = journal && standingInWords(journal, step);
	const facts = [
		...(reliesOn.length > 0
			? [t('Rechecked first: {0}', reliesOn.map(({ condition }) => conditionInWords(condition)).join('; '))]
			: []),
		...(isPointOfNoReturn
			? [
					t(
						'If you run the commands yourself, first create the plan again. If its hosts, members or possible data loss differ, continue with the new plan.',
					),
				]
			: []),
		...(doneWhen ? [t('Skip condition: {0}', conditionInWords(doneWhen))] : []),
		...(precheck ? [t('Precondition: {0}', conditionInWords(precheck))] : []),
		...(postcheck ? [t('Expected result: {0}', conditionInWords(postcheck))] : []),
		...(ifStuck ? [t('If nothing happens within {0} s: {1}', ifStuck.afterMs / 1000, ifStuck.title)] : []),
		...(undo === undefined ? [] : [t('To undo: {0}', undo)]),
		...(canRepeat ? [] : [t('Do not run this step twice.')]),
	];
	return [
		[`### ${number}. ${literal(step.title)}${standing === undefined ? '' : ` (${standing})`}`],
		...(step.action.kind === 'manual' ? [step.action.instructions.map(bullet)] : []),
		...(step.command === '' ? [] : [fenced(step.command)]),
		facts.map(bullet),
		...(step.putBack?.command ? [[literal(t('Way back: {0}', step.putBack.title))], fenced(step.putBack.command)] : []),
	];
}

function standingInWords(journal: Journal, step: Step): string | undefined {
	if (journal.entries.some(entry => entry.kind === 'put-back' && entry.step === step.id && entry.isDone)) {
		return t('put back');
	}
	return { open: undefined, begun: t('started, result unknown'), done: t('done') }[standingOf(journal, step)];
}

/** Uses a fence longer than any in the command. */
function fenced(command: string, language = 'sh'): string[] {
	const longest = Math.max(2, ...[...command.matchAll(/`+/g)].map(([ticks]) => ticks.length));
	const fence = '`'.repeat(longest + 1);
	return [fence + language, ...command.split('\n'), fence];
}
