import { escapeLine } from '../base/escape.ts';
import { t } from '../base/localize.ts';
import { findingsOf, type Report } from '../engine/diagnose.ts';
import { explain } from '../engine/explain.ts';
import type { Finding } from '../model/finding.ts';
import { compare } from './compare.ts';
import { headlineOf } from './headline.ts';
import { severityWord } from './report-words.ts';

/** Reports the changes between diagnoses of one cluster. A finding counts as resolved only after its check ran again. */
export class ChangeLog {
	#last: Report;
	/** The last report, with the earlier findings of checks that could not run since. */
	#known: Report;

	constructor(first: Report) {
		this.#last = first;
		this.#known = first;
	}

	/** Describes the changes since the last report; empty if there are none. */
	next(report: Report): string {
		const { appeared, gone, still, outOfSight } = compare(this.#known, report);
		const { newlyUnknown } = compare(this.#last, report);
		const isOther = stateKey(this.#last) !== stateKey(report);
		this.#last = report;
		this.#known = withFindings(report, outOfSight);
		const lines = [
			...appeared.map(finding => lineOf(t('new'), finding)),
			...still
				.filter(({ before, now }) => before.severity !== now.severity)
				.map(({ before, now }) => lineOf(t('previously {0}', severityWord(before.severity)), now)),
			...gone.map(finding => lineOf(t('resolved'), finding)),
			...unknownLine(newlyUnknown.length),
		];
		if (lines.length === 0 && !isOther) {
			return '';
		}
		const head = headlineOf(explain(report)) ?? t('The state of the cluster is not known.');
		return [`${timeOf(report)}  ${head}`, ...lines.map(line => `  ${line}`)]
			.map(line => `${escapeLine(line)}\n`)
			.join('');
	}
}

function timeOf({ takenAt }: Report): string {
	return new Date(takenAt).toISOString().replace(/\.\d+Z$/, 'Z');
}

function unknownLine(count: number): string[] {
	return count === 0 ? [] : [t('{0} more {0|check|checks} could not run.', count)];
}

function lineOf(change: string, { severity, message, check }: Finding): string {
	return `${change}: ${severityWord(severity)}  ${message}  [${check}]`;
}

/** The parts of the state whose changes are reported. An idle cluster counts as one whose writes work. */
function stateKey(report: Report): string {
	const { state, kubernetes, causes } = explain(report);
	const { reads, writes, healthy, members } = state ?? {};
	return JSON.stringify([
		[reads, writes === 'none' ? 'work' : writes, healthy, members],
		[kubernetes?.isReady, kubernetes?.readyNodes],
		causes.map(({ cause }) => cause),
	]);
}

function withFindings(report: Report, more: readonly Finding[]): Report {
	const byCheck = Map.groupBy(more, ({ check }) => check);
	const known = report.verdicts.filter(({ check }) => !byCheck.has(check));
	const carried = [...byCheck].map(([check, findings]) => ({
		check,
		verdict: {
			kind: 'failed' as const,
			findings: [...findingsOf(report).filter(each => each.check === check), ...findings],
		},
	}));
	return { ...report, verdicts: [...known, ...carried] };
}
