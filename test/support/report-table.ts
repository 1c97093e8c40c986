import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JsonReport } from './command-line.ts';
import { runInProcess, type Printed } from './run-in-process.ts';

/** What Quorum makes of each recording, case and kept drill. `npm run reports` writes it. */
export const tablePath = join(import.meta.dirname, '..', 'reports.tsv');

export const tableHead =
	'input\texit code\tcauses, each with its steps\tcertainty of each\tlogs with open errors\tscreen';

export interface Result {
	readonly code: number;
	readonly report: Partial<JsonReport>;
	/** Whether its text fits a screen, or why it need not. */
	readonly screen?: string;
}

/** `inspect` prints one object per line, and one of them contains the report. */
export function reportIn({ stdout }: Pick<Printed, 'stdout'>): Partial<JsonReport> | undefined {
	const lines = stdout.startsWith('{\n') ? [stdout] : stdout.split('\n').filter(line => line.startsWith('{'));
	return lines
		.map(line => JSON.parse(line))
		.map(object => object.report ?? object)
		.find(each => each.verdicts);
}

export function withJson(args: readonly string[]): string[] {
	return [...args, ...(args.includes('--format') ? [] : ['--format', 'json'])];
}

export async function runForReport(args: readonly string[], folder: string): Promise<Result> {
	const asked = args.map((word, index) => (word === 'text' && args[index - 1] === '--format' ? 'json' : word));
	const printed = await runInProcess(withJson(asked), folder);
	// Its exit code is that of a cluster that could not be checked.
	if (printed.stderr.includes('this is a bug')) throw new Error(printed.stderr);
	return { code: printed.code, report: reportIn(printed) ?? {} };
}

const screenLines = 24;

/** Whether the default text fits a screen. Only one fault with a reason must, so `print` is called only for that. */
export async function judgeScreen(
	{ causes = [] }: Result['report'],
	print: () => string | Promise<string>,
): Promise<string> {
	const [cause, other] = causes;
	if (!cause) return '-';
	if (other) return 'several causes';
	return cause.certainty === 'open' ? 'has all leads' : judgeLength(await print());
}

/** No step and no error is left out to save space. */
function judgeLength(text: string): string {
	const count = (part: string) => part.trimEnd().split('\n').length;
	if (count(text) <= screenLines) return 'fits';
	if (count(/^ {3}→.*\n(?: {5}.*\n)*/m.exec(text)?.[0] ?? '') >= screenLines / 2) return 'long steps';
	return /^error {2}/m.test(text) ? 'other errors' : 'TOO LONG';
}

/** What a step is for, without its words. */
function describeIntent({ kind, repair, effect, isProof, discardsData }): string {
	return [repair ?? kind, effect, isProof && 'proof', discardsData && 'DISCARDS'].filter(Boolean).join(':');
}

export function writeRow(name: string, { code, report, screen = '-' }: Result): string {
	const causes = (report.causes ?? []).map(
		({ cause, steps = [] }) => `${cause} (${steps.map(describeIntent).join(' ')})`,
	);
	const certainties = (report.causes ?? []).map(({ certainty }) => certainty);
	const open = (report.anomalies?.items ?? []).map(({ component }) => component);
	return [name, code, ...[causes, certainties, open].map(column => column.join('; ') || '-'), screen].join('\t');
}

/** The rows whose names start like this. */
export function readRows(start = ''): string[] {
	const [, ...rows] = readFileSync(tablePath, 'utf8').trimEnd().split(/\r?\n/);
	return rows.filter(row => row.startsWith(start));
}
