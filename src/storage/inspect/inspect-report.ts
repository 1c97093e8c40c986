import { basename } from 'node:path';
import { parseWalName } from '../format/wal/wal-log.ts';
import { hasLogContent, isEmpty, isLogName } from '../../logs/log-source.ts';
import { diskChecks } from '../checks/index.ts';
import { logCauses } from '../../logs/causes.ts';
import { logChecks } from '../../logs/checks/index.ts';
import type { CheckSettings } from '../../engine/check.ts';
import { diagnose, type Report } from '../../engine/diagnose.ts';
import { compareDisks, type DiskComparison } from '../analysis/disk-comparison.ts';
import { diskLabel } from '../analysis/disks.ts';
import { ExpectedError } from '../../base/errors.ts';
import type { MemberDisk } from '../../model/disk-facts.ts';
import type { Targets } from '../../model/facts.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { jsonReportOf } from '../../report/json.ts';
import { toFindingsText } from '../../report/text.ts';
import { t } from '../../base/localize.ts';
import { cardText, jsonLine } from './inspect-text.ts';
import { diskOf } from './disk-of.ts';
import { nameOfLog } from '../../logs/log-name.ts';
import { digestLines, readLog } from '../../logs/log-of.ts';
import { findDoubts } from '../../logs/log-doubts.ts';
import { storedHash } from './stored-database.ts';
import { summary, summaryRow } from './summary.ts';
import type { Row } from './subcommand.ts';
import { Target } from './target.ts';
import { withoutSecrets } from '../../engine/redact.ts';
import { acrossRotations } from '../../logs/rotated-logs.ts';
import { withSkipped } from '../../engine/report.ts';
import { openEtcdPath } from '../node/open-packed.ts';
import { openInputs } from './open-inputs.ts';

export { targetVersion } from '../../config/lint/target-version.ts';

export interface JudgeOptions {
	readonly settings: CheckSettings;
	/** Version of etcd that will use the files. */
	readonly targets: Targets;
	readonly now: number;
	readonly walDir?: string;
	readonly onRead?: (bytes: number) => void;
}

/** Facts and problems of members' files and logs. */
export interface JudgedFiles {
	readonly disks: readonly MemberDisk[];
	readonly logs: readonly LogDigest[];
	/** One row per path, as shown in the summary. */
	readonly rows: readonly Row[];
	readonly report: Report;
}

/** Reads the files or logs at each path, then checks each one and compares them. Changes nothing. `readText` reads a short text. */
export async function judgeFiles(
	given: readonly string[],
	options: JudgeOptions,
	signal: AbortSignal,
	readText: (lines: readonly string[], name: string) => LogDigest | undefined = digestLines,
): Promise<JudgedFiles> {
	using inputs = await openInputs(given, signal, options.onRead);
	using wal = options.walDir === undefined ? undefined : await openEtcdPath(options.walDir, signal, options.onRead);
	const all = inputs.paths;
	// A container that has just started has an empty log.
	const paths = all.filter(path => !(isLogName(path) && isEmpty(path)));
	if (paths.length === 0 && all.length > 0) {
		throw new ExpectedError(t('{0} is empty.', all.join(', ')));
	}
	const logs: LogDigest[] = [];
	for (const path of paths.filter(isLog)) {
		const read = await readLog(path, signal, options.onRead);
		const log = Array.isArray(read) ? readText(read, path) : read;
		if (log) {
			logs.push(log);
		}
	}
	const others = paths.filter(path => !isLog(path));
	const disks = await readDisks(others, signal, { ...options, ...(wal && { walDir: wal.path }) });
	const unread = [
		...logs.flatMap(log => log.unread ?? []),
		...disks.flatMap(disk => disk.unread.map(each => each.reason)),
	];
	return {
		disks,
		logs,
		rows: [...disks.map(summaryRow), ...logs.map(logRow)],
		report: withSkipped(judge(disks, acrossRotations(logs), options), [...inputs.skipped, ...unread]),
	};
}

function logRow(log: LogDigest): Row {
	const { document, lines, foreign, memberId, first, last } = log;
	const timeOf = (time: number | undefined) => (time === undefined ? undefined : new Date(time).toISOString());
	return { log: document, lines, foreign, memberId, first: timeOf(first), last: timeOf(last) };
}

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
	const ofLogs = logs.map(log => cardText(logColumns(), { ...logRow(log), log: nameOfLog(log.document) }));
	const comparison = disks.length > 1 ? [comparisonText(compareDisks(disks))] : [];
	return [...ofDisks, ...comparison, toFindingsText(report, { details }), ...ofLogs].join('\n');
}

