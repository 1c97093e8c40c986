import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { nameConfigurationFile, writeConfigurationFile } from '../../../../src/vscode/rollout/configuration-file.ts';
import { proposeHosts } from '../../../../src/vscode/rollout/propose-hosts.ts';
import { takesRollouts } from '../../../../src/vscode/rollout/takes-rollouts.ts';
import { contextValues } from '../../../../src/vscode/tree/context-values.ts';

const listing = (...objects) => ({ served: true, objects });
const node = (name: string, address?: string, metadata = {}) => ({
	apiVersion: 'v1',
	kind: 'Node',
	metadata: {
		name,
		uid: name,
		labels: name.startsWith('cp') ? { 'node-role.kubernetes.io/control-plane': '' } : {},
		...metadata,
	},
	status: { addresses: [{ type: 'Hostname', address: name }, ...(address ? [{ type: 'InternalIP', address }] : [])] },
});

describe('The configuration of a cluster as a file', () => {
	const cluster = 'apiServer:\n  extraEnvs:\n  - name: PASSWORD\n    value: hunter2\nkind: ClusterConfiguration';
	const kubelet = 'kind: KubeletConfiguration\n';
	const configMap = (name: string, data: object) => ({
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: { name, namespace: 'kube-system', uid: name },
		data,
	});
	const [ofKubeadm, ofKubelet] = [
		configMap('kubeadm-config', { ClusterConfiguration: cluster }),
		configMap('kubelet-config', { kubelet: `---\n${kubelet}` }),
	];

	it('has both documents unchanged below a comment, whatever the context is called', () => {
		const text = writeConfigurationFile('prod\nclusterName: other', [ofKubelet, ofKubeadm]);
		assert.match(text, /^# Configuration of prod /);
		assert.equal(text.replace(/^#.*\n/gm, ''), `${cluster}\n---\n${kubelet}`);
		assert.equal(parseAllDocuments(text).length, 2);
	});

	it('names the ConfigMap that is missing or empty', () => {
		assert.throws(() => writeConfigurationFile('prod', []), /prod has no ConfigMap kube-system\/kubeadm-config /);
		const empty = configMap('kubelet-config', { kubelet: '\n' });
		assert.throws(() => writeConfigurationFile('prod', [ofKubeadm, empty]), /kube-system\/kubelet-config /);
	});

	it('has a name from its context that stays in its folder', () => {
		assert.deepEqual(['kubernetes-admin@prod', '生产', '../..', '..\\..\\x', 'a: b'].map(nameConfigurationFile), [
			'kubeadm-prod',
			'kubeadm-生产',
			'kubeadm-cluster',
			'kubeadm-x',
			'kubeadm-a',
		]);
	});
});

describe('The hosts that a rollout proposes', () => {
	const nodes = listing(node('a-worker', '192.0.2.9'), node('cp-1', '192.0.2.1'), node('cp-2'));

	it('are all nodes, the control plane first', () => {
		assert.equal(proposeHosts('', nodes, {}), '192.0.2.1 cp-2 192.0.2.9');
	});

	it('keep the known ones, and their login', () => {
		assert.equal(proposeHosts('ops@cp-1 ops@cp-2', nodes, {}), 'ops@192.0.2.9 ops@cp-1 ops@cp-2');
		assert.equal(proposeHosts('hosts.json', nodes, {}), 'hosts.json');
	});

	it('are only the control plane if all would be more than can be entered', () => {
		const workers = Array.from({ length: 50 }, (_, index) => node(`worker-${index}`));
		assert.equal(proposeHosts('', listing(...workers, node('cp-1')), {}), 'cp-1');
	});
});

describe('Edit Cluster Configuration', () => {
	const of = (distribution: string) => ({ etcdAccess: { distribution, evidence: '', steps: [] } });

	it('applies to clusters of kubeadm, and to those of which nothing is known', () => {
		const config = { apiVersion: 'kubeadm.k8s.io/v1beta4', fields: {} };
		assert.equal(takesRollouts(of('kubeadm')), true);
		assert.equal(takesRollouts({ ...of('external'), kubeadmConfig: { config } }), true);
		assert.deepEqual([{}, of('external'), of('unknown')].map(takesRollouts), [undefined, undefined, undefined]);
	});

	it('does not apply to other distributions, local clusters and those of Cluster API', () => {
		const machine = node('cp-1', '', { annotations: { 'cluster.x-k8s.io/machine': 'cp-1' } });
		const local = node('cp-1', '', { labels: { 'minikube.k8s.io/name': 'minikube' } });
		const others = [{ kubeadmConfig: {} }, { nodes: listing(machine) }, { nodes: listing(local) }];
		for (const facts of [of('k3s'), of('managed'), ...others.map(each => ({ ...of('kubeadm'), ...each }))]) {
			assert.equal(takesRollouts(facts), false, JSON.stringify(facts));
		}
	});

	it('is in the menu of only these contexts', () => {
		const { menus } = JSON.parse(readFileSync('package.json', 'utf8')).contributes;
		const { when } = menus['view/item/context'].find(({ command }) => command === 'quorum.editClusterConfiguration');
		const pattern = new RegExp(/viewItem =~ \/(.+)\/$/.exec(when)[1]);
		assert.deepEqual(
			contextValues.filter(value => pattern.test(value) && !value.includes('allowed')),
			['closed', 'closed.diagnosed', 'connected', 'connected.diagnosed'].map(state => `kubeContext.${state}`),
		);
	});
});
