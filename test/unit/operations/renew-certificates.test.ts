import assert from 'node:assert/strict';
import { hostname } from 'node:os';
import { renewalPlan } from '../../../src/operations/certificates/renewal-plan.ts';
import type { SurveyedNode } from '../../../src/operations/certificates/survey.ts';
import { executePlan } from '../../../src/operations/run/execute-plan.ts';
import type { PlanHost } from '../../../src/operations/run/plan-host.ts';
import { defaultRancher } from '../../../src/procedures/installation.ts';
import { authority, now, surveyedNode as node, valid } from '../../support/surveyed-node.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const expired = { ...valid, notAfter: '2026-12-31T00:00:00Z' };

function stepsOf(nodes: readonly SurveyedNode[], isKubeletOnly = false): string | undefined {
	return renewalPlan(nodes, isKubeletOnly, now)
		?.steps.map(({ id }) => id)
		.join(' ');
}

describe('The plan that renews the certificates of kubeadm', () => {
	for (const [obstacle, changes, message] of [
		['another user than root', { isRoot: false }, /as root/],
		['a host without kubeadm', { role: 'none' }, /not a node of kubeadm/],
		['K3s', { installation: defaultRancher('k3s') }, /K3s renews.*systemctl restart/],
		['a missing manifest', { role: 'no-manifest' }, /kube-apiserver.yaml is missing/],
		['a missing program', { missingTools: ['kubeadm'] }, /kubeadm was not found/],
		['an unreadable CA', { authorities: [{ path: '/pki/ca.crt', pair: 'unknown' }] }, /ca.crt cannot be read/],
		['an expired CA', { authorities: [{ ...authority, certificate: expired }] }, /CA \/pki\/ca.crt has expired/],
		['an external CA', { authorities: [{ ...authority, pair: 'missing' }] }, /ca.key is missing/],
		['a clock that is ahead', { clockOffsetMs: 3_600_000 }, /by 60 min/],
		['a clock that is behind', { clockOffsetMs: -3_600_000 }, /by 60 min/],
		['a clock that was set back', { server: { ...valid, notBefore: '2027-06-01' } }, /earlier than the start/],
		['a kubelet without a certificate', { kubelet: undefined, nodeName: undefined }, /current.pem is missing/],
		[
			'a node of another cluster',
			{ authorities: [{ ...authority, fingerprint: 'CD:CD' }] },
			/CA differs from that of a/,
		],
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
			stepsOf([node('a', { isReady: true }), node('b', { kubelet: expired })]),
			'back-up-b back-up-a renew-b renew-a kubelet-b restart-b restart-a verify-b verify-a',
		);
	});

	it('leaves the control plane alone for the kubelet of a worker, and needs a node with the CA', () => {
		const worker = node('w', { role: 'worker', kubelet: expired });
		assert.equal(stepsOf([node('a'), worker], true), 'back-up-w kubelet-w');
		assert.equal(stepsOf([node('a')], true), undefined);
		assert.throws(() => stepsOf([worker]), /does not have the key of the CA/);
	});
});
