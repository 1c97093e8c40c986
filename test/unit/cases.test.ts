import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { severities, type Severity } from '../../src/model/finding.ts';
import { listViolations } from '../corpus/invariant.ts';
import { provedLosses } from '../corpus/invariants/proved-losses.ts';
import { settingsFirst } from '../corpus/invariants/settings-first.ts';
import { tableRow } from '../corpus/invariants/table-row.ts';
import { caseNames, casesFolder, judgeCase, readCaseFile } from '../support/judge-case.ts';
import { reportIn, withJson } from '../support/report-table.ts';
import { runInProcess, type Printed } from '../support/run-in-process.ts';

/** Format: see `README.md` in the folder of the cases. */
interface Run {
	readonly run: readonly string[];
	readonly expect?: readonly Expected[];
	readonly silentFrom?: Severity;
	readonly about?: string;
	readonly exitCode?: number;
	readonly prints?: string;
	readonly neverPrints?: string;
}

interface Expected {
	readonly file?: string;
	readonly line?: number;
	readonly lines?: readonly number[];
	readonly atLeast: Severity;
	readonly says: string;
}

interface Shown {
	readonly check: string;
	readonly severity: string;
	readonly text: string;
	readonly file: string;
	readonly line: number | undefined;
}

const notPassing = new Set(JSON.parse(readFileSync(join(casesFolder, 'not-passing.json'), 'utf8')) as string[]);

describe('cases from the field', () => {
	for (const name of caseNames) {
		const isListed = notPassing.has(name);
		it(isListed ? `${name} does not pass yet` : name, async () => {
			const judged = await judgeCase(name);
			const violations = await listViolations(judged.name, judged, [tableRow, provedLosses, settingsFirst]);
			assert.ok(violations.length === 0, violations.join('\n\n'));
			const problems = await problemsOf(name, judged.printed);
			if (isListed) {
				assert.notDeepEqual(problems, [], `${name} passes: remove it from test/cases/not-passing.json`);
			} else {
				assert.deepEqual(problems, []);
			}
		});
	}

	it('match the list of cases that do not pass yet', () => {
		assert.deepEqual(
			[...notPassing].filter(name => !caseNames.includes(name)),
			[],
		);
	});
});

async function problemsOf(name: string, printed: Printed): Promise<string[]> {
	// Written by hand in the documented format.
	const { good, ...faulty } = readCaseFile(name) as Run & { good?: Run };
	const ofGood = good ? await problemsOfGood(name, good) : [];
	return [...problemsOfRun(printed, faulty), ...ofGood.map(problem => `corrected files: ${problem}`)];
}

async function problemsOfGood(name: string, good: Run): Promise<string[]> {
	const printed = await runInProcess(withJson(good.run), join(casesFolder, name));
	const violations = await listViolations(name, { report: reportIn(printed) ?? {} }, [provedLosses]);
	return [...problemsOfRun(printed, good), ...violations];
}

function problemsOfRun(printed: Printed, spec: Run): string[] {
	const { expect = [], silentFrom, about, exitCode, prints, neverPrints } = spec;
	const output = printed.stdout + printed.stderr;
	const shown = expect.length > 0 || silentFrom ? shownIn(printed) : [];
	if (!shown) {
		return [`no report: ${output}`];
	}
	const missing = expect.filter(each => !shown.some(finding => isExpected(finding, each)));
	const tooMuch = shown.filter(
		finding =>
			silentFrom &&
			isAtLeast(finding, silentFrom) &&
			(about ? matches(about, finding.text) : !isDated(finding)) &&
			!expect.some(each => isExpected(finding, each)),
	);
	return [
		...(exitCode !== undefined && exitCode !== printed.code ? [`exit code ${printed.code}: ${output}`] : []),
		...(prints !== undefined && !matches(prints, output) ? [`/${prints}/ is not in: ${output}`] : []),
		...(neverPrints !== undefined && matches(neverPrints, output) ? [`/${neverPrints}/ is in: ${output}`] : []),
		...missing.map(each => `missing: ${JSON.stringify(each)}`),
		...tooMuch.map(
			({ severity, file, line, check, text }) => `too much: ${severity} ${file}:${line} [${check}] ${text}`,
		),
	];
}

/** Findings of a JSON report. */
function shownIn(printed: Printed): Shown[] | undefined {
	return reportIn(printed)?.verdicts?.flatMap(({ check, findings = [] }) =>
		findings.map(({ severity, message, remedy, location, subject }) => ({
			check,
			severity,
			text: `${message} ${remedy}`,
			file: location?.file ?? subject?.id ?? '',
			line: location?.line,
		})),
	);
}

function isExpected(finding: Shown, { file, line, lines = line === undefined ? [] : [line], atLeast, says }: Expected) {
	return (
		(file === undefined || `/${finding.file}`.endsWith(`/${file}`)) &&
		(lines.length === 0 || lines.some(each => each === finding.line)) &&
		isAtLeast(finding, atLeast) &&
		matches(says, finding.text)
	);
}

function isAtLeast({ severity }: Shown, least: Severity): boolean {
	return severities.slice(0, severities.indexOf(least) + 1).some(each => each === severity);
}

function matches(pattern: string, text: string): boolean {
	return new RegExp(pattern, 'im').test(text);
}

/** Whether a finding depends on the date or the newest releases. */
function isDated({ check, text }: Shown): boolean {
	return /known.bug|end.of.life|deprecated/i.test(`${check} ${text}`);
}
