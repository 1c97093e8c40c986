import assert from 'node:assert/strict';
import { formatChanges } from '../../../../src/config/kubeadm/render-text.ts';
import { renderControlPlanes } from '../../../../src/config/kubeadm/render.ts';
import { parseFile } from '../../../../src/config/parse/index.ts';
import { withoutSecrets } from '../../../../src/engine/redact.ts';
import { compareWithCluster } from '../../../../src/kubernetes/analysis/kubeadm/compare-with-cluster.ts';
import { kubeadmConfigIn } from '../../../../src/kubernetes/client/probes.ts';
import { containerOf, kubeletFileOf, readKubeadmCluster, readKubeletText } from '../../../support/recorded-kubeadm.ts';
import { kubeObjectOf } from '../../../support/kubernetes-facts.ts';
import { clusterOfVersion, file, init, kubelet, scheduler } from '../../config/kubeadm/files.ts';

const audit = {
	'audit-policy-file': '/etc/kubernetes/audit/policy.yaml',
	'audit-log-path': '/var/log/kubernetes/audit.log',
};

/** Not JSON, whose values are all masked in a ConfigMap. */
const args = flags =>
	`[${Object.entries(flags)
		.map(([name, value]) => `{name: ${name}, value: "${value}"}`)
		.join(', ')}]`;

/** The configuration of the recorded cluster, with further flags and lines. */
function configuration({ server = {}, etcd = {}, inServer = [], lines = [] } = {}): string {
	return clusterOfVersion(
		'v1.34.3',
		'networking: {podSubnet: 10.244.0.0/16}',
		`etcd: {local: {imageTag: 3.6.16-0, extraArgs: ${args(etcd)}}}`,
		'dns: {imageTag: v1.8.4}',
		'apiServer:',
		`  extraArgs: ${args({ ...audit, ...server })}`,
		'  extraVolumes:',
		'    - {name: audit-policy, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit}',
		'    - {name: audit-log, hostPath: /var/log/kubernetes, mountPath: /var/log/kubernetes}',
		...inServer.map(line => `  ${line}`),
		...lines,
	);
}

/** With the texts of the ConfigMaps, as in a live cluster. */
function live(stored = configuration(), access: 'kubeconfig' | 'ssh' = 'kubeconfig', ofKubelet = readKubeletText()) {
	const facts = readKubeadmCluster(access);
	const configMap = (name: string, data) =>
		kubeObjectOf('v1', 'ConfigMap', { name, namespace: 'kube-system' }, { data });
	const objects = [
		configMap('kubeadm-config', { ClusterConfiguration: stored }),
		configMap('kubelet-config', { kubelet: ofKubelet }),
	];
	return { ...facts, configMaps: { served: true, objects }, kubeadmConfig: kubeadmConfigIn(objects) };
}

function preview(text: string, facts): string {
	const parsed = parseFile({ path: 'kubeadm.yaml', text });
	const { controlPlanes } = renderControlPlanes(parsed, {});
	const shown = withoutSecrets({ facts, gaps: {} }).facts;
	const { nodes, notes } = compareWithCluster({ file: parsed, patches: [], controlPlanes }, shown);
	return formatChanges(nodes, notes);
}

