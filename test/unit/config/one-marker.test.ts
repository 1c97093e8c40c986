import assert from 'node:assert/strict';
import { offeredFix } from '../../../src/config/lint/fix-files.ts';
import { applyEdits } from '../../../src/config/parse/index.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { Random } from '../../fuzz/random.ts';
import { fixturesOf, lintText, options } from './lint-of.ts';
import { makeMistakes } from './single-mistakes.ts';

const describeAll = found => found.map(({ check, location, message }) => `${location?.line} ${check}: ${message}`);

/** Warnings and errors, without the deprecation of v1beta3. */
function findMarkers(text) {
	const { report, set } = lintText(text);
	const markers = findingsOf(report).filter(
		({ severity, check }) =>
			severity === 'error' || (severity === 'warning' && check !== 'config/api-version-unsupported'),
	);
	return { markers, file: set.files[0] };
}

function assertOneMarkerEach(mistakes) {
	const failures = [];
	let fixed = 0;
	for (const { how, line, text } of mistakes) {
		const { markers, file } = findMarkers(text);
		const [first] = markers;
		const offered = first && offeredFix(first, file, options);
		const left = offered && 'edits' in offered ? findMarkers(applyEdits(text, offered.edits)).markers : undefined;
		fixed += left ? 1 : 0;
		if (markers.length !== 1 || left?.length || (first.fix && !offered)) {
			const after = describeAll(left ?? []).map(each => `after the fix: ${each}`);
			failures.push([`${how} in line ${line}`, ...describeAll(markers), ...after].join('\n    '));
		}
	}
	assert.equal(failures.length, 0, failures.join('\n'));
	assert.ok(fixed > mistakes.length / 3, `${fixed} of ${mistakes.length} have a fix`);
}

describe('one mistake in a valid kubeadm file', function () {
	this.timeout(240_000);

	for (const [name, valid] of fixturesOf('kubeadm-valid')) {
		it(`gives one marker, whose fix leaves none, in a sample of ${name}`, () => {
			const random = new Random(1);
			assert.deepEqual(describeAll(findMarkers(valid).markers), []);
			assertOneMarkerEach(makeMistakes(valid, 1).filter(() => random.below(3) === 0));
		});

		it(`gives one marker, whose fix leaves none, in each line of ${name} @release`, () => {
			assertOneMarkerEach(makeMistakes(valid, 2));
		});
	}
});
