import assert from 'node:assert/strict';
import { parseAllDocuments } from 'yaml';
import { minimalRole } from '../../../src/report/minimal-role.ts';
import type { Permission } from '../../../src/model/permission.ts';

const list = (resource: string, namespace?: string): Permission => ({
	verbs: ['list'],
	group: '',
	resource,
	...(namespace !== undefined && { namespace }),
});
const forward: Permission = {
	verbs: ['create', 'get'],
	group: '',
	resource: 'pods/portforward',
	namespace: 'kube-system',
	names: ['etcd-cp-1'],
};

function granted(permissions: readonly Permission[]): unknown[] {
	return parseAllDocuments(minimalRole(permissions, 'jane'))
		.map(document => document.toJS())
		.filter(({ kind }) => !kind.endsWith('Binding'))
		.map(({ kind, metadata, rules }) => [kind, metadata.namespace, rules]);
}

describe('The minimal role', () => {
	it('keeps any name of a user or namespace', () => {
		for (const name of ['system:node:a', 'no', '123', 'a: b', 'a:', 'a #b', '*', 'a\n- kind: Group']) {
			const binding = parseAllDocuments(minimalRole([list('pods', name)], name), { version: '1.1' })[1]?.toJS();
			assert.equal(binding.metadata.namespace, name);
			assert.deepEqual(binding.subjects, [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name }]);
		}
	});

	it('is one per namespace and one for the cluster', () => {
		const page: Permission = { verbs: ['get'], page: '/metrics' };
		assert.deepEqual(granted([list('pods'), forward, list('nodes'), page, list('pods')]), [
			[
				'ClusterRole',
				undefined,
				[
					{ apiGroups: [''], resources: ['nodes', 'pods'], verbs: ['list'] },
					{ nonResourceURLs: ['/metrics'], verbs: ['get'] },
				],
			],
			[
				'Role',
				'kube-system',
				[
					{
						apiGroups: [''],
						resources: ['pods/portforward'],
						resourceNames: ['etcd-cp-1'],
						verbs: ['create', 'get'],
					},
				],
			],
		]);
	});

	it('is bound to the user with a unique name, so that it replaces no other binding', () => {
		const [role, binding] = parseAllDocuments(minimalRole([forward], 'jane')).map(document => document.toJS());
		assert.deepEqual(binding.subjects, [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'jane' }]);
		assert.equal(binding.roleRef.name, role.metadata.name);
		assert.equal(minimalRole([forward], 'jane'), minimalRole([forward], 'jane'));
		const names = [minimalRole([forward], 'joe'), minimalRole([list('pods', 'kube-system')], 'jane')];
		names.forEach(other => assert.ok(!other.includes(role.metadata.name)));
	});

	it('has a warning for permissions that give further access, in a separate role', () => {
		const text = minimalRole([list('pods'), list('secrets')], 'jane');
		assert.match(text, /#.*list Secrets/);
		assert.match(text, /resources: \["secrets"\]/);
		assert.match(minimalRole([{ ...forward, resource: 'pods/exec' }]), /#.*run commands/);
		assert.doesNotMatch(minimalRole([list('pods')]), /#/);
	});
});
