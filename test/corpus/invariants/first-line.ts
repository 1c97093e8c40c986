import assert from 'node:assert/strict';
import { decideVerdict } from '../../../src/engine/verdict.ts';
import { headlineOf } from '../../../src/report/headline.ts';
import type { Invariant } from '../invariant.ts';

export function assertFirstLineAgrees({ explained, firstLine: { status, cause }, level }) {
	const line = headlineOf(explained) ?? '';
	if (status === 'works' && cause?.impact === 'outage') {
		assert.ok(cause.effect, `An outage does not say what fails while reads work: ${line}`);
	}
	if (
		status === 'reads-fail' &&
		explained.causes.some(({ impact, isFallback }) => impact === 'outage' && !isFallback)
	) {
		assert.equal(cause.impact, 'outage', line);
	}
	assert.ok(!cause || level !== 'healthy', line);
	assert.ok(!cause?.after?.some(root => explained.causes.some(each => each.cause === root)), line);
}

export const firstLine: Invariant = {
	title: 'No cause contradicts the first line',
	check({ run }) {
		if (run) assertFirstLineAgrees(decideVerdict(run.report));
	},
};
