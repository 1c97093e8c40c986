import assert from 'node:assert/strict';
import { offeredFix } from '../../../src/config/lint/fix-files.ts';
import { applyEdits } from '../../../src/config/parse/index.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { findings, fixturesOf, lintText, options } from './lint-of.ts';
import { makeMistakes } from './single-mistakes.ts';

const isMarker = ({ severity }) => severity !== 'info';
const describeAll = found => found.map(({ check, location, message }) => `${location?.line} ${check}: ${message}`);

/** The warnings and errors of a text that its original does not have. */
function findNew(text, original) {
	const run = lintText(text);
	const found = findingsOf(run.report).filter(each => isMarker(each) && !original.includes(each.message));
	return { found, file: run.set.files[0] };
}

describe('one mistake in a valid kubeadm file', function () {
	this.timeout(120_000);

	for (const [name, valid] of fixturesOf('kubeadm-valid')) {
		it(`gives one marker in ${name}, whose fix leaves none`, () => {
			const own = findings(valid).filter(isMarker);
			assert.deepEqual(describeAll(own.filter(({ message }) => !message.includes('deprecated'))), []);
			const original = own.map(({ message }) => message);
			const failures = [];
			let fixes = 0;
			const mistakes = makeMistakes(valid, 39);
			for (const { how, line, text } of mistakes) {
				const { found, file } = findNew(text, original);
				const fix = found.length === 1 ? offeredFix(found[0], file, options) : undefined;
				const left = fix && 'edits' in fix ? findNew(applyEdits(text, fix.edits), original).found : [];
				fixes += Number(fix !== undefined && 'edits' in fix);
				if (found.length !== 1 || left.length > 0 || (found[0].fix && !(fix && 'edits' in fix))) {
					const after = describeAll(left).map(each => `after the fix: ${each}`);
					failures.push([`${how} in line ${line}`, ...describeAll(found), ...after].join('\n    '));
				}
			}
			assert.equal(failures.length, 0, failures.join('\n'));
			assert.ok(fixes > mistakes.length / 2, `${fixes} of ${mistakes.length} have a fix`);
		});
	}
});
