import { isEmpty, isLogName } from '../../logs/log-source.ts';
import { isTextFile } from '../../saved/node/list-files.ts';
import type { Inputs } from '../../saved/node/plain-inputs.ts';
import { diskChecks } from '../../storage/checks/index.ts';
import { logCauses } from '../../causes/of-logs.ts';
import { logChecks } from '../../logs/checks/index.ts';
import type { Cause } from '../../engine/cause.ts';
import type { Check, CheckSettings } from '../../engine/check.ts';
import { diagnose, type Report } from '../../engine/diagnose.ts';
import { ExpectedError } from '../../base/errors.ts';
import type { MemberDisk } from '../../model/disk-facts.ts';
import type { Facts, Targets } from '../../model/facts.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import { t } from '../../base/localize.ts';
import { readLog } from '../../logs/log-of.ts';
import { findDoubts, findQuietLogs, withoutOldErrors } from '../../logs/log-doubts.ts';
import { readDisks, type ReadOptions } from '../../storage/inspect/read-disks.ts';
import { summaryRow } from '../../storage/inspect/summary.ts';
import type { Row } from '../../storage/inspect/subcommand.ts';
import { withoutSecrets } from '../../engine/redact.ts';
import { acrossRotations } from '../../logs/rotated-logs.ts';
import { withSkipped } from '../../engine/report.ts';
import { openEtcdPath } from '../../storage/node/open-packed.ts';

export interface JudgeOptions extends ReadOptions {
	readonly settings: CheckSettings;
	/** Version of etcd that will use the files. */
	readonly targets: Targets;
	readonly now: number;
}

/** The facts of files, and what the engine needs to judge them. */
export interface PreparedFiles {
	readonly facts: Pick<Facts, 'disks' | 'logs'>;
	readonly checks: readonly Check[];
	readonly causes: readonly Cause[];
	readonly notes: readonly string[];
	readonly doubts: readonly string[];
	readonly openError: string | undefined;
}

/** Reads short texts, which can contain more than logs, and judges that together with the files. */
export interface TextReader {
	/** Returns the part that is a log, if any. */
	read(lines: readonly string[], name: string): LogDigest | undefined;
	judge(files: PreparedFiles, options: JudgeOptions): Report;
}

/** Facts and problems of members' files and logs. */
export interface JudgedFiles {
	readonly disks: readonly MemberDisk[];
	readonly logs: readonly LogDigest[];
	/** One row per path, as shown in the summary. */
	readonly rows: readonly Row[];
	readonly report: Report;
}

/** Reads the files or logs at each path, then checks each one and compares them. Changes nothing. */
export async function judgeFiles(
	inputs: Inputs,
	options: JudgeOptions,
	signal: AbortSignal,
	reader: TextReader,
): Promise<JudgedFiles> {
	using wal = options.walDir === undefined ? undefined : await openEtcdPath(options.walDir, signal, options.onRead);
	const { given, paths: all } = inputs;
	// A container that has just started has an empty log.
	const paths = all.filter(path => !(isLogName(path) && isEmpty(path)));
	if (paths.length === 0 && all.length > 0) {
		throw new ExpectedError(t('{0} is empty.', all.join(', ')));
	}
	const logs: LogDigest[] = [];
	for (const path of paths.filter(isTextFile)) {
		const read = await readLog(inputs.lines(path, signal), path, signal);
		const log = Array.isArray(read) ? reader.read(read, path) : read;
		const pod = inputs.podOf(path);
		if (log) {
			logs.push({ ...log, ...(pod !== undefined && { pod }) });
		}
	}
	const others = paths.filter(path => !isTextFile(path));
	const disks = await readDisks(others, signal, { ...options, ...(wal && { walDir: wal.path }) });
	const unread = [
		...logs.flatMap(log => log.unread ?? []),
		...disks.flatMap(disk => disk.unread.map(each => each.reason)),
	];
	const current = withoutOldErrors(acrossRotations(logs), given);
	// The user expects an answer about a file that they name.
	const quiet = findQuietLogs(current)
		.map(({ document }) => document)
		.filter(path => !given.includes(path));
	return {
		disks,
		logs,
		rows: [...disks.map(summaryRow), ...logs.map(logRow)],
		report: withSkipped(reader.judge(prepareFiles(disks, current, new Set(quiet)), options), [
			...inputs.skipped,
			...unread,
		]),
	};
}

export function logRow(log: LogDigest): Row {
	const { document, lines, foreign, memberId, first, last } = log;
	const timeOf = (time: number | undefined) => (time === undefined ? undefined : new Date(time).toISOString());
	return { log: document, lines, foreign, memberId, first: timeOf(first), last: timeOf(last) };
}

/** Only the checks that apply to the given kinds of files. `quiet` logs need not show that their program runs. */
export function prepareFiles(
	disks: readonly MemberDisk[],
	given: readonly LogDigest[],
	quiet: ReadonlySet<string> = new Set(),
): PreparedFiles {
	const read = given.filter(({ document, foreign, lines }) => foreign < lines || !quiet.has(document));
	const { logs = [] } = withoutSecrets({ facts: { logs: read }, gaps: {} }).facts;
	const ofQuiet =
		quiet.size > 0
			? [t('Logs that do not show whether their program runs: {0} of {1}.', quiet.size, given.length)]
			: [];
	return {
		facts: { disks, logs },
		checks: [...(disks.length > 0 ? diskChecks : []), ...(logs.length > 0 ? logChecks : [])],
		causes: logCauses,
		notes: [...notesOn(disks), ...ofQuiet],
		...findDoubts(logs.filter(({ document }) => !quiet.has(document))),
	};
}

export function judge({ facts, checks, ...about }: PreparedFiles, { settings, targets, now }: JudgeOptions): Report {
	const name = [...new Set(facts.disks.flatMap(({ clusterId }) => clusterId ?? []))].join(', ');
	return diagnose(checks, { facts: { ...facts, now, targets }, gaps: {} }, settings, { ...about, name, takenAt: now });
}

function notesOn(disks: readonly MemberDisk[]): string[] {
	return disks
		.filter(({ isMixed }) => isMixed)
		.map(({ document }) =>
			t('{0}: etcd wrote to its files while they were being read. The data shown may be inconsistent.', document),
		);
}
