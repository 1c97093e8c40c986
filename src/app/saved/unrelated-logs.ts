import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Report } from '../../engine/report.ts';
import { findDoubts, findLastingErrors } from '../../logs/log-doubts.ts';
import { nameOfLog } from '../../logs/log-name.ts';
import { describeOpenError } from '../../logs/open-error.ts';
import type { LogDigest } from '../../model/log-facts.ts';

/** A program that works logs errors, too. So those that go on are anomalies, and no findings. */
export function addLastingErrors({ anomalies }: Report, logs: readonly LogDigest[]): Pick<Report, 'anomalies'> {
	const { items = [], total = 0 } = anomalies ?? {};
	const added = logs.flatMap(log =>
		findLastingErrors(log)
			.slice(-1)
			.map(({ text, lineNumber }) => ({
				text: describeOpenError({ file: log.document, line: lineNumber, text, program: log.program }),
				component: log.program ?? t('another program'),
			})),
	);
	return added.length === 0
		? {}
		: { anomalies: { kind: 'error', items: [...items, ...added], total: total + added.length } };
}

/** One note for the errors that may have ended. */
export function describeUnrelated(logs: readonly LogDigest[]): string[] {
	const open = logs.filter(log => findLastingErrors(log).length === 0 && findDoubts([log]).openError !== undefined);
	const { openError } = findDoubts(open);
	const files = namesOf(open.map(({ document }) => nameOfLog(document)));
	return openError === undefined ? [] : [t('Nothing explains the errors in {0}. {1}', files, openError)];
}
