import { t } from '../base/localize.ts';
import { diffLines } from './changes/diff-lines.ts';
import { clusterLabel, type Plan } from './plan.ts';

/** Keeps the plan and its question within 40 lines. */
const maxNotes = 9;
const maxLosses = 9;

/** The plan for approval, on one screen. Warnings are first. Possible losses are last, directly above the question. */
export function planSummary(plan: Plan, runbookFile?: string): string {
	const { title, cluster, warnings = [], notes, diffs = [], steps, losses } = plan;
	const parts = steps.map(({ part, title: own }) => part ?? own);
	return [
		title,
		t('Cluster: {0}', clusterLabel(cluster)),
		'',
		...(warnings.length > 0 ? [t('Warnings'), ...warnings.map(warning => `! ${warning}`), ''] : []),
		// Diffs need more than one screen anyway, and a note about them must not be cut off.
		...clipped(notes, diffs.length > 0 ? Infinity : maxNotes),
		...diffs.flatMap(diff => ['', diff.name, ...diffLines(diff).map(({ mark, text }) => `${mark} ${text}`)]),
		'',
		t('Steps'),
		...parts.filter((part, index) => part !== parts[index - 1]).map((part, index) => `${index + 1}. ${part}`),
		...(runbookFile === undefined ? [] : ['', t('All steps, commands and details: {0}', runbookFile)]),
		'',
		t('Possible data loss'),
		...(losses.length === 0 ? [`- ${t('None.')}`] : clipped(losses, diffs.length > 0 ? Infinity : maxLosses)),
	].join('\n');
}

function clipped(sentences: readonly string[], most: number): string[] {
	const more = sentences.length - most;
	return [
		...sentences.slice(0, more === 1 ? most + 1 : most).map(sentence => `- ${sentence}`),
		...(more > 1 ? [`- ${t('{0} more {0|line|lines}: see the full plan.', more)}`] : []),
	];
}
