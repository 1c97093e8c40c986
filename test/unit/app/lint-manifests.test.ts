import assert from 'node:assert/strict';
import { lintedWorkspace } from '../../../src/config/lint/place.ts';
import { specsOf } from '../../../src/config/parse/index.ts';
import { judgeRun } from '../../../src/app/diagnose.ts';
import { withLint } from '../../../src/app/lint-manifests.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { headlineOf } from '../../../src/report/headline.ts';
import { each, except, factsOf, now, silent, statusOf } from '../../support/facts.ts';
import { etcdPod, setOf } from '../config/parse/sample.ts';

/** A run with the manifests of m0 and m2; the latter has an unknown flag. */
async function reportFor(facts: Parameters<typeof factsOf>[0]) {
	const set = setOf({
		'a/etcd.yaml': etcdPod('--name=m0'),
		'b/etcd.yaml': etcdPod('--name=m2', '--quota-backend-byte=1'),
	});
	const workspace = { ...lintedWorkspace(set, []), specs: specsOf(set) };
	const options = { settings: defaultSettings, only: [] };
	const run = judgeRun(
		{ facts: factsOf({ ...facts, manifests: workspace.specs }), gaps: {} },
		{ name: '' },
		options,
		now,
	);
	return explain(await withLint(run, workspace, [], new AbortController().signal));
}

describe('Manifests in a diagnosis', () => {
	it('explain a member that is down by an error in its file', async () => {
		const statuses = except(
			each(index => statusOf(index)),
			2,
			silent(2),
		);
		const explained = await reportFor({ statuses });
		assert.match(headlineOf(explained) ?? '', /etcd on m2 does not start: etcd has no flag "quota-backend-byte"\.$/);
		assert.ok(explained.causes[0]?.findings.some(({ check }) => check === 'etcd/member-unreachable'));
	});

	it('only report the error if the member is running', async () => {
		const explained = await reportFor({});
		assert.deepEqual(explained.causes, []);
		assert.ok(explained.risks.some(({ check }) => /flag-unknown$/.test(check)));
	});
});
