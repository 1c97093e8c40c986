import assert from 'node:assert/strict';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose, findingsOf } from '../../../../src/engine/diagnose.ts';
import { scenes } from '../../../scenes/index.ts';
import { assertFindings, stagedFacts } from '../../../scenes/scene.ts';
import { factsOf, findingsIn, now, verdictOf } from '../../../support/facts.ts';

describe('Kubernetes checks with example objects', () => {
	for (const { check, silent, faults } of scenes) {
		describe(check.id, () => {
			silent.forEach((staging, index) =>
				it(`passes (${index + 1})`, () => {
					const verdict = verdictOf(check, stagedFacts(staging));
					assert.notEqual(verdict.kind, 'failed', JSON.stringify(verdict));
					assert.notEqual(verdict.kind, 'unknown', JSON.stringify(verdict));
				}),
			);
			for (const { name, given, findings } of faults) {
				it(`fails if ${name}`, () => assertFindings(findingsIn(check, stagedFacts(given)), findings));
			}
		});
	}

	it('all have a passing and a failing scene', () => {
		const staged = new Set(
			scenes.filter(each => each.silent.length > 0 && each.faults.length > 0).map(each => each.check.id),
		);
		const unstaged = clusterChecks.map(({ id }) => id).filter(id => !staged.has(id) && !ofTestsOfTheirOwn.has(id));
		assert.deepEqual(unstaged, []);
	});

	it('are unknown without facts', () => {
		const known = clusterChecks.filter(check => verdictOf(check, {}).kind !== 'unknown');
		assert.deepEqual(known, []);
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
	'kubernetes/address-without-service',
	'kubernetes/custom-resource-not-ready',
	'kubernetes/etcd-peer-lost',
	'kubernetes/etcd-split',
	'kubernetes/kubeadm-role-missing',
	'kubernetes/no-backup-known',
	'kubernetes/pod-route-missing',
	'kubernetes/static-pod-file-differs',
	'kubernetes/kubeadm-file-differs',
	'kubernetes/kubeadm-setting-not-running',
	'kubernetes/upgrade-undoes-setting',
]);

/** These report missing objects, so they fail for an empty cluster. */
const speaksOfWhatIsMissing = new Set(['kubernetes/kubelet-access-denied', 'kubernetes/etcd-snapshot-failed']);
