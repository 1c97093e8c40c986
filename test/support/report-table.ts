import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JsonReport } from './command-line.ts';
import { runInProcess, type Printed } from './run-in-process.ts';

/** What Quorum makes of each recording, case and kept drill. `npm run reports` writes it. */
export const tablePath = join(import.meta.dirname, '..', 'reports.tsv');

export const tableHead = 'input\texit code\tcauses, each with its steps\tcertainty of each\tlogs with open errors';

export interface Result {
	readonly code: number;
	readonly report: Partial<JsonReport>;
}

/** `inspect` prints one object per line, and one of them contains the report. */
export function reportIn({ stdout }: Printed): Partial<JsonReport> | undefined {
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
	return { code: printed.code, report: reportIn(printed) ?? {} };
}

/** What a step is for, without its words. */
function describeIntent({ kind, repair, effect, isProof, discardsData }): string {
	return [repair ?? kind, effect, isProof && 'proof', discardsData && 'DISCARDS'].filter(Boolean).join(':');
}

export function writeRow(name: string, { code, report }: Result): string {
	const causes = (report.causes ?? []).map(
		({ cause, steps = [] }) => `${cause} (${steps.map(describeIntent).join(' ')})`,
	);
	const certainties = (report.causes ?? []).map(({ certainty }) => certainty);
	const open = (report.anomalies?.items ?? []).map(({ component }) => component);
	return [name, code, ...[causes, certainties, open].map(column => column.join('; ') || '-')].join('\t');
}

/** The rows whose names start like this. */
export function readRows(start = ''): string[] {
	const [, ...rows] = readFileSync(tablePath, 'utf8').trimEnd().split(/\r?\n/);
	return rows.filter(row => row.startsWith(start));
}
