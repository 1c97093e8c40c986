import assert from 'node:assert/strict';
import { renderRemedy, stepsOfRemedy } from '../../../src/procedures/remedy.ts';
import { readsAsLoss } from '../../support/data-loss.ts';
import { installations } from '../../support/installations.ts';
import { allRemedies } from '../../support/remedies.ts';
import { runInProcess } from '../../support/run-in-process.ts';

describe('A step that discards data', function () {
	this.timeout(300_000);

	it('is recognized by its words', () => {
		for (const text of [
			'To use it again, move its data directory aside.',
			'If the other members have quorum, replace this member.',
			'Run `etcdctl member remove ID`.',
			'Only if no copy is left, restore a snapshot.',
			'Restore its owner reference, or delete the Machine.',
			'Start it with `--force-new-cluster`.',
		]) {
			assert.ok(readsAsLoss(text), text);
		}
		assert.ok(!readsAsLoss('Do not restore a snapshot, and do not replace a member.'));
	});

	it('is never free text of a remedy, and always follows a check', () => {
		const wrong = new Set();
		let losses = 0;
		for (const { id, remedy, on } of allRemedies) {
			for (const at of on.map(name => installations[name])) {
				const steps = stepsOfRemedy(remedy, at);
				steps
					.filter(step => !step.discardsData && readsAsLoss(step.text))
					.forEach(({ text }) => wrong.add(`${id}: ${text}`));
				const loss = steps.find(step => step.discardsData);
				const [before] = loss ? renderRemedy(remedy, at).split(loss.text) : [];
				losses += Number(loss !== undefined);
				if (before !== undefined && !/It must show|Continue only if/.test(before)) {
					wrong.add(`${id} has no check: ${before}`);
				}
			}
		}
		assert.deepEqual([...wrong], []);
		assert.ok(losses > 200, `${losses}`);
	});

	it('comes after a first step that says what it must show, if only a log was pasted', async () => {
		const printed = await runInProcess(
			['inspect', 'input', '--format', 'json'],
			'test/cases/removed-member-old-format',
		);
		const { summary, causes } = JSON.parse(printed.stdout.trim().split('\n').at(-1)).report;
		const [check, ...rest] = causes[0].steps;
		assert.match(summary, /has logged that it was removed/);
		assert.match(check.text, /`quorum diagnose[^]* It must show/);
		assert.deepEqual([check.isProof, rest.map(step => step.discardsData)], [true, [undefined, true]]);
		assert.match(rest[0].text, /member list.*NO_PROXY/);
	});
});
