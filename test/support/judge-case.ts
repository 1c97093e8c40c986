import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Judged } from '../corpus/invariant.ts';
import { judgeScreen, reportIn, runForReport, withJson, writeRow } from './report-table.ts';
import { runInProcess, type Printed } from './run-in-process.ts';

export const casesFolder = join(import.meta.dirname, '..', 'cases');
export const caseNames = readdirSync(casesFolder).filter(name => existsSync(join(casesFolder, name, 'case.json')));

export function readCaseFile(name: string) {
	return JSON.parse(readFileSync(join(casesFolder, name, 'case.json'), 'utf8'));
}

/** A case tests the command itself. That prints one format, so it runs again only if the row needs the other one. */
export async function judgeCase(name: string): Promise<Judged & { readonly printed: Printed }> {
	const folder = join(casesFolder, name);
	const args: string[] = readCaseFile(name).run;
	const printed = await runInProcess(withJson(args), folder);
	const own = reportIn(printed);
	const { code, report } = own ? { code: printed.code, report: own } : await runForReport(args, folder);
	const plain = args.filter(
		(word, index) => !['--details', '--format'].includes(word) && args[index - 1] !== '--format',
	);
	const isPlain = args[args.indexOf('--format') + 1] === 'text' && !args.includes('--details');
	const screen = await judgeScreen(report, async () => (isPlain ? printed : await runInProcess(plain, folder)).stdout);
	const result = { code, report, screen };
	return { ...result, name: `case/${name}`, row: writeRow(`case/${name}`, result), printed };
}
