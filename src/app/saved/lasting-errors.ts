import { t } from '../../base/localize.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { findLastingErrors } from '../../logs/log-doubts.ts';
import { describeOpenError } from '../../logs/open-error.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { reports } from '../leads/account.ts';
import { maxItems } from '../leads/find-leads.ts';

/** Errors that go on, but that no rule knows, are anomalies. */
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
