import assert from 'node:assert/strict';
import { objectActions } from '../../../../src/vscode/objects/object-row.ts';

describe('the actions of an object', () => {
	const rows = [
		['v1', 'Pod', 'kubeObject.logs'],
		['v1', 'Node', 'kubeObject.logs.node'],
		['apps/v1', 'Deployment', 'kubeObject.logs'],
		['batch/v1', 'CronJob', 'kubeObject.logs'],
		['v1', 'ConfigMap', 'kubeObject'],
		['longhorn.io/v1beta2', 'Node', 'kubeObject'],
		['cluster.x-k8s.io/v1beta2', 'Cluster', 'kubeObject.cluster'],
	];
	for (const [apiVersion, kind, menu] of rows) {
		it(`of a ${kind} of ${apiVersion} are ${menu}, and a backup has no logs`, () => {
			const object = { apiVersion, kind, name: 'a' };
			const { contextValue, command } = objectActions('prod', object);
			assert.deepEqual(
				[contextValue, command.command, command.arguments],
				[menu, 'quorum.showObject', ['prod', object]],
			);
			assert.equal(objectActions('backup:/a.db', object).contextValue, 'kubeObject.backup');
		});
	}

	it('include logs for an owner of pods of a custom kind', () => {
		const rollout = { apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout', namespace: 'shop', name: 'web' };
		assert.equal(objectActions('prod', rollout, true).contextValue, 'kubeObject.logs');
	});
});
