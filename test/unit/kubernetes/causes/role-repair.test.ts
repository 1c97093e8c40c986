import assert from 'node:assert/strict';
import { findRoleRepair } from '../../../../src/kubernetes/analysis/roles/role-repair.ts';
import { listLacking } from '../../../../src/kubernetes/analysis/roles/rules.ts';
import { listSystemBindings, listSystemRules } from '../../../../src/kubernetes/analysis/roles/system-roles.ts';
import { readDenial } from '../../../../src/logs/denial.ts';
import { findChanges } from '../../../../src/model/changes/find-changes.ts';
import { judgeRecorded } from '../../../support/judged-drills.ts';

const named = (list, name = 'system:coredns') => list.objects.find(({ metadata }) => metadata.name === name);
const remove = (list, name = 'system:coredns') =>
	(list.objects = list.objects.filter(each => each !== named(list, name)));
const stepsOf = (edit?: (facts) => unknown, name = 'servers/coredns-role-broken') =>
	judgeRecorded(name, edit).causes[0]?.steps ?? [];
const kindsOf = (...args: Parameters<typeof stepsOf>) => findChanges(stepsOf(...args)).map(({ kind }) => kind);

describe('The repair of a system role', () => {
	it('adds the missing rule, in place of the advice to look for it', () => {
		const [step, ...others] = stepsOf();
		assert.equal(step?.text, 'Add the missing default rules for endpointslices to ClusterRole system:coredns.');
		assert.deepEqual(
			step.changes?.map(change => 'added' in change && change.added),
			[[{ verbs: ['list', 'watch'], apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'] }]],
		);
		assert.deepEqual(others, []);
	});

	it('creates what is gone, and adds a subject that a binding lacks', () => {
		assert.deepEqual(
			kindsOf(facts => [remove(facts.clusterRoles), remove(facts.clusterRoleBindings)]),
			['create-role', 'create-binding'],
		);
		assert.deepEqual(
			kindsOf(facts => (named(facts.clusterRoleBindings).subjects[0].name = 'coredsn')),
			['add-rules', 'add-subject'],
		);
		assert.deepEqual(kindsOf(undefined, 'kubeadm-2-016/ssh'), ['create-role']);
	});

	const unknown: Record<string, (facts) => unknown> = {
		'the roles were not read': facts => delete facts.clusterRoles,
		'the release is newer than the table': facts => (facts.apiServerVersion.minor = 99),
		'kubeadm has not installed CoreDNS': facts => (facts.kubeadmConfig = {}),
		'the binding has another role': facts => (named(facts.clusterRoleBindings).roleRef.name = 'view'),
		'the role opts out of updates': facts =>
			(named(facts.clusterRoles).metadata.annotations = { 'rbac.authorization.kubernetes.io/autoupdate': 'false' }),
		'a new binding would grant more than the default': facts => {
			named(facts.clusterRoles).rules.push({ verbs: ['get'], apiGroups: [''], resources: ['secrets'] });
			remove(facts.clusterRoleBindings);
		},
	};
	for (const [reason, edit] of Object.entries(unknown)) {
		it(`is left to a person if ${reason}`, () => {
			const steps = stepsOf(edit);
			assert.ok(steps.length > 0);
			assert.deepEqual(
				steps.filter(({ kind, changes }) => kind !== 'manual' || changes),
				[],
			);
		});
	}

	it('also ends the pause of the controller, which would outlast the repair', () => {
		assert.deepEqual(kindsOf(undefined, 'kubeadm-2-013/ssh'), ['create-binding', 'retry']);
	});

	it('finds the role that allows the request, if a component has two', () => {
		const { facts } = judgeRecorded('kubeadm-4-009/ssh');
		remove(facts.clusterRoleBindings, 'system:volume-scheduler');
		const line = 'User "system:kube-scheduler" cannot list resource "storageclasses" in API group "storage.k8s.io"';
		const denial = readDenial(line, 'kube-scheduler') ?? assert.fail('No denial.');
		assert.deepEqual(
			findRoleRepair(denial, facts)?.changes.map(({ kind, object }) => [kind, object.name]),
			[['create-binding', denial.role]],
		);
	});

	it('names the manager of the role instead', () => {
		const [step] = stepsOf(
			facts => (named(facts.clusterRoles).metadata.annotations = { 'meta.helm.sh/release-name': 'dns' }),
		);
		assert.deepEqual([step?.kind, step?.changes], ['manual', undefined]);
		assert.match(step?.warning ?? '', /ClusterRole system:coredns is managed by Helm/);
	});

	it('grants nothing that the default role lacks, and nothing to other accounts', () => {
		const { facts } = judgeRecorded('servers/coredns-role-broken');
		const request = { user: 'system:serviceaccount:kube-system:coredns', verb: 'list', resource: 'endpointslices' };
		assert.ok(findRoleRepair(request, facts));
		assert.equal(findRoleRepair({ ...request, resource: 'secrets' }, facts), undefined);
		assert.equal(findRoleRepair({ ...request, user: 'system:serviceaccount:shop:coredns' }, facts), undefined);
	});

	it('gives a release between two known ones only what both have', () => {
		for (const { role } of listSystemBindings(35)) {
			const rules = listSystemRules(role, 35);
			assert.ok(rules.length > 0, role);
			assert.deepEqual(
				[34, 36].flatMap(minor => listLacking(rules, listSystemRules(role, minor))),
				[],
				role,
			);
		}
	});
});
