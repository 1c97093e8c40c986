import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { parseAllDocuments } from 'yaml';
import { findingsOf } from '../../src/engine/diagnose.ts';
import type { Finding } from '../../src/model/finding.ts';
import { isEnvironment, isUnit } from '../../src/config/analysis/relevance.ts';
import { applyEdits, editsOf } from '../../src/config/parse/index.ts';
import { fuzzRuns } from '../support/fuzz-runs.ts';
import { findings, fixturesOf, lintText } from '../unit/config/lint-of.ts';
import '../support/fail-on-bugs.ts';

const fixtures = [...fixturesOf('config').values(), ...fixturesOf('config-silent').values()];
const words = [
	'etcd',
	'local',
	'name',
	'value',
	'extraArgs',
	'constructor',
	'__proto__',
	'kind',
	'apiVersion',
	'external',
];
const pieces = [
	'\n',
	' ',
	'  ',
	': ',
	'- ',
	'{',
	'}',
	'[',
	']',
	'"',
	"'",
	'|\n',
	'&a ',
	'*a',
	'<<: ',
	'#',
	'# c\n',
	'---\n',
	'x',
	'1',
	', ',
	'𝔞',
];

const edit = fc.record({
	at: fc.double({ min: 0, max: 1, noNaN: true }),
	remove: fc.oneof(fc.constant(0), fc.nat(4), fc.nat(60)),
	insert: fc.oneof(
		fc.constantFrom(...pieces),
		fc.constantFrom(...words),
		fc.constantFrom(...fixtures).map(text => text.slice(0, 200)),
	),
});

const mutated = fc
	.tuple(
		fc.constantFrom(...fixtures),
		fc.array(edit, { maxLength: 4 }),
		fc.constantFrom('\n', '\r\n'),
		fc.constantFrom('', '\uFEFF'),
	)
	.map(([text, edits, eol, mark]) => {
		const changed = edits.reduce((current, { at, remove, insert }) => {
			const offset = Math.floor(at * current.length);
			return current.slice(0, offset) + insert + current.slice(offset + remove);
		}, text);
		return mark + changed.replaceAll('\n', eol);
	});

describe('lint with randomly edited files', () => {
	it('never throws, locates every finding, and removes it with its fix', async () => {
		await fc.assert(fc.property(mutated, checkFindings), fuzzRuns(100_000));
	}).timeout(3_600_000);
});

function checkFindings(text: string): void {
	const { report, set } = lintText(text);
	const [file] = set.files;
	for (const finding of findingsOf(report)) {
		const { location } = finding;
		assert.ok(location, finding.check);
		const { line, column, endLine, endColumn } = location;
		assert.ok(line >= 1 && column >= 1 && (endLine > line || (endLine === line && endColumn >= column)), finding.check);
		assert.ok(endLine <= text.split(/\r\n|\r|\n/).length, finding.check);
		const edits = finding.fix && file && editsOf(finding.fix, file);
		if (edits) {
			checkFix(text, applyEdits(text, edits), finding);
		}
	}
}

/** Checks the result of a fix independently of the code that creates it. */
function checkFix(before: string, after: string, finding: Finding): void {
	const what = `${finding.check}: ${finding.fix?.title}\n${after}`;
	if (isUnit(before) || isEnvironment(before)) {
		assert.deepEqual(commentLinesOf(after), commentLinesOf(before), `loses a comment: ${what}`);
	} else {
		// How many errors follow the first one depends on how the parser recovers.
		assert.ok(
			firstErrorLineIn(after) >= firstErrorLineIn(before) || errorsIn(after).length <= errorsIn(before).length,
			`breaks the YAML: ${what}`,
		);
	}
	const same = (text: string) =>
		findings(text).filter(({ check, message }) => check === finding.check && message === finding.message).length;
	// The last of duplicate keys applies. Without it the previous one does, which may have the same finding.
	const isTwice = findings(before).some(({ check }) => check === 'config/duplicate-key');
	const most = same(before) - (isTwice ? 0 : 1);
	assert.ok(same(after) <= most, `leaves the finding: ${what}`);
}

function commentLinesOf(text: string): string[] {
	return text.split(/\r\n|\r|\n/).filter(line => /^[ \t]*[#;]/.test(line));
}

function firstErrorLineIn(text: string): number {
	return Math.min(...errorsIn(text).map(({ linePos }) => linePos?.[0].line ?? 0));
}

function errorsIn(text: string) {
	const documents = parseAllDocuments(text, { uniqueKeys: false, strict: false, logLevel: 'silent' });
	return Array.isArray(documents) ? documents.flatMap(document => document.errors) : [];
}