const marked = (text: string, facts) =>
	[...preview(text, facts).matchAll(/^# {3}([+-] .*?)(?: +# line.*)?$/gm)].map(([, row]) => row);

describe('a kubeadm file compared to its cluster', () => {
	it('marks nothing for the configuration that the cluster has', () => {
		const text = file(init('localAPIEndpoint: {bindPort: 443}'), configuration(), readKubeletText());
		for (const facts of [live(), live(configuration(), 'ssh'), readKubeadmCluster('ssh')]) {
			assert.deepEqual(marked(text, facts), []);
			assert.match(preview(text, facts), /^# No changes on cp-1 and worker-1\.$/m);
		}
	});

	it('marks only what the file changes, with its line, and not what was set by hand', () => {
		const facts = live();
		containerOf(facts, 'kube-apiserver').command.push('--event-ttl=2h');
		containerOf(facts, 'kube-scheduler').env = [{ name: 'GOGC', value: '50' }];
		const text = configuration({
			server: { 'audit-log-path': '-' },
			etcd: { 'quota-backend-bytes': '8589934592' },
			inServer: ['certSANs: [cp-1, api.example.com]', 'extraEnvs: [{name: GOGC, value: "80"}]'],
		}).replace(/.*name: audit-log,.*\n/, '');
		assert.deepEqual(marked(text, facts), [
			'+ etcd --quota-backend-bytes=8589934592',
			'- kube-apiserver --audit-log-path=/var/log/kubernetes/audit.log',
			'+ kube-apiserver --audit-log-path=-',
			'+ kube-apiserver env GOGC=80',
			'- kube-apiserver volume audit-log: /var/log/kubernetes',
			'+ kube-apiserver certSANs: api.example.com',
		]);
		assert.match(preview(text, facts), /--quota-backend-bytes=8589934592 +# line 5\n/);
	});

	it('adds what the ConfigMap has and the node lacks, but keeps another value of the node', () => {
		const text = configuration({ server: { 'audit-log-maxage': '30', 'event-ttl': '3h' } });
		const facts = live(text);
		containerOf(facts, 'kube-apiserver').command.push('--event-ttl=2h');
		assert.deepEqual(marked(text, facts), ['+ kube-apiserver --audit-log-maxage=30']);
		assert.match(preview(text, facts), /The value on the node stays: kube-apiserver --event-ttl=2h/);
		assert.deepEqual(marked(text.replace('3h', '4h'), facts).slice(1), [
			'- kube-apiserver --event-ttl=2h',
			'+ kube-apiserver --event-ttl=4h',
		]);
	});

	it('replaces a default of kubeadm that the ConfigMap overrides, and adds nothing that lowers security', () => {
		const text = configuration({
			server: { 'kubelet-preferred-address-types': 'InternalIP', 'anonymous-auth': 'true' },
		});
		assert.deepEqual(marked(text, live(text)), [
			'- kube-apiserver --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
			'+ kube-apiserver --kubelet-preferred-address-types=InternalIP',
		]);
	});

	it('keeps the own value of a node for a flag that the file drops', () => {
		const facts = live(configuration({ etcd: { 'max-wals': '7' } }));
		assert.deepEqual(marked(configuration(), facts), []);
		assert.deepEqual(marked(configuration(), live(configuration({ etcd: { 'max-wals': '10' } }))), [
			'- etcd --max-wals=10',
		]);
	});

	it('returns to the default of kubeadm for a flag that the file drops', () => {
		const open = 'http://0.0.0.0:2381';
		const facts = live(configuration({ etcd: { 'listen-metrics-urls': open } }));
		const container = containerOf(facts, 'etcd');
		container.command = container.command.map(word => word.replace('http://127.0.0.1:2381', open));
		assert.deepEqual(marked(configuration(), facts), [
			`- etcd --listen-metrics-urls=${open}`,
			'+ etcd --listen-metrics-urls=http://<loopback address>:2381',
		]);
	});

	it('marks nothing in a file that a rollout refuses, and names the fields', () => {
		const text = configuration({ server: { v: '2' } })
			.replace('v1.34.3', 'v1.35.0')
			.replace('10.244', '10.245');
		assert.equal(
			preview(text, live()),
			'# A rollout refuses this file, because it changes kubernetesVersion, networking.podSubnet.\n',
		);
		const ofKubelet = file(configuration(), `${readKubeletText()}cpuManagerPolicy: static\n`);
		assert.match(
			preview(ofKubelet, live()),
			/^# A rollout refuses this file, because it changes cpuManagerPolicy\.\n$/,
		);
		assert.deepEqual(marked(configuration().replace(/kubernetesVersion.*\n/, ''), live()), []);
	});

	it('compares the kubelet of each node, and says which were not read', () => {
		const stored = `${readKubeletText()}podsPerCore: 9\n`;
		const facts = live(configuration(), 'ssh', stored);
		kubeletFileOf(facts, 'cp-1').text += 'maxPods: 150\npodsPerCore: 9\nkubeAPIQPS: 7\n';
		const text = file(configuration(), `${readKubeletText()}maxPods: 200\n`);
		assert.deepEqual(marked(text, facts), [
			'- kubelet maxPods: 150',
			'+ kubelet maxPods: 200',
			'- kubelet podsPerCore: 9',
			'+ kubelet maxPods: 200',
		]);
		assert.match(
			preview(text, live()),
			/kubelet on cp-1 and worker-1 was not read[^]*\+ kubelet maxPods: 200 +# line \d+\n$/,
		);
	});

	it('takes the present value from configz, and removes nothing that kubeadm writes anyway', () => {
		const stored = kubelet('clusterDNS: [10.96.0.10]', 'rotateCertificates: true', 'syncFrequency: 0s');
		const config = { maxPods: '110', clusterDNS: '10.96.0.10', rotateCertificates: 'true', syncFrequency: '1m0s' };
		const kubeletAccess = ['cp-1', 'worker-1'].map(node => ({ node, settings: {}, config }));
		const facts = { ...live(configuration(), 'kubeconfig', stored), kubeletAccess };
		assert.deepEqual(marked(file(configuration(), kubelet('maxPods: 200', 'containerLogMaxFiles: 5')), facts), [
			'- kubelet maxPods: 110',
			'+ kubelet maxPods: 200',
		]);
	});

	it('shows no secret of the file, the ConfigMap or a pod', () => {
		const variables = (value: string) => `scheduler: {extraEnvs: [{name: LICENSE, value: ${value}}]}`;
		const facts = live(configuration({ etcd: { 'discovery-password': 'hunter21' }, lines: [variables('hunter22')] }));
		containerOf(facts, 'etcd').command.push('--discovery-password=hunter21');
		containerOf(facts, 'kube-scheduler').env = [{ name: 'LICENSE', value: 'hunter22' }];
		const server = { 'oidc-client-secret': 'hunter23', 'oidc-client-id': 'hunter24' };
		const text = file(init('certificateKey: hunter24'), configuration({ server, lines: [variables('none')] }));
		assert.deepEqual(marked(text, facts), [
			'- etcd --discovery-password=(hidden)',
			'+ kube-apiserver --oidc-client-id=(hidden)',
			'+ kube-apiserver --oidc-client-secret=(hidden)',
			'- kube-scheduler env LICENSE=(hidden)',
			'+ kube-scheduler env LICENSE=none',
		]);
		assert.match(preview(text, facts), /Secret values are hidden, and are not compared/);
	});

	it('marks all differences, and says why, where it knows no rollout', () => {
		const [unread, managed] = [{ ...live(), kubeadmConfig: undefined }, live()];
		managed.nodes.objects[0].metadata.annotations = { 'cluster.x-k8s.io/machine': 'a' };
		for (const [facts, reason] of [
			[unread, /kubeadm-config was not read/],
			[managed, /Cluster API/],
		]) {
			containerOf(facts, 'kube-scheduler').command.push('--profiling=false');
			const text = configuration({ lines: [scheduler({ v: '2' })] });
			assert.match(preview(text, facts), reason);
			assert.deepEqual(marked(text, facts).slice(-2), ['- kube-scheduler --profiling=false', '+ kube-scheduler --v=2']);
		}
	});
});
