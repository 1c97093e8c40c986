import assert from 'node:assert/strict';
import type { Executors } from '../../../../src/operations/executor.ts';
import { executeStep } from '../../../../src/operations/run/execute-step.ts';
import { conditionOf, notedExecutors, stepOf, yesHost } from '../../../support/plans.ts';

describe('A step that waits', () => {
	/** The result comes with the third check, or only after the restart. */
	async function wait(isRunning: boolean) {
		let restarts = 0;
		let checks = 0;
		const { executors } = notedExecutors(revision =>
			revision === 2 ? isRunning : isRunning ? ++checks > 2 : restarts > 0,
		);
		const ssh: Executors['ssh'] = { act: async () => void restarts++, ask: () => assert.fail('no condition') };
		const action = { kind: 'ssh', host: 'cp1', argv: ['restart'] } as const;
		const ifStuck = { afterMs: 0, unless: conditionOf(2), title: 'Restart the kubelet.', action };
		const told: string[] = [];
		const step = stepOf(1, { postcheck: conditionOf(1), ifStuck });
		const end = await executeStep(step, 'open', { ...executors, ssh }, yesHost(), message => told.push(message));
		return { end, told, restarts };
	}

	it('says for what and since when, and restarts nothing that works', async () => {
		const { end, told, restarts } = await wait(true);
		assert.match(told[0] ?? '', /^Waiting since \d\d:\d\d:\d\dZ \(\d+ s\): 1 false$/);
		assert.deepEqual([end, restarts], [{ outcome: 'done', reported: 'acted' }, 0]);
	});

	it('acts if it is stuck, and reports that', async () => {
		const { end, restarts } = await wait(false);
		assert.deepEqual([end.outcome, restarts], ['done', 1]);
		assert.match(end.reported ?? '', /Restart the kubelet\.$/);
	});
});
