import assert from 'node:assert/strict';
import { nameVariables } from '../../../src/app/nodes/flag-variables.ts';
import { resolveDiagnoses } from '../../../src/app/nodes/host-diagnoses.ts';
import { diagnoseHosts } from '../../../src/etcd/steps/host-steps.ts';
import { restart } from '../../../src/etcd/steps/steps.ts';
import { readDenial } from '../../../src/logs/denial.ts';
import { findComponent, judgeRecorded } from '../../support/judged-drills.ts';

describe('A recording of a lab, with some facts changed,', function () {
	this.timeout(60_000);

	it('has the quota as its only cause with only the metrics of a full etcd', () => {
		const { causes } = judgeRecorded('quota-used-up', facts => {
			for (const name of ['statuses', 'statusesLater', 'memberLists', 'alarms', 'linearizableReads', 'hashes']) {
				Reflect.deleteProperty(facts, name);
			}
		});
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['etcd/space-used-up'],
		);
	});

	it('blames the eviction threshold only while the host has memory', () => {
		const judge = (share: number) =>
			judgeRecorded('kubeadm-1-009/ssh', facts => {
				const { state } = findComponent(facts, 'worker-1', 'kubelet');
				state.memory = { totalBytes: 24 * 2 ** 30, availableBytes: share * 24 * 2 ** 30 };
				const file = state.files.find(({ use }) => use === 'kubelet-config');
				file.text = `evictionHard:\n  memory.available: 23Gi\n${file.text}`;
				const node = facts.nodes.objects.find(({ metadata }) => metadata.name === 'worker-1');
				node.status.conditions.find(({ type }) => type === 'MemoryPressure').status = 'True';
			}).causes.find(({ cause }) => cause === 'kubernetes/node-unfit');
		assert.deepEqual([judge(0.5)?.location?.line, judge(0.01)?.location], [2, undefined]);
	});

	it('names the port that the other kubeconfigs use', () => {
		const { causes } = judgeRecorded('kubeadm-1-009/ssh', facts => {
			const { state } = findComponent(facts, 'worker-1', 'kubelet');
			const server = 'https://10.78.0.11:6553';
			Object.assign(state.kubeconfigs[0], { server, health: { url: server, outcome: 'refused', detail: '' } });
		});
		assert.match(causes[0].steps[0].text, /kubelet\.conf to https:\/\/10\.78\.0\.11:6443/);
	});

	it('does not wait for a member of another cluster to become ready', () => {
		const { causes } = judgeRecorded('etcd-1-019/node', facts => {
			const { state, one } = findComponent(facts, facts.hosts[0].name, 'etcd');
			one.unit.active = 'activating';
			one.log.lines = [12, 9, 6, 3, 0].map(ago =>
				JSON.stringify({ level: 'warn', ts: new Date(state.now - ago * 1000), msg: 'request cluster ID mismatch' }),
			);
		});
		assert.match(causes[0].because, /different clusters/);
	});
});

describe('A step', function () {
	this.timeout(60_000);

	it('sets a key and no flag if etcd reads a configuration file', () => {
		const step = restart([{ id: '1', name: 'etcd-1', endpoint: '' }], { setFlags: ['--quota-backend-bytes=9'] });
		const { text } = nameVariables(step, judgeRecorded('etcd-1-019/ssh').facts);
		assert.match(text, /\/etc\/etcd\/etcd\.conf\.yml.*`quota-backend-bytes: 9`/);
	});

	it('diagnoses a control plane node with a worker', () => {
		const { facts } = judgeRecorded('kubeadm-1-009/kubeconfig');
		const [{ calls }] = resolveDiagnoses([diagnoseHosts('Look.', ['worker-1'])], facts);
		assert.deepEqual(calls?.[0].args.slice(-2), ['worker-1', 'cp-1']);
	});

	it('removes a member whose machine is silent only after a check, and has no line on another host', () => {
		const [{ steps }] = judgeRecorded('etcd-3-005/endpoints').causes;
		const [{ location }] = judgeRecorded('etcd-3-005/ssh').causes;
		const [check, removal] = steps.slice(-2);
		assert.deepEqual([check.isProof, removal.discardsData, location], [true, true, undefined]);
	});

	it('advises the peer with a new address, and not the members that reject it', () => {
		const { steps } = judgeRecorded('etcd-41-010/ssh').causes.find(({ cause }) => cause === 'host/error-recurs');
		assert.deepEqual(
			steps.map(({ host }) => host),
			[undefined],
		);
		assert.match(steps[0].text, /^The certificate is that of the peer at 10\.78\.0\.113\./);
	});

	it('quotes more than one word of a crash on a truncated database', () => {
		assert.ok(judgeRecorded('etcd-41-011/ssh').causes[0].evidence.includes('fatal error: fault'));
	});

	it('does not give an etcd without settings a data directory', () => {
		const [{ action }] = judgeRecorded('etcd-2-006/ssh').causes;
		assert.match(action, /former data directory/);
		assert.doesNotMatch(action, /owner/);
	});

	it('names a role only for the program that is denied a built-in kind', () => {
		const findRole = (user: string, group = '') =>
			readDenial(`User "${user}" cannot list resource "pods" in API group "${group}"`, 'kube-scheduler')?.role;
		assert.deepEqual(
			[findRole('system:kube-scheduler'), findRole('system:anonymous'), findRole('system:kube-scheduler', 'x.test')],
			['system:kube-scheduler', undefined, undefined],
		);
	});
});
