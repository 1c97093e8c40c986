import { logChecks } from './checks/index.ts';
import type { Severity } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import { parseLogLine } from './log-line.ts';
import { idOfLogLine, recognizeLogLine, type LogLineRow } from './log-lines.ts';

/** A recognized log line with its meaning and remedy. */
export interface LogMark {
	/** Zero-based. */
	readonly line: number;
	readonly check: string;
	readonly severity: Severity;
	readonly message: string;
}

/** VS Code shows no more diagnostics per file. */
const mostMarks = 1000;

const checksById = new Map(logChecks.map(check => [check.id, check]));

/** Annotates a log line by line; repeated lines are marked a few times, with their total count. */
export function logMarks(text: string): LogMark[] {
	const seen = text.split('\n').flatMap((line, at) => {
		const row = rowOf(line);
		return row && row.topic !== 'normal' ? [{ row, line: at }] : [];
	});
	const counts = Map.groupBy(seen, ({ row }) => idOfLogLine(row));
	return seen.slice(0, mostMarks).flatMap(({ row, line }) => {
		const mark = markOf(row, counts.get(idOfLogLine(row))?.length ?? 1);
		return mark ? [{ ...mark, line }] : [];
	});
}

function rowOf(text: string): LogLineRow | undefined {
	const line = parseLogLine(text);
	const error = line?.fields['error'];
	return line && recognizeLogLine(line.msg, typeof error === 'string' ? error : undefined);
}

function markOf(row: LogLineRow, count: number): Omit<LogMark, 'line'> | undefined {
	const check = checksById.get(`log/${row.topic}`);
	if (!check || count < (row.often ?? 0)) {
		return undefined;
	}
	const times = count === 1 ? t('once in this log') : t('{0} times in this log', count);
	return {
		check: check.id,
		severity: row.severity ?? check.severity,
		message: `${t(check.title)} (${times}).\n${t(row.remedy ?? check.remedy)}`,
	};
}
