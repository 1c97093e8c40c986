import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { explainCopied } from '../../src/app/explain-text.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { decideVerdict } from '../../src/engine/verdict.ts';
import { jsonReportOf } from '../../src/report/json.ts';
import { runForReport } from './report-table.ts';
import { makeTempDir } from './temp-dir.ts';

const root = join(import.meta.dirname, '..', 'cases');

/** The cases that inspect a text. */
export const caseTexts = readdirSync(root)
	.filter(name => existsSync(join(root, name, 'case.json')))
	.flatMap(name => {
		const [command, file = '']: string[] = JSON.parse(readFileSync(join(root, name, 'case.json'), 'utf8')).run;
		const path = join(root, name, file);
		const isText = command === 'inspect' && /\.(?:log|txt)$/.test(file) && statSync(path).isFile();
		return isText ? [{ name, file, lines: readFileSync(path, 'utf8').trimEnd().split('\n') }] : [];
	});

export function readCase(name: string): string[] {
	return caseTexts.filter(each => each.name === name)[0].lines;
}

/** `quorum inspect` with these files, in their order. */
export async function inspectTexts(files: Readonly<Record<string, readonly string[]>>) {
	const dir = makeTempDir('texts');
	for (const [name, lines] of Object.entries(files)) writeFileSync(join(dir, name), `${lines.join('\n')}\n`);
	const { code, report } = await runForReport(['inspect', ...Object.keys(files)], dir);
	return { code, report, causes: (report.causes ?? []).map(({ cause, because }) => `${cause}: ${because}`) };
}

/** The same for one text, as the editor and assistants explain it. It is several times faster. */
export async function explainLines(name: string, lines: readonly string[]) {
	const judged = await explainCopied(lines.join('\n'), name, {
		settings: defaultSettings,
		targets: {},
		now: Date.now(),
	});
	const report = jsonReportOf(judged, '0.0.0');
	const causes = report.causes.map(({ cause, because }) => `${cause}: ${because}`);
	return { code: decideVerdict(judged, { source: 'files' }).exitCode, report, causes };
}

/** The log of an unrelated program, with an error that no rule knows. */
export const ledger = [1, 2, 3, 4, 5].map(
	minute => `E0305 10:0${minute}:01.000000       1 ledger.go:10] failed to balance the ledger: password=hunter2-x9`,
);
