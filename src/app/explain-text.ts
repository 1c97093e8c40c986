import { formatBytes, MiB } from '../base/bytes.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { withoutTerminalCodes } from '../base/shell/terminal-codes.ts';
import { lint } from '../config/lint/lint.ts';
import type { Report } from '../engine/report.ts';
import { joinWrapped, partsOf, unquotedLines, type CopiedLine, type CopiedPart } from '../logs/copied-text.ts';
import { isErrorText, parseLogLine } from '../logs/log-line.ts';
import { digestCopied } from '../logs/log-of.ts';
import { programOfLines } from '../logs/programs.ts';
import type { Finding } from '../model/finding.ts';
import type { LogDigest } from '../model/log-facts.ts';
import {
	judge,
	judgeFiles,
	prepareFiles,
	type JudgedFiles,
	type JudgeOptions,
} from '../storage/inspect/inspect-report.ts';
import { importForeign } from './runs/import.ts';

export type ExplainOptions = Pick<JudgeOptions, 'settings' | 'targets' | 'now'>;

/** A text is read at once, without a pause for other work. */
const longestText = 16 * MiB;

/** Explains whatever a person copied: logs, commands with their output, configuration. Reads and sends nothing. */
export function explainText(text: string, name: string, options: ExplainOptions): Report {
	if (text.length > longestText) {
		throw new ExpectedError(
			t('The text has more than {0}. Save it and run `quorum inspect FILE`.', formatBytes(longestText)),
		);
	}
	const reports: Report[] = [];
	const log = readText(
		text
			.replace(/^\ufeff/, '')
			.replace(/\n$/, '')
			.split('\n'),
		name,
		options,
		reports,
	);
	return together(judge(prepareFiles([], log ? [log] : []), options), reports);
}

/** The same for files, folders and standard input, which can also be etcd's own files. */
export async function explainFiles(
	paths: readonly string[],
	options: JudgeOptions,
	signal: AbortSignal,
): Promise<JudgedFiles> {
	const reports: Report[] = [];
	const judged = await judgeFiles(paths, options, signal, {
		read: (lines, name) => readText(lines, name, options, reports),
		judge,
	});
	return { ...judged, report: together(judged.report, reports) };
}

/** Whether the beginning or the end of a text is from a known program. Takes the same time for a text of any length. */
export function mayBeExplained(text: string): boolean {
	const sample = text.length > 16_000 ? `${text.slice(0, 8000)}\n${text.slice(-8000)}` : text;
	const lines = sample.split('\n').map(line => withoutTerminalCodes(line).replace(/^[\s>]+/, ''));
	return programOfLines(lines) !== undefined || lines.some(line => parseLogLine(line)?.program !== undefined);
}

