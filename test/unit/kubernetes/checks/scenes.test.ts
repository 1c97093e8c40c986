import assert from 'node:assert/strict';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose, findingsOf } from '../../../../src/engine/diagnose.ts';
import { scenes } from '../../../scenes/index.ts';
import { stagedFacts } from '../../../scenes/scene.ts';
import { factsOf, findingsIn, now, verdictOf } from '../../../support/facts.ts';

describe('Kubernetes checks with example objects', () => {
	for (const { check, silent, speaking } of scenes) {
		describe(check.id, () => {
			silent.forEach((staging, index) =>
				it(`passes (${index + 1})`, () => {
					const verdict = verdictOf(check, stagedFacts(staging));
					assert.notEqual(verdict.kind, 'failed', JSON.stringify(verdict));
					assert.notEqual(verdict.kind, 'unknown', JSON.stringify(verdict));
				}),
			);
			for (const { staging, says } of speaking) {
				it(`reports ${says.join(' and ')}`, () => {
					const messages = findingsIn(check, stagedFacts(staging)).map(({ message }) => message);
					assert.equal(messages.length, says.length, messages.join('\n') || 'It says nothing.');
					says.forEach((pattern, index) => assert.match(messages[index] ?? '', pattern));
				});
			}
			it('is unknown without its facts', () => {
				assert.equal(verdictOf(check, {}).kind, 'unknown');
			});
		});
	}

	it('all have a passing and a failing scene', () => {
		const staged = new Set(
			scenes.filter(each => each.silent.length > 0 && each.speaking.length > 0).map(each => each.check.id),
		);
		const unstaged = clusterChecks.map(({ id }) => id).filter(id => !staged.has(id) && !ofTestsOfTheirOwn.has(id));
		assert.deepEqual(unstaged, []);
	});

	it('report only information for an empty cluster', () => {
		const report = diagnose(clusterChecks, { facts: factsOf(), gaps: {} }, defaultSettings, { name: '', takenAt: now });
		const grave = findingsOf(report).filter(
			({ severity, check }) => severity !== 'info' && !speaksOfWhatIsMissing.has(check),
		);
		assert.deepEqual(grave, []);
	});
});

/** These need more than objects, or are never more than unknown. */
const ofTestsOfTheirOwn = new Set([
	'kubernetes/no-backup-known',
	'kubernetes/static-pod-file-differs',
	'kubernetes/kubeadm-file-differs',
]);

/** These report missing objects, so they fail for an empty cluster. */
const speaksOfWhatIsMissing = new Set(['kubernetes/kubelet-access-denied', 'kubernetes/etcd-snapshot-failed']);
