import assert from 'node:assert/strict';
import type { MemberReader } from '../../../src/operations/run/etcd/member-reader.ts';
import { memberNamed, type ClusterState, type MemberState } from '../../../src/operations/cluster-state.ts';
import { addMemberPlan, removeMemberPlan, replaceMemberPlan } from '../../../src/operations/maintenance/members.ts';
import { raiseQuotaPlan } from '../../../src/operations/maintenance/raise-quota.ts';
import { renewCertificatesPlan } from '../../../src/operations/maintenance/renew-certificates.ts';
import { readInstallation } from '../../../src/operations/run/etcd/installation.ts';
import { runbook } from '../../../src/operations/runbook.ts';
import { defaultRancher, type Installation } from '../../../src/procedures/installation.ts';
import { deadMember, memberOf, stateOf } from '../../support/cluster-state.ts';

const k3s = defaultRancher('k3s');
const managers: readonly Installation[] = [k3s, defaultRancher('rke2'), { kind: 'talos' }, { kind: 'openshift' }];
const set: Installation = { kind: 'statefulSet', set: { namespace: 'shop', name: 'etcd', uid: '', members: [] } };
const ofKubeadm = /kubeadm|\/etc\/kubernetes|manifest|OTHER_FLAGS/;

const withSuffix = (member: MemberState): MemberState => ({ ...member, name: `${member.name}-a30c56fb` });
const oneDown = [memberOf(0), memberOf(1), deadMember(2)];
const add = (state: ClusterState) => addMemberPlan(state, 'm3', 'https://10.0.0.3:2380');
const replace = (state: ClusterState) => replaceMemberPlan(state, { member: 'm2', snapshotPath: '/backup/a.db' });

describe('Plans on each installation', () => {
	for (const installation of managers) {
		const name = installation.kind === 'rancher' ? installation.program : installation.kind;
		it(`leave members to ${name}, and only remove one that is down`, () => {
			const state = stateOf({ installation });
			for (const plan of [add, replace, (each: ClusterState) => removeMemberPlan(each, 'm2')]) {
				assert.throws(
					() => plan(state),
					({ message }: Error) => /No changes were made\.\n./.test(message) && !ofKubeadm.test(message),
				);
			}
			const removal = runbook(removeMemberPlan(stateOf({ installation, members: oneDown }), 'm2'));
			assert.match(removal, new RegExp(`quorum guide ${name}`));
			assert.doesNotMatch(removal, /aside/);
		});
	}

	it('name no file of kubeadm for the quota and for certificates elsewhere', () => {
		for (const installation of [...managers, set, { kind: 'unit', unit: 'etcd3' } as const]) {
			const state = stateOf({ installation });
			const quota = runbook(raiseQuotaPlan(state, 2 ** 33, () => undefined));
			assert.match(quota, /quota-backend-bytes/);
			assert.doesNotMatch(quota + runbook(renewCertificatesPlan(state, 'm1')), ofKubeadm, installation.kind);
		}
	});

	it('print the replacement of a server for its node, after a snapshot on another one', () => {
		const state = stateOf({ installation: k3s, members: oneDown.map(withSuffix) });
		assert.throws(() => replace(state), /Run on m1:\s+k3s etcd-snapshot save[^]*delete node .* m2\n[^]*db-20260102T/);
	});

	it('do not delete the Node of a member that works because of its former member', () => {
		const members = [...oneDown.map(withSuffix), memberOf(3, { name: 'm2-0badcafe' })];
		const options = { member: '2a', snapshotPath: '/backup/a.db' };
		assert.throws(() => replaceMemberPlan(stateOf({ installation: k3s, members }), options), /the same node/);
	});

	it('stop a server before its Node is deleted, or keep it from restarting if its vote is needed', () => {
		const remove = (size: number) => () =>
			removeMemberPlan(stateOf({ installation: k3s, members: [0, 1, 2].slice(0, size).map(n => memberOf(n)) }), 'm1');
		assert.throws(remove(3), /systemctl stop k3s[^]*delete node/);
		assert.throws(remove(2), /Restart=no[^]*daemon-reload[^]*delete node[^]*systemctl stop k3s/);
	});

	it('print no procedure that would cost the quorum', () => {
		const state = stateOf({ installation: k3s, members: [memberOf(0), deadMember(1), memberOf(2)] });
		assert.throws(() => replace(state), /^ExpectedError: Without m2 \(2a\), the cluster has no quorum/);
		assert.throws(() => removeMemberPlan(state, 'm2'), /the cluster has no quorum/);
	});

	it('stop and start a unit with systemd', () => {
		const text = runbook(replace(stateOf({ installation: { kind: 'unit', unit: 'etcd3' }, members: oneDown })));
		assert.match(text, /systemctl stop etcd3[^]*is-active --quiet etcd3[^]*systemctl start --no-block etcd3/);
		assert.doesNotMatch(text, ofKubeadm);
	});

	it('add and replace a pod of a StatefulSet, without the steps of a host', async () => {
		const members = [0, 1, 2].map(n => memberOf(n, { peerUrls: [`http://etcd-${n}.peers.shop.svc:2380`] }));
		const none: MemberReader[] = [];
		assert.deepEqual(await readInstallation(none, members), set);
		assert.deepEqual(await readInstallation(none, [...members, memberOf(3)]), { kind: 'unknown' });
		assert.doesNotMatch(runbook(add(stateOf({ installation: set }))), ofKubeadm);
		const text = runbook(replace(stateOf({ installation: set })));
		assert.match(text, /in the volume of its pod/);
		assert.doesNotMatch(text, ofKubeadm);
	});

	it('find a member by its node, unless that is ambiguous', () => {
		const members = oneDown.map(withSuffix);
		assert.equal(memberNamed(stateOf({ members }), 'm2').id, '2a');
		const twice = [...members, memberOf(3, { name: 'm2-0badcafe' })];
		assert.throws(() => memberNamed(stateOf({ members: twice }), 'm2'), /Several members/);
		assert.throws(() => memberNamed(stateOf({ members: [...members, memberOf(3)] }), 'm2'), /no member "m2"/);
	});
});
