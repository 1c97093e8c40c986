import assert from 'node:assert/strict';
import { setFrontEnd } from '../../../../src/base/front-end.ts';
import { locate, parseFiles, specsOf } from '../../../../src/config/parse/index.ts';
import check from '../../../../src/kubernetes/checks/control-plane/kubeadm-setting-not-running.ts';
import undoes from '../../../../src/kubernetes/checks/control-plane/upgrade-undoes-setting.ts';
import { installationOfPlace } from '../../../../src/procedures/find-installation.ts';
import { renderRemedy } from '../../../../src/procedures/remedy.ts';
import { findingsIn, isQuiet, onlyFinding } from '../../../support/facts.ts';
import { containerOf, kubeletFileOf, podOf, readKubeadmCluster } from '../../../support/recorded-kubeadm.ts';
import { places } from '../../../support/places.ts';
import { cluster, file, init, kubelet } from '../../config/kubeadm/files.ts';

function configured(fields, kubeletFields = {}, access: 'kubeconfig' | 'ssh' = 'kubeconfig') {
	const facts = readKubeadmCluster(access);
	Object.assign(facts.kubeadmConfig.config.fields, fields);
	Object.assign(facts.kubeadmConfig.config.kubeletFields, kubeletFields);
	return facts;
}

const messagesOf = facts =>
	findingsIn(check, facts).map(({ message }) => message.replace(/^Configured, but not running on | from the .*/g, ''));

const maxAge = { 'apiServer.extraArgs.audit-log-maxage': '30' };

