import assert from 'node:assert/strict';
import { Beside, hasSameFiles } from '../../../../src/operations/run/rollout/copy-files.ts';
import { isInterruptedRollout } from '../../../../src/operations/journal.ts';
import { demandNodes, listKubeadmNodes, refuseManaged } from '../../../../src/operations/rollout/rollout-nodes.ts';

const node = (name: string, metadata = {}) => ({ kind: 'Node', metadata: { name, uid: name, ...metadata } });
const controlPlane = (name: string) => node(name, { labels: { 'node-role.kubernetes.io/control-plane': '' } });
const host = (name: string, more = {}) => {
	const certificates = [{ path: '/etc/kubernetes/pki/ca.crt', fingerprint: more.ca ?? 'AA' }];
	return { name, state: { nodeName: name, distribution: 'kubeadm', certificates, ...more } };
};
const nodes = { objects: [controlPlane('cp-1'), controlPlane('cp-2'), node('worker-1')] };
const run = (...hosts) => ({ collected: { facts: { nodes, hosts } } });

describe('The nodes of a rollout', () => {
	it('are all control plane nodes, and all nodes for the kubelet', () => {
		assert.throws(() => demandNodes(run(host('cp-1')), 'control-plane'), /Add cp-2 to --ssh/);
		demandNodes(run(host('cp-1'), host('cp-2')), 'control-plane');
		assert.throws(() => demandNodes(run(host('cp-1'), host('cp-2')), 'all'), /Add worker-1 to --ssh/);
	});

	it('belong to one kubeadm cluster', () => {
		assert.throws(() => demandNodes(run(host('cp-1'), host('cp-2'), host('other')), 'all'), /other is not a node/);
		assert.throws(() => listKubeadmNodes(run(host('cp-1'), host('worker-1', { ca: 'BB' }))), /different CAs/);
		assert.throws(() => listKubeadmNodes(run(host('cp-1', { distribution: 'k3s' }))), /not a kubeadm node/);
		assert.throws(() => listKubeadmNodes(run({ name: 'cp-1', failure: { message: 'cp-1: no route' } })), /no route/);
	});

	it('are not those of Cluster API or of a provider', () => {
		const machine = node('cp-1', { annotations: { 'cluster.x-k8s.io/machine': 'one' } });
		assert.throws(() => refuseManaged({ nodes: { objects: [machine] } }), /KubeadmControlPlane/);
		assert.throws(() => refuseManaged({ etcdAccess: { distribution: 'managed' } }), /provider/);
		refuseManaged({ nodes });
	});
});

describe('A plan of changes', () => {
	it('is resumed only if it is a rollout that was killed before any step failed', () => {
		const done = { kind: 'after', step: 'a', outcome: 'done' };
		const isResumed = (plan, ...entries) => isInterruptedRollout({ plan, entries: [done, ...entries] });
		assert.equal(isResumed({ rollout: { beside: [], digest: 'hash' } }), true);
		assert.equal(isResumed({}), false);
		for (const entry of [{ ...done, outcome: 'failed' }, { kind: 'end' }, { kind: 'undone' }]) {
			assert.equal(isResumed({ rollout: { beside: [], digest: 'hash' } }, entry), false);
		}
	});
});

describe('The files of an interrupted rollout', () => {
	const request = (text, policy) => ({ name: 'kubeadm.yaml', text, readBeside: async () => policy });

	it('are not the same after an edit of the kubeadm file, or of a file beside it', async () => {
		const beside = new Beside(request('a', 'policy'));
		await beside.read({ name: 'policy.yaml', flag: '--audit-policy-file' });
		const plan = { id: 'plan', rollout: await beside.identify('plan') };
		const requests = [request('a', 'policy'), request('b', 'policy'), request('a', 'other'), request('a', undefined)];
		assert.deepEqual(await Promise.all(requests.map(each => hasSameFiles(each, plan))), [true, false, false, false]);
	});
});
