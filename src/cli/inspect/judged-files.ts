import { logRow, type JudgedFiles } from '../../app/text/judge-files.ts';
import { t } from '../../base/localize.ts';
import { nameOfLog } from '../../logs/log-name.ts';
import { jsonReportOf } from '../../report/json.ts';
import { fitsScreen, toFindingsText } from '../../report/text.ts';
import { compareDisks, type DiskComparison } from '../../storage/analysis/disk-comparison.ts';
import { diskLabel, etcdDisksOf } from '../../storage/analysis/disks.ts';
import { cardText, jsonLine } from '../../storage/inspect/inspect-text.ts';
import { summary } from '../../storage/inspect/summary.ts';

/** With more logs, or with several and a cause or a long report, the text has one line about all of them, and one entry for each check. */
const maxListedLogs = 3;

const logColumns = () => ({
	log: t('log'),
	lines: t('lines'),
	foreign: t('unrecognized lines'),
	memberId: t('member'),
	first: t('first line'),
	last: t('last line'),
});

/** For a log, the cause comes first. For etcd's own files, their content. */
export function judgedText({ rows, disks, logs, report }: JudgedFiles, details = false): string {
	const ofDisks = disks.map((disk, index) =>
		cardText(summary.columns(), rows.length > 1 ? { path: disk.document, ...rows[index] } : (rows[index] ?? {})),
	);
	const isAboutCause = !details && Boolean(report.causes?.length);
	const isBrief =
		!details &&
		logs.length > 1 &&
		(isAboutCause || logs.length > maxListedLogs || !fitsScreen(toFindingsText(report, {})));
	const ofLogs = isBrief
		? [`${t('Read {0} logs. Use --details to list them, and all findings.', logs.length)}\n`]
		: (isAboutCause ? [] : logs).map(log => cardText(logColumns(), { ...logRow(log), log: nameOfLog(log.document) }));
	const members = etcdDisksOf(disks);
	const comparison = members.length > 1 ? [comparisonText(compareDisks(members))] : [];
	return [...ofDisks, ...comparison, toFindingsText(report, { details, isBrief }), ...ofLogs].join('\n');
}

/** The ranking for a recovery, best first, with obstacles. */
function comparisonText({ ranked, best, sides }: DiskComparison): string {
	const lines = ranked.map(each =>
		[
			`  ${diskLabel(each)}`,
			t('commit index {0}', each.committed ?? '-'),
			t('last log index {0}', each.lastIndex ?? '-'),
			t('term {0}', each.lastTerm ?? '-'),
			t('revision {0}', each.revision ?? '-'),
			...[...each.obstacles, ...(each.onlyAlone ?? [])].map(({ message }) => message),
		].join('  '),
	);
	const withoutBest = sides
		? t('These copies differ, and no majority decides: {0}.', sides.join(', '))
		: t('None of these contains a complete member to start a cluster from.');
	const head = best ? t('Most complete data: {0}.', diskLabel(best)) : withoutBest;
	return `${[head, ...lines].join('\n')}\n`;
}

/** One line per path, then one with the report. */
export function judgedJson({ rows, disks, report }: JudgedFiles, quorum: string): string {
	const members = etcdDisksOf(disks);
	const comparison = members.length > 1 ? { comparison: { ...compareDisks(members) } } : {};
	return [...rows.map(jsonLine), jsonLine({ report: jsonReportOf(report, quorum), ...comparison })].join('');
}