/** The ranking for a recovery, best first, with obstacles. */
function comparisonText({ ranked, best }: DiskComparison): string {
	const lines = ranked.map(each =>
		[
			`  ${diskLabel(each)}`,
			t('commit index {0}', each.committed ?? '-'),
			t('last log index {0}', each.lastIndex ?? '-'),
			t('term {0}', each.lastTerm ?? '-'),
			t('revision {0}', each.revision ?? '-'),
			...each.obstacles.map(({ message }) => message),
		].join('  '),
	);
	const head = best
		? t('Most complete data: {0}.', diskLabel(best))
		: t('None of these contains a complete member to start a cluster from.');
	return `${[head, ...lines].join('\n')}\n`;
}

/** One line per path, then one with the report. */
export function judgedJson({ rows, disks, report }: JudgedFiles, quorum: string): string {
	const comparison = disks.length > 1 ? { comparison: { ...compareDisks(disks) } } : {};
	return [...rows.map(jsonLine), jsonLine({ report: jsonReportOf(report, quorum), ...comparison })].join('');
}

/** The facts without checks. */
export async function readDisks(
	paths: readonly string[],
	signal: AbortSignal,
	{ walDir, onRead }: Pick<JudgeOptions, 'walDir' | 'onRead'> = {},
): Promise<MemberDisk[]> {
	const disks: MemberDisk[] = [];
	for (const path of paths) {
		disks.push(await withTarget(path, walDir, onRead, target => diskOf(target, signal)));
	}
	return withHashes(disks, signal, onRead);
}

/** Runs only the checks that apply to the given kinds of files. */
export function judge(
	disks: readonly MemberDisk[],
	logs: readonly LogDigest[],
	{ settings, targets, now }: JudgeOptions,
): Report {
	const checks = [...(disks.length > 0 ? diskChecks : []), ...(logs.length > 0 ? logChecks : [])];
	const names = new Set(disks.map(({ clusterId }) => clusterId).filter(id => id !== undefined));
	const { facts } = withoutSecrets({ facts: { logs }, gaps: {} });
	const doubts = findDoubts(facts.logs ?? []);
	const about = { name: [...names].join(', '), takenAt: now, notes: notesOn(disks), causes: logCauses, doubts };
	return diagnose(checks, { facts: { now, disks, ...facts, targets }, gaps: {} }, settings, about);
}

function notesOn(disks: readonly MemberDisk[]): string[] {
	return disks
		.filter(({ isMixed }) => isMixed)
		.map(({ document }) =>
			t('{0}: etcd wrote to its files while they were being read. The data shown may be inconsistent.', document),
		);
}

/** Adds hashes at the newest revision that all databases have. */
async function withHashes(
	disks: readonly MemberDisk[],
	signal: AbortSignal,
	onRead: JudgeOptions['onRead'],
): Promise<MemberDisk[]> {
	const databases = disks.map(({ database }) => database).filter(database => database !== undefined);
	const revision = Math.min(...databases.map(database => database.revision));
	const isCompacted = databases.some(({ compactRevision }) => compactRevision > revision);
	if (databases.length < 2 || isCompacted) {
		return [...disks];
	}
	const hashed: MemberDisk[] = [];
	for (const disk of disks) {
		const { document, database } = disk;
		hashed.push(
			database ? { ...disk, database: { ...database, hash: await hashOf(document, revision, signal, onRead) } } : disk,
		);
	}
	return hashed;
}

function hashOf(path: string, revision: number, signal: AbortSignal, onRead: JudgeOptions['onRead']) {
	return withTarget(path, undefined, onRead, target => storedHash(target, revision, signal));
}

async function withTarget<T>(
	path: string,
	walDir: string | undefined,
	onRead: JudgeOptions['onRead'],
	work: (target: Target) => Promise<T>,
): Promise<T> {
	const target = new Target(path, walDir, onRead);
	try {
		return await work(target);
	} finally {
		target.close();
	}
}

/** A damaged file of etcd can look like text, so its name decides first. */
function isLog(path: string): boolean {
	return !path.endsWith('.snap') && parseWalName(basename(path)) === undefined && hasLogContent(path);
}
