import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { findDoubts, findLastingErrors } from '../../logs/log-doubts.ts';
import { nameOfLog } from '../../logs/log-name.ts';
import { describeOpenError } from '../../logs/open-error.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { reports } from '../leads/account.ts';
import { maxItems } from '../leads/find-leads.ts';

/** A program that works logs errors, too. So those that go on are anomalies, and no findings. */
export function addLastingErrors(report: Report, logs: readonly LogDigest[]): Pick<Report, 'anomalies'> {
	const { items = [], total = 0 } = report.anomalies ?? {};
	const failures = findingsOf(report).filter(({ severity }) => severity === 'error');
	const added = logs.flatMap(log =>
		findLastingErrors(log)
			.filter(({ text }) => !failures.some(each => reports(each, { component: log.program ?? '', line: text })))
			.slice(-1)
			.map(({ text, lineNumber }) => ({
				text: describeOpenError({ file: log.document, line: lineNumber, text, program: log.program }),
				component: log.program ?? t('another program'),
			})),
	);
	return added.length === 0
		? {}
		: { anomalies: { kind: 'error', items: [...items, ...added].slice(0, maxItems), total: total + added.length } };
}

/** One note for the errors that may have ended. */
export function describeUnrelated(logs: readonly LogDigest[]): string[] {
	const open = logs.filter(log => findLastingErrors(log).length === 0 && findDoubts([log]).openError !== undefined);
	const { openError } = findDoubts(open);
	const files = namesOf(open.map(({ document }) => nameOfLog(document)));
	return openError === undefined ? [] : [t('Nothing explains the errors in {0}. {1}', files, openError)];
}
