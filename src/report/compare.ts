import { findingsOf, type Report } from '../engine/diagnose.ts';
import type { Finding } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { code, documentOf, literal } from './markdown-text.ts';
import { subjectKey } from '../model/subject.ts';
import { severityWord } from './report-words.ts';

export interface Comparison {
	readonly appeared: readonly Finding[];
	readonly gone: readonly Finding[];
	readonly still: readonly { readonly before: Finding; readonly now: Finding }[];
	/** Found before; this time, the check could not run everywhere, so they may still exist. */
	readonly outOfSight: readonly Finding[];
	/** Checks that had a result before, and are unknown now. */
	readonly newlyUnknown: readonly { readonly check: string; readonly reason: string }[];
}

/** Findings are equal if check and subject are equal; numbers in the message can differ. */
export function compare(previous: Report, current: Report): Comparison {
	const before = Map.groupBy(findingsOf(previous), comparisonKey);
	const appeared: Finding[] = [];
	const still: { before: Finding; now: Finding }[] = [];
	for (const now of findingsOf(current)) {
		const earlier = before.get(comparisonKey(now))?.shift();
		if (earlier) {
			still.push({ before: earlier, now });
		} else {
			appeared.push(now);
		}
	}
	const left = [...before.values()].flat();
	return {
		appeared,
		gone: left.filter(({ check }) => hasJudged(current, check)),
		still,
		outOfSight: left.filter(({ check }) => !hasJudged(current, check)),
		newlyUnknown: newlyUnknown(previous, current),
	};
}

/** Identifies a finding across runs: numbers in its message can change. */
export function comparisonKey({ check, subject }: Finding): string {
	return `${check} ${subjectKey(subject)}`;
}

/** Whether the check could judge everything in this run. */
export function hasJudged({ verdicts }: Report, check: string): boolean {
	const verdict = verdicts.find(each => each.check === check)?.verdict;
	switch (verdict?.kind) {
		case 'passed':
		case 'notApplicable':
			return true;
		case 'failed':
			return verdict.reason === undefined;
		default:
			return false;
	}
}

function newlyUnknown(previous: Report, current: Report): Comparison['newlyUnknown'] {
	const known = new Set(
		previous.verdicts.filter(({ verdict }) => verdict.kind !== 'unknown').map(({ check }) => check),
	);
	return current.verdicts.flatMap(({ check, verdict }) =>
		verdict.kind === 'unknown' && known.has(check) ? [{ check, reason: verdict.reason }] : [],
	);
}

export function comparisonToMarkdown(previous: Report, current: Report): string {
	const { appeared, gone, still, outOfSight, newlyUnknown: unknown } = compare(previous, current);
	const name = literal(current.cluster.name || current.cluster.id || '?');
	return documentOf([
		[`# ${t('Changes in etcd cluster {0}', name)}`],
		[t('From {0} to {1}.', timeOf(previous), timeOf(current))],
		sameCluster(previous, current) ? [] : [`> ⚠ ${t('The two reports are from different clusters.')}`],
		[t('{0} new, {1} resolved, {2} remaining.', appeared.length, gone.length, still.length)],
		...section(t('New'), appeared.map(findingLine)),
		...section(t('Resolved'), gone.map(findingLine)),
		...section(
			t('Remaining'),
			still.map(({ before, now }) => findingLine(now) + changeOf(before, now)),
		),
		...section(t('Found before, not checked this time'), outOfSight.map(findingLine)),
		...section(
			t('Newly unknown'),
			unknown.map(({ check, reason }) => `- ${code(check)}: ${literal(reason)}`),
		),
	]);
}

function timeOf({ takenAt }: Report): string {
	return new Date(takenAt).toISOString();
}

function sameCluster(a: Report, b: Report): boolean {
	return a.cluster.id === b.cluster.id || a.cluster.id === '' || b.cluster.id === '';
}

function section(title: string, lines: readonly string[]): string[][] {
	return lines.length === 0 ? [] : [[`## ${title}`], [...lines]];
}

function findingLine({ severity, message, check }: Finding): string {
	return `- **${severityWord(severity)}** ${literal(message)} ${code(check)}`;
}

function changeOf(before: Finding, now: Finding): string {
	const severity = before.severity === now.severity ? '' : ` (${t('previously {0}', severityWord(before.severity))})`;
	return before.message === now.message ? severity : `${severity}\\\n  ${t('Before: {0}', literal(before.message))}`;
}
