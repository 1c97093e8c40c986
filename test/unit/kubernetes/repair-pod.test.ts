import assert from 'node:assert/strict';
import { repairPod } from '../../../src/kubernetes/steps/object-steps.ts';
import { objectIn, runOf } from '../../support/compared-runs.ts';

describe('The steps for a failing pod of a Deployment that was scaled', () => {
	function listSteps(edit): string {
		const { facts } = runOf('servers/dns-service-before', given => {
			objectIn(given.deployments, 'coredns').metadata.generation = 2;
			edit(given);
		}).collected;
		const pod = facts.pods.objects.find(({ metadata }) => metadata.name.startsWith('coredns-'));
		return JSON.stringify(repairPod(facts, pod, { log: undefined }));
	}

	const setRevision = (revision: string) => facts => {
		for (const { metadata } of facts.replicaSets.objects) {
			metadata.annotations = { 'deployment.kubernetes.io/revision': revision };
		}
	};

	it('offer no rollback if it has only its first revision', () => {
		assert.doesNotMatch(listSteps(setRevision('1')), /undo/);
	});

	it('offer none if it keeps no history', () => {
		const steps = listSteps(facts => {
			setRevision('2')(facts);
			objectIn(facts.deployments, 'coredns').spec.revisionHistoryLimit = 0;
		});
		assert.doesNotMatch(steps, /undo/);
	});

	it('offer one after a rollout', () => {
		assert.match(listSteps(setRevision('2')), /undo/);
	});
});
