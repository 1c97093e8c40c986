import assert from 'node:assert/strict';
import { hostname } from 'node:os';
import { renewalPlan } from '../../../src/operations/certificates/renewal-plan.ts';
import { parseSurvey, type SurveyedNode } from '../../../src/operations/certificates/survey.ts';
import { executePlan } from '../../../src/operations/run/execute-plan.ts';
import type { PlanHost } from '../../../src/operations/run/plan-host.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const now = Date.parse('2027-01-01T00:00:00Z');

/** The output of the survey on a sound control-plane node, with other values. */
function node(name: string, changes: Readonly<Record<string, string | undefined>> = {}): SurveyedNode {
	const sound = { now: String(now / 1000), user: '0', identity: `${name} ${'ab'.repeat(32)}`, role: 'control-plane' };
	const lines = Object.entries<string | undefined>({ ...sound, ...changes }).flatMap(([fact, value]) =>
		value === undefined ? [] : [`${fact}=${value}`],
	);
	return parseSurvey({ name, destination: name, sudo: false }, lines.join('\n'), now);
}

function stepsOf(nodes: readonly SurveyedNode[], isKubeletOnly = false): string | undefined {
	return renewalPlan(nodes, isKubeletOnly, now)
		?.steps.map(({ id }) => id)
		.join(' ');
}

describe('The plan that renews the certificates of kubeadm', () => {
	for (const [obstacle, changes, message] of [
		['another user than root', { user: '1000' }, /as root/],
		['a host without kubeadm', { role: undefined }, /not a node of kubeadm/],
		['K3s', { role: undefined, rancher: 'k3s' }, /k3s certificate rotate/],
		['a missing manifest', { role: 'no-manifest' }, /kube-apiserver.yaml is missing/],
		['a missing program', { 'no-tool': 'kubeadm' }, /kubeadm was not found/],
		['an unreadable CA', { identity: 'b' }, /ca.crt cannot be read/],
		['an expired CA', { 'expired-ca': '/pki/ca.crt' }, /CA \/pki\/ca.crt has expired/],
		['an external CA', { 'no-key': '/pki/ca.key' }, /ca.key is missing/],
		['a clock that is ahead', { now: String(now / 1000 + 3600) }, /by 60 min/],
		['a clock that is behind', { now: String(now / 1000 - 3600) }, /by 60 min/],
		['a clock that was set back', { notBefore: 'Jun  1 00:00:00 2027 GMT' }, /earlier than the start/],
		['a kubelet without a certificate', { kubelet: '' }, /current.pem is missing/],
		['a node of another cluster', { identity: 'b cdcd' }, /another CA than a/],
	] as const) {
		it(`is refused for ${obstacle}`, () => {
			assert.throws(() => stepsOf([node('a'), node('b', changes)]), message);
		});
	}

	it('is refused for a host that is named twice', () => {
		assert.throws(() => stepsOf([node('a'), node('a')]), /named twice/);
	});

	it('runs on this machine without SSH, and stops if it is not the host of the plan', async () => {
		const surveyed = node('elsewhere.invalid');
		const plan = renewalPlan([{ ...surveyed, host: { ...surveyed.host, isLocal: true } }], false, now);
		assert.ok(plan);
		const host: PlanHost = {
			signal: new AbortController().signal,
			show: () => Promise.resolve(),
			approve: () => Promise.resolve({ approved: true }),
			byHand: () => Promise.resolve(false),
			progress: () => undefined,
			ended: () => undefined,
		};
		const connection = { name: '', endpoints: [], access: 'operations' } as const;
		const end = await executePlan(plan, { connection, secrets: {}, folder: makeTempDir('renewal') }, host);
		assert.ok(end.outcome === 'failed');
		assert.equal(end.stopped, plan.steps[0]);
		assert.ok(end.reported.includes(`is another host now, or has another CA. ${hostname()}`), end.reported);
	});

	it('renews all nodes before it restarts one, and restarts an API server that works last', () => {
		assert.equal(
			stepsOf([node('a', { ready: 'yes' }), node('b', { kubelet: 'b' })]),
			'back-up-b back-up-a renew-b renew-a kubelet-b restart-b restart-a verify-b verify-a',
		);
	});

	it('leaves the control plane alone for the kubelet of a worker, and needs a node with the CA', () => {
		const worker = node('w', { role: 'worker', kubelet: 'w' });
		assert.equal(stepsOf([node('a'), worker], true), 'back-up-w kubelet-w');
		assert.equal(stepsOf([node('a')], true), undefined);
		assert.throws(() => stepsOf([worker]), /does not have the key of the CA/);
	});
});