/** Adds the reports about configuration and output of etcdctl to `reports`. Returns the rest, unless nothing is left. */
function readText(
	lines: readonly string[],
	name: string,
	options: ExplainOptions,
	reports: Report[],
): LogDigest | undefined {
	const copied = unquotedLines(lines);
	const rest: CopiedLine[] = [];
	const before = reports.length;
	// In a file, a comment can look like a prompt.
	const isFile = /^(?:---|apiVersion:|kind:)/.test(copied.find(({ text }) => /^[^#]/.test(text))?.text ?? '');
	for (const part of isFile ? [{ command: '', lines: copied }] : partsOf(copied)) {
		const linted = lintPart(part, name, options);
		if (linted) {
			reports.push(linted);
		} else {
			part.lines.forEach(line => rest.push(line));
		}
	}
	const joined = joinWrapped(rest);
	const answers = partsOf(joined).filter(part => part.lines.some(({ text }) => answerOfEtcd.test(text)));
	const imported = importParts(answers, name, options);
	if (imported) {
		reports.push(imported);
	}
	const read = new Set(imported ? answers.flatMap(part => part.lines).filter(isOfEtcdctl) : []);
	const log = digestCopied(
		joined.filter(line => !read.has(line)),
		name,
		lines.length,
	);
	return reports.length > before && log.foreign >= log.lines ? undefined : log;
}

/** Output of etcdctl that a member has answered. If none has, the errors of the client say more. */
const answerOfEtcd =
	/^\s*(?:\{"header"|\[\{"[Ee]ndpoint"|"(?:Endpoint|RaftTerm|ClusterID)" ?:|[|│].*(?:PEER ADDRS|RAFT INDEX|HASH|\btrue\b)|\S+ is healthy: |[\da-f]{6,16}, (?:un)?started, |\S+, [\da-f]{6,16}, \d+\.\d+\.|memberID:\d+ alarm:)/;

function isOfEtcdctl({ text }: CopiedLine): boolean {
	return (
		answerOfEtcd.test(text) ||
		/^\s*[|│]| is unhealthy: |^Error: unhealthy cluster|retrying of unary invoker failed/.test(text) ||
		(!isErrorText(text) && parseLogLine(text) === undefined)
	);
}

function importParts(
	parts: readonly CopiedPart[],
	name: string,
	{ settings, now }: ExplainOptions,
): Report | undefined {
	const files = parts.map(({ lines }) => ({
		path: name,
		text: lines.map(({ text }) => text).join('\n'),
		writtenAt: now,
		isFound: true as const,
	}));
	try {
		return files.length === 0 ? undefined : { ...importForeign(files, { settings, only: [] }).report, notes: [] };
	} catch (error) {
		// It only looked like output of etcdctl, and is read as a log.
		if (error instanceof ExpectedError) {
			return undefined;
		}
		throw error;
	}
}

/** Lint chooses its parser by the name of a file, and a paste has none. */
const fileNames: readonly (readonly [content: RegExp, name: string])[] = [
	[/^(?:apiVersion|kind): /, 'text.yaml'],
	[/^\[Service\]/, 'text.service'],
	[/^\s*\[plugins[.\]]|^disabled_plugins ?=/, 'containerd/config.toml'],
	[/^ETCD_[A-Z_]+=\S*$/, 'etcd.env'],
	[/^(?:data-dir|listen-client-urls|initial-cluster): /, 'etcd.yaml'],
];

function lintPart({ command, lines }: CopiedPart, name: string, options: ExplainOptions): Report | undefined {
	const own = command === '' ? lines : lines.slice(1);
	const shown = /^(?:sudo )?cat (\S+\.(?:ya?ml|toml|service|conf|env))$/.exec(command)?.[1];
	const path = shown ?? fileNames.find(([content]) => own.some(({ text }) => content.test(text)))?.[1];
	if (path === undefined || own.some(({ text }) => parseLogLine(text) !== undefined)) {
		return undefined;
	}
	const { report } = lint([{ path, text: `${own.map(({ text }) => text).join('\n')}\n` }], options);
	// A fix is for the text without its quoting.
	const placed = ({ fix: _fix, ...finding }: Finding): Finding => {
		const { location } = finding;
		const numberOf = (line: number): number => (own[line - 1] ?? own.at(-1))?.number ?? 1;
		return location
			? {
					...finding,
					location: { ...location, file: name, line: numberOf(location.line), endLine: numberOf(location.endLine) },
				}
			: finding;
	};
	const verdicts = report.verdicts.map(({ check, verdict }) => ({
		check,
		verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(placed) } : verdict,
	}));
	const isRead = verdicts.some(({ verdict }) => verdict.kind === 'passed' || verdict.kind === 'failed');
	return isRead ? { ...report, verdicts } : undefined;
}

const kindsByWeight = ['failed', 'unknown', 'passed', 'notApplicable'];

/** One report with one verdict per check. */
function together(first: Report, others: readonly Report[]): Report {
	if (others.length === 0) {
		return first;
	}
	const all = [first, ...others];
	const byCheck = Map.groupBy(
		all.flatMap(({ verdicts }) => verdicts),
		({ check }) => check,
	);
	const verdicts = [...byCheck].flatMap(([check, each]) => {
		const own = each.map(({ verdict }) => verdict);
		const findings = own.flatMap(verdict => (verdict.kind === 'failed' ? verdict.findings : []));
		return own
			.sort((a, b) => kindsByWeight.indexOf(a.kind) - kindsByWeight.indexOf(b.kind))
			.slice(0, 1)
			.map(verdict => ({ check, verdict: verdict.kind === 'failed' ? { ...verdict, findings } : verdict }));
	});
	const causes = all.flatMap(report => report.causes ?? []);
	const crashed = all.flatMap(report => report.crashed ?? []);
	const uncheckedFiles = all.flatMap(report => report.uncheckedFiles ?? []);
	const { isUnexplained: _isUnexplained, ...base } = all.find(({ members }) => members.length > 0) ?? first;
	return {
		...base,
		verdicts,
		causes,
		notes: [...new Set(all.flatMap(({ notes }) => notes))],
		...(crashed.length > 0 && { crashed }),
		...(uncheckedFiles.length > 0 && { uncheckedFiles }),
		...(first.isUnexplained && causes.length === 0 && { isUnexplained: true }),
	};
}
