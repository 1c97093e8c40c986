import assert from 'node:assert/strict';
import { labelProblem } from '../../../src/report/page/problem-label.ts';
import { toHtml } from '../../../src/report/page/page.ts';
import { judgeRecorded } from '../../support/judged-drills.ts';
import { renderLive, replayRun } from '../../support/live-page.ts';
import { healthOf } from '../../../src/report/health.ts';

const layoutOf = page => /<main class="(\w+)"/.exec(page)[1];

describe('The layout of the page', () => {
	it('has the members open if nothing is wrong, and beside a cause in etcd', () => {
		const pages = ['healthy-3.6', 'one-member-down-3.6'].map(name =>
			renderLive(replayRun(`test/recordings/${name}.json`)),
		);
		assert.deepEqual(pages.map(layoutOf), ['calm', 'beside']);
		pages.forEach(page => assert.doesNotMatch(page, /id="etcd-state"/));
	});

	it('folds them below the card of a dead worker, also in a file @ci', () => {
		const run = { ...judgeRecorded('kubeadm-8-020/ssh'), checks: [] };
		for (const page of [renderLive(run), toHtml(run, '1')]) {
			assert.equal(layoutOf(page), 'wide');
			assert.match(page, /<article.*worker-1.*<details id="etcd-state">.*class="diagram"/s);
		}
	});

	it('has what still works in a line below the headline', () => {
		const run = replayRun('test/recordings/healthy-3.6.json');
		const health = { ...healthOf(run.report), sentence: 'A fails.', detail: 'B works.' };
		assert.match(renderLive(run, { health }), /<h1>A fails\.<\/h1> <p class="detail">B works\.<\/p>/);
	});
});

describe('The label of a problem', () => {
	it('names its object once', () => {
		const findings = [{ subject: { kind: 'member', name: 'm1' } }];
		const labels = ['m1 is not running', 'm10 is not running'].map(title => labelProblem({ title, findings }));
		assert.deepEqual(labels, ['m1 is not running', 'm1: m10 is not running']);
	});
});
