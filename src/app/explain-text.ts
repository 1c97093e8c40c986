import { formatBytes, MiB } from '../base/bytes.ts';
import { ExpectedError } from '../base/errors.ts';
import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { withoutTerminalCodes } from '../base/shell/terminal-codes.ts';
import { joinVerdicts } from '../engine/join-verdicts.ts';
import type { Report } from '../engine/report.ts';
import { parseLogLine } from '../logs/log-line.ts';
import { programOfLines } from '../logs/programs.ts';
import { blankEnded, joinSaved } from '../saved/saved.ts';
import type { SavedSource } from './saved/diagnose-saved.ts';
import { CopiedTexts } from './text/copied-texts.ts';
import { judgeFiles, prepareFiles, type JudgedFiles, type JudgeOptions } from './text/judge-files.ts';

export type ExplainOptions = Pick<JudgeOptions, 'settings' | 'targets' | 'now'>;

/** A text is read at once, without a pause for other work. */
const longestText = 16 * MiB;

/** Explains whatever a person copied: logs, commands with their output, configuration. Reads and sends nothing. */
export function explainText(text: string, name: string, options: ExplainOptions): Report {
	return judgeText(text, name, options).report;
}

function judgeText(text: string, name: string, options: ExplainOptions): JudgedFiles {
	const texts = new CopiedTexts(options);
	const log = texts.read(linesOf(text), name);
	const logs = log ? [log] : [];
	return { ...noFiles, logs, report: texts.judge(prepareFiles([], logs)) };
}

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

/** `explainText` for a text that can also be the output of kubectl, which is judged like a support bundle. */
export async function explainCopied(
	text: string,
	name: string,
	options: ExplainOptions,
	signal: AbortSignal = new AbortController().signal,
): Promise<Report> {
	const { hasClusterData, readLines } = await import('../saved/read-lines.ts');
	const saved = joinSaved([readLines(linesOf(text), { file: name, line: 1 }, {})]);
	const current = saved.ended.length > 0 ? linesOf(text).map(blankEnded(saved, name)).join('\n') : text;
	const judgePlain = async () => judgeText(current, name, options);
	const source = { path: name, saved, layout: undefined };
	return (await (hasClusterData(saved) ? explainSaved(source, options, signal, judgePlain) : judgePlain())).report;
}

/** The same for files, folders, archives and standard input, which can also be etcd's own files. */
export async function explainFiles(
	paths: readonly string[],
	options: JudgeOptions,
	signal: AbortSignal,
): Promise<JudgedFiles> {
	const { openSaved } = await import('../saved/node/open-saved.ts');
	using open = await openSaved(paths, { signal, onRead: options.onRead });
	const { hasPlainInputs, namesEtcdFiles, plainInputsOf } = await import('../saved/node/plain-inputs.ts');
	const { withReasonLocations } = await import('../saved/evidence/locate-in-logs.ts');
	const judgePlain = async (): Promise<JudgedFiles> => {
		const judged = await judgeFiles(plainInputsOf(open), options, signal, new CopiedTexts(options));
		return { ...judged, report: withReasonLocations(judged.report, judged.logs) };
	};
	if (!open.showsCluster || namesEtcdFiles(open)) {
		return await judgePlain();
	}
	return await explainSaved(open, options, signal, hasPlainInputs(open) ? judgePlain : undefined);
}

const noFiles = { disks: [], logs: [], rows: [] };

/** The engine runs once. Texts that show no object, metric or machine are judged as logs and answers of etcdctl. */
async function explainSaved(
	source: SavedSource,
	options: ExplainOptions,
	signal: AbortSignal,
	judgePlain: (() => Promise<JudgedFiles>) | undefined,
): Promise<JudgedFiles> {
	const { showsState } = await import('../saved/evidence/shows-state.ts');
	if (judgePlain && !(await showsState(source.saved, options.now, signal))) {
		return judgePlain();
	}
	const { diagnoseSaved } = await import('./saved/diagnose-saved.ts');
	const { lintShownFiles } = await import('./text/lint-shown-files.ts');
	const run = await diagnoseSaved(source, [], { settings: options.settings, only: [] }, { signal });
	return { ...noFiles, report: joinVerdicts(run.report, await lintShownFiles(source.saved.files, options, signal)) };
}

/** Whether the beginning or the end of a text is from a known program. Takes the same time for a text of any length. */
export function mayBeExplained(text: string): boolean {
	const sample = text.length > 16_000 ? `${text.slice(0, 8000)}\n${text.slice(-8000)}` : text;
	const lines = sample.split('\n').map(line => withoutTerminalCodes(line).replace(/^[\s>]+/, ''));
	return programOfLines(lines) !== undefined || lines.some(line => parseLogLine(line)?.program !== undefined);
}
