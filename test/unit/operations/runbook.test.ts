import assert from 'node:assert/strict';
import { resumeCommand } from '../../../src/cli/operations/operate.ts';
import { planSummary } from '../../../src/operations/plan-summary.ts';
import { runbook } from '../../../src/operations/runbook.ts';
import { conditionOf, planOf, stepOf } from '../../support/plans.ts';

describe('The runbook', () => {
	it('contains the command, the conditions, and the undo command of each step', () => {
		const plan = planOf(
			[
				stepOf(1, {
					precheck: conditionOf(5),
					postcheck: conditionOf(6),
					doneWhen: conditionOf(7),
					undo: 'There is no way back.',
					canRepeat: false,
				}),
				stepOf(2, { action: { kind: 'manual', instructions: ['Edit `x`.'] }, command: 'echo ```' }),
			],
			{ notes: ['It frees 1 GiB.'], losses: ['Old revisions.'] },
		);
		const text = runbook(plan);
		for (const sentence of [
			'# Compact',
			'- Cluster: test',
			'- Cluster ID: `cdf818194e3a8c32`',
			'- It frees 1 GiB.',
			'- Old revisions.',
			'### 1. Step 1',
			'```sh\netcdctl compact 1\n```',
			'- Skip condition: revisions below 7 are compacted',
			'- Precondition: revisions below 5 are compacted',
			'- Expected result: revisions below 6 are compacted',
			'- To undo: There is no way back.',
			'- Do not run this step twice.',
			'- Edit \\`x\\`.',
			'````sh\necho ```\n````',
		]) {
			assert.ok(text.includes(sentence), `${sentence}\n\n${text}`);
		}
		assert.ok(!text.includes('production'));
		assert.match(runbook(planOf([], { cluster: { name: 'a', id: 'b', isProduction: true } })), /Production/);
	});

	it('has all warnings before the notes, as its summary does', () => {
		const warnings = Array.from({ length: 20 }, (_, index) => `Unsafe ${index}`);
		const plan = planOf([stepOf(1)], { notes: ['A note'], warnings });
		for (const text of [runbook(plan), planSummary(plan)]) {
			assert.deepEqual(text.match(/Unsafe \d+|A note/g), [...warnings, 'A note']);
		}
	});

	it('has a summary on one screen that ends with possible losses', () => {
		const many = (what: string) => Array.from({ length: 500 }, (_, index) => `${what} ${index}`);
		const steps = Array.from({ length: 30 }, (_, index) => stepOf(index, { part: `Part ${Math.floor(index / 10)}` }));
		const lines = planSummary(planOf(steps, { notes: many('Note'), losses: many('Key') }), '/plan.md').split('\n');
		assert.ok(lines.length <= 40, String(lines.length));
		assert.ok(lines.includes('3. Part 2') && lines.some(line => line.endsWith('/plan.md')));
		assert.deepEqual(lines.slice(-2), ['- Key 8', '- 491 more lines: see the full plan.']);
	});

	it('contains a complete command to resume it, without a password', () => {
		const flags = { timeout: 5000, hosts: 'my hosts.json', cacert: 'ca.crt', user: 'root:secret', unlock: true };
		assert.equal(
			resumeCommand('p1', flags),
			"quorum plan resume p1 --cacert ca.crt --user root --hosts 'my hosts.json' --unlock",
		);
	});

	it('escapes text from a cluster', () => {
		const text = runbook(planOf([stepOf(1, { title: '<b>[x](command:evil)' })], { title: '# a\n## b' }));
		assert.ok(!text.includes('<b>') && !text.includes('[x](') && !text.includes('\n## b'));
	});
});
