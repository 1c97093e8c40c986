import { formatBytes, MiB } from '../base/bytes.ts';
import { ExpectedError } from '../base/errors.ts';
import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { withoutTerminalCodes } from '../base/shell/terminal-codes.ts';
import type { CheckSettings } from '../engine/check.ts';
import type { Report } from '../engine/report.ts';
import { parseLogLine } from '../logs/log-line.ts';
import { programOfLines } from '../logs/programs.ts';
import type { Targets } from '../model/facts.ts';
import { joinSaved } from '../saved/saved.ts';
import type { ReadOptions } from '../storage/inspect/read-disks.ts';
import type { JudgedFiles } from './text/judge-files.ts';

export interface ExplainOptions {
	readonly settings: CheckSettings;
	/** Version of etcd that will use the files. */
	readonly targets: Targets;
	readonly now: number;
}

const ofText = { only: [], isAnyText: true } as const;

/** A text is read at once, without a pause for other work. */
const longestText = 16 * MiB;

function linesOf(text: string): string[] {
	if (text.length > longestText) {
		throw new ExpectedError(
			forFrontEnd({
				commandLine: t('The text has more than {0}. Save it and run `quorum inspect FILE`.', formatBytes(longestText)),
				editor: t('The text has more than {0}. Select a smaller part.', formatBytes(longestText)),
			}),
		);
	}
	return text
		.replace(/^\ufeff/, '')
		.replace(/\n$/, '')
		.split('\n');
}

/** Explains whatever a person copied: logs, commands with their output, configuration. Reads and sends nothing. */
export async function explainCopied(
	text: string,
	name: string,
	options: ExplainOptions,
	signal: AbortSignal = new AbortController().signal,
): Promise<Report> {
	const { readLines } = await import('../saved/read-lines.ts');
	const { diagnoseSaved } = await import('./saved/diagnose-saved.ts');
	const saved = joinSaved([readLines(linesOf(text), { file: name, line: 1 }, {})]);
	const source = { path: name, saved, layout: undefined, listed: [{ path: name }] };
	return (await diagnoseSaved(source, [], { ...options, ...ofText }, { signal })).report;
}

/** The same for files, folders, archives and standard input, which can also be etcd's own files. */
export async function explainFiles(
	paths: readonly string[],
	options: ExplainOptions & ReadOptions,
	signal: AbortSignal,
): Promise<JudgedFiles> {
	const { openSaved } = await import('../saved/node/open-saved.ts');
	const { listEtcdPaths } = await import('../saved/node/etcd-paths.ts');
	const { readDisks } = await import('../storage/inspect/read-disks.ts');
	const { summaryRow } = await import('../storage/inspect/summary.ts');
	const { openEtcdPath } = await import('../storage/node/open-packed.ts');
	const { diagnoseSaved } = await import('./saved/diagnose-saved.ts');
	const { logRow } = await import('./text/judge-files.ts');
	const { walDir, onRead } = options;
	using open = await openSaved(paths, { signal, onRead });
	using wal = walDir === undefined ? undefined : await openEtcdPath(walDir, signal, onRead);
	const disks = await readDisks(listEtcdPaths(open), signal, { ...options, ...(wal && { walDir: wal.path }) });
	const { report, logs } = await diagnoseSaved({ ...open, disks }, [], { ...options, ...ofText }, { signal });
	return { disks, logs, rows: [...disks.map(summaryRow), ...logs.map(logRow)], report };
}

/** Whether the beginning or the end of a text is from a known program. Takes the same time for a text of any length. */
export function mayBeExplained(text: string): boolean {
	const sample = text.length > 16_000 ? `${text.slice(0, 8000)}\n${text.slice(-8000)}` : text;
	const lines = sample.split('\n').map(line => withoutTerminalCodes(line).replace(/^[\s>]+/, ''));
	return programOfLines(lines) !== undefined || lines.some(line => parseLogLine(line)?.program !== undefined);
}