describe('kubernetes/kubeadm-setting-not-running', () => {
	afterEach(() => setFrontEnd('commandLine'));

	it('passes for a cluster that runs with its ConfigMaps', () => {
		isQuiet(check, configured({}));
		isQuiet(check, configured({ 'apiServer.certSANs': '10.78.0.11, CP-1' }, {}, 'ssh'));
	});

	it('reports each flag, variable, volume and SAN that a node lacks, without a value that can be a secret', () => {
		const facts = configured({
			...maxAge,
			'etcd.local.extraArgs.quota-backend-bytes': '8589934592',
			'scheduler.extraEnvs.LICENSE': 'hunter22',
			'scheduler.extraArgs.license': 'hunter22',
			'scheduler.extraEnvs.NODE.valueFrom.fieldRef.apiVersion': 'v1',
			'scheduler.extraEnvs.NODE.valueFrom.fieldRef.fieldPath': 'spec.nodeName',
			'controllerManager.extraVolumes.cloud.hostPath': '/etc/cloud',
			'controllerManager.extraVolumes.cloud.mountPath': '/etc/cloud',
			'apiServer.certSANs': 'api.example.com, cp-1',
		});
		assert.deepEqual(messagesOf(facts).sort(), [
			'cp-1: etcd lacks --quota-backend-bytes=8589934592',
			'cp-1: kube-apiserver lacks --audit-log-maxage=30',
			'cp-1: kube-controller-manager lacks the volume "cloud"',
			'cp-1: kube-scheduler lacks --license',
			'cp-1: kube-scheduler lacks the variable LICENSE',
			'cp-1: kube-scheduler lacks the variable NODE',
			'cp-1: the API server certificate lacks the SAN api.example.com',
		]);
		assert.deepEqual(findingsIn(undoes, facts), findingsIn(undoes, configured({})));
	});

	it('leaves another value on the node to the check of what an upgrade undoes', () => {
		const facts = configured(maxAge, { maxPods: '200' }, 'ssh');
		containerOf(facts, 'kube-apiserver').command.push('--audit-log-maxage=7');
		facts.hosts.forEach(({ name }) => (kubeletFileOf(facts, name).text += 'maxPods: 150\n'));
		isQuiet(check, facts);
		const messages = findingsIn(undoes, facts).map(({ message }) => message);
		assert.match(
			messages.join('\n'),
			/sets --audit-log-maxage of kube-apiserver to 30[^]*sets maxPods of kubelet to 200/,
		);
	});

	it('reports a flag that still has the default of kubeadm once, and advises no rollout that opens a port', () => {
		const facts = configured({
			'apiServer.extraArgs.kubelet-preferred-address-types': 'InternalIP',
			'scheduler.extraArgs.bind-address': '0.0.0.0',
			'scheduler.extraArgs.leader-elect': 'true',
		});
		assert.deepEqual(messagesOf(facts), ['cp-1: kube-apiserver lacks --kubelet-preferred-address-types=InternalIP']);
		const undone = findingsIn(undoes, facts).map(({ data }) => data.flag);
		assert.deepEqual(undone.sort(), ['bind-address', 'max-wals']);
	});

	const quota = { 'etcd.local.extraArgs.quota-backend-bytes': '8589934592' };
	for (const [title, edit] of Object.entries({
		'a variable sets the flag': facts =>
			(containerOf(facts, 'etcd').env = [{ name: 'ETCD_QUOTA_BACKEND_BYTES', value: '1' }]),
		'a file can set the flag': facts => containerOf(facts, 'etcd').command.push('--config-file=/etc/etcd.yaml'),
		'a script starts the program': facts => (containerOf(facts, 'etcd').command = ['sh', '/start.sh']),
		'the pod is not ready': facts => (podOf(facts, 'etcd').status.conditions = []),
		'the node is not upgraded yet': facts => (facts.kubeadmConfig.config.fields.kubernetesVersion = 'v1.35.0'),
	})) {
		it(`is silent if ${title}`, () => {
			const facts = configured(quota);
			assert.equal(messagesOf(facts).length, 1);
			edit(facts);
			isQuiet(check, facts);
		});
	}

	it('does not apply to the nodes of Cluster API', () => {
		const facts = configured(maxAge);
		facts.nodes.objects[0].metadata.annotations = { 'cluster.x-k8s.io/machine': 'a' };
		isQuiet(check, facts, 'notApplicable');
	});

	it('judges no certificate of a proxy, and reads that of a host', () => {
		const sans = { 'apiServer.certSANs': 'api.example.com' };
		const [outside, withHosts] = [configured(sans), configured(sans, {}, 'ssh')];
		for (const facts of [outside, withHosts]) {
			facts.kubernetesCertificates.handshake.chain[0].subject = 'CN=proxy';
		}
		isQuiet(check, outside);
		assert.deepEqual(messagesOf(withHosts), ['cp-1: the API server certificate lacks the SAN api.example.com']);
	});

	it('reports a field that the file of a kubelet lacks or has as zero, and no default', () => {
		const fields = {
			maxPods: '200',
			shutdownGracePeriod: '30s',
			containerLogMaxFiles: '5',
			serverTLSBootstrap: 'false',
		};
		const facts = configured({}, fields, 'ssh');
		kubeletFileOf(facts, 'cp-1').text += 'maxPods: 200\n';
		assert.deepEqual(messagesOf(facts).sort(), [
			'cp-1 and worker-1: the kubelet lacks "shutdownGracePeriod: 30s"',
			'worker-1: the kubelet lacks "maxPods: 200"',
		]);
		assert.doesNotMatch(JSON.stringify(findingsIn(undoes, facts)), /shutdownGracePeriod|maxPods/);
		isQuiet(check, configured({}, fields));
	});

	it('reports a default in configz, but no value that a patch or a flag can have set', () => {
		const withServed = config => {
			const facts = configured({});
			facts.kubeadmConfig.config.kubeletFields = {
				maxPods: '200',
				syncFrequency: '2m',
				registerWithTaints: 'effect=NoSchedule, key=a',
			};
			return { ...facts, kubeletAccess: [{ node: 'worker-1', settings: {}, config }] };
		};
		assert.deepEqual(messagesOf(withServed({ maxPods: '110', syncFrequency: '2m0s' })), [
			'worker-1: the kubelet lacks "maxPods: 200"',
		]);
		isQuiet(check, withServed({ maxPods: '150', syncFrequency: '2m0s' }));
	});

	it('is on the line of the kubeadm file, and on none if the file lacks the setting', () => {
		const findLines = (text: string) => {
			const set = parseFiles([{ path: 'kubeadm.yaml', text }]);
			const facts = configured(maxAge, { shutdownGracePeriod: '30s', 'evictionSoft.memory.available': '1Gi' }, 'ssh');
			return findingsIn(check, { ...facts, manifests: specsOf(set) })
				.map(({ anchor }) => anchor && locate(anchor, set))
				.map(place => place && text.slice(place.start, place.end));
		};
		const flag = 'apiServer: {extraArgs: [{name: audit-log-maxage, value: "30"}]}';
		const fields = kubelet('shutdownGracePeriod: 30s', 'evictionSoft: {memory.available: 1Gi}');
		assert.deepEqual(findLines(file(init(), cluster(flag), fields)).sort(), [
			'"30"',
			'memory.available',
			'shutdownGracePeriod',
		]);
		assert.deepEqual(findLines(file(cluster(), kubelet('maxPods: 5'))), [undefined, undefined, undefined]);
	});

	it('names the rollout of each front end, and none for a local cluster', () => {
		assert.match(onlyFinding(check, configured(maxAge)).remedy, /`quorum apply FILE --ssh HOST…`/);
		assert.match(renderRemedy(check.remedy, installationOfPlace(places.kind)), /^kind writes the files[^`]*$/);
		setFrontEnd('editor');
		assert.match(onlyFinding(check, configured(maxAge)).remedy, /^[^`]*Roll Out…[^`]*$/);
	});

	it('advises no rollout of a misspelled flag, or of one that cannot be undone', () => {
		for (const path of ['scheduler.extraArgs.leader-elekt', 'etcd.local.extraArgs.force-new-cluster']) {
			assert.match(
				onlyFinding(check, configured({ [path]: 'true' })).remedy,
				/^[^`]*remove it (?:in|from) the ConfigMap[^`]*$/,
			);
		}
	});
});
