import { formatBytes, MiB } from '../base/bytes.ts';
import { ExpectedError } from '../base/errors.ts';
import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { withoutTerminalCodes } from '../base/shell/terminal-codes.ts';
import type { Report } from '../engine/report.ts';
import { parseLogLine } from '../logs/log-line.ts';
import { programOfLines } from '../logs/programs.ts';
import { judgeFiles, prepareFiles, type JudgedFiles, type JudgeOptions } from '../storage/inspect/inspect-report.ts';
import { CopiedTexts } from './text/copied-texts.ts';

export type ExplainOptions = Pick<JudgeOptions, 'settings' | 'targets' | 'now'>;

/** A text is read at once, without a pause for other work. */
const longestText = 16 * MiB;

/** Explains whatever a person copied: logs, commands with their output, configuration. Reads and sends nothing. */
export function explainText(text: string, name: string, options: ExplainOptions): Report {
	if (text.length > longestText) {
		throw new ExpectedError(
			forFrontEnd({
				commandLine: t('The text has more than {0}. Save it and run `quorum inspect FILE`.', formatBytes(longestText)),
				editor: t('The text has more than {0}. Select a smaller part.', formatBytes(longestText)),
			}),
		);
	}
	const texts = new CopiedTexts(options);
	const lines = text
		.replace(/^\ufeff/, '')
		.replace(/\n$/, '')
		.split('\n');
	const log = texts.read(lines, name);
	return texts.judge(prepareFiles([], log ? [log] : []));
}

/** The same for files, folders and standard input, which can also be etcd's own files. */
export function explainFiles(
	paths: readonly string[],
	options: JudgeOptions,
	signal: AbortSignal,
): Promise<JudgedFiles> {
	return judgeFiles(paths, options, signal, new CopiedTexts(options));
}

/** Whether the beginning or the end of a text is from a known program. Takes the same time for a text of any length. */
export function mayBeExplained(text: string): boolean {
	const sample = text.length > 16_000 ? `${text.slice(0, 8000)}\n${text.slice(-8000)}` : text;
	const lines = sample.split('\n').map(line => withoutTerminalCodes(line).replace(/^[\s>]+/, ''));
	return programOfLines(lines) !== undefined || lines.some(line => parseLogLine(line)?.program !== undefined);
}
