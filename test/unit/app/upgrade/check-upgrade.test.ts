import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setFrontEnd } from '../../../../src/base/front-end.ts';
import { judgeRecorded } from '../../../support/judged-drills.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { check } from '../../../support/upgrade-report.ts';
import { apiServer, clusterOfVersion, etcd, kubelet } from '../../config/kubeadm/files.ts';

const folder = 'test/cases/encryption-flag-only-in-the-manifest';
const manifest = flag =>
	readFileSync(`${folder}/input/manifests/kube-apiserver.yaml`, 'utf8').replace(/--encryption.*/, flag);

describe('the check of an upgrade of files', () => {
	for (const [title, from, to, line, expected] of [
		[
			'a removed gate',
			'v1.34.3',
			'1.35',
			apiServer({ 'feature-gates': 'UserNamespacesPodSecurityStandards=true' }),
			'removed config/component-gate-invalid',
		],
		['a removed flag', 'v1.32.3', '1.33', apiServer({ 'cloud-provider': 'external' }), 'removed config/flag-unknown'],
		[
			'a flag that the next etcd lacks',
			'v1.33.3',
			'1.34',
			etcd({ 'enable-v2': 'true' }),
			'removed config/etcd-flag-unknown',
		],
		['a pinned etcd', 'v1.35.3', '1.36', 'etcd: {local: {imageTag: 3.5.30-0}}', 'removed config/etcd-image-too-old'],
		['a skipped version', 'v1.34.3', '1.36', '', 'versions'],
	]) {
		it(`finds ${title}`, () => {
			const texts = { 'k.yaml': clusterOfVersion(from, line) };
			assert.deepEqual(check(to, texts).found, [expected]);
			assert.equal(check(from, texts).answer, 'files-only');
		});
	}

	it('links to the folder of patches that kubeadm does not remember', () => {
		const init = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\npatches:\n  directory: /etc/patches\n';
		const { items } = check('1.35', { 'k.yaml': `${init}---\n${clusterOfVersion('v1.34.3', '')}` });
		assert.equal(items.find(({ message }) => message.includes('/etc/patches')).location.line, 4);
	});

	it('finds a removed API in a manifest', () => {
		const { errors } = check('1.25', {
			'a.yaml': 'apiVersion: v1\nkind: Service\n---\napiVersion: policy/v1beta1\nkind: PodDisruptionBudget\n',
		});
		assert.deepEqual(
			errors.map(({ location }) => location.line),
			[4],
		);
	});

	it('names a changed default only where it has an effect', () => {
		const text = flags => check('1.36', { 'k.yaml': clusterOfVersion('v1.35.1', apiServer(flags)) }).text;
		assert.match(text({ 'audit-log-path': '/a/b' }), /--audit-log-maxage/);
		assert.doesNotMatch(text({}) + text({ 'audit-log-path': '/a/b', 'audit-log-maxage': '9' }), /--audit-log-maxage/);
	});

	it('gives neither the address of one node to all, nor a password to the report', () => {
		for (const flag of ['--bind-address=192.168.40.11', '--service-account-jwks-uri=https://a:hunter22@b/c']) {
			const { errors } = check('1.35', { 'k.yaml': clusterOfVersion('v1.34.3'), 'manifests/a.yaml': manifest(flag) });
			assert.deepEqual(
				errors.map(({ stage, fix }) => [stage, fix]),
				[['undone', undefined]],
			);
			assert.doesNotMatch(JSON.stringify(errors), /hunter22/);
		}
	});

	it('has an exit code for each answer, and refuses a release that it does not know', async () => {
		const codes = [];
		for (const args of ['1.35 good', '1.35 input', '1.35 case.json', '1.33 good', '1.99 good']) {
			codes.push((await runInProcess(['upgrade-check', '--to', ...args.split(' ')], folder)).code);
		}
		assert.deepEqual(codes, [0, 1, 2, 2, 2]);
	});
});

describe('the check of an upgrade of a recorded cluster, with edited facts', () => {
	const checkCluster = (name, edit?, texts = {}) => {
		const { report, facts } = judgeRecorded(name, edit);
		return check('1.35', texts, { report, collected: { facts, gaps: {} } });
	};
	const healthy = 'kubeadm-4-004';
	const findAdded = (edit, texts?) => {
		const before = checkCluster(`${healthy}/kubeconfig`).errors.map(({ message }) => message);
		return checkCluster(`${healthy}/kubeconfig`, edit, texts).errors.filter(({ message }) => !before.includes(message));
	};

	it('says in one sentence how the editor can check the quorum', () => {
		setFrontEnd('editor');
		try {
			const { unseen } = checkCluster(`${healthy}/kubeconfig`);
			assert.match(unseen.join('\n'), /^The quorum of etcd\. To check it, select "Allow Access to etcd…"/m);
			assert.doesNotMatch(unseen.join(), /Requires access to etcd/);
		} finally {
			setFrontEnd('commandLine');
		}
	});

	it('finds a flag that only a pod has, with a fix for the file of the cluster', () => {
		const edit = ({ pods }) =>
			pods.objects
				.filter(pod => pod.metadata.name.startsWith('kube-scheduler'))
				.forEach(pod => pod.spec.containers[0].command.push('--profiling=false'));
		assert.deepEqual(
			findAdded(edit, { 'k.yaml': clusterOfVersion('v1.34.3') }).map(({ check: id, fix }) => [id, fix.title]),
			[['kubernetes/upgrade-undoes-setting', 'Add to extraArgs']],
		);
	});

	it('says that the upgrade turns on a flag of the ConfigMap, but no SAN', () => {
		const { items, text } = checkCluster(`${healthy}/kubeconfig`, ({ kubeadmConfig: { config } }) => {
			config.fields['apiServer.extraArgs.audit-log-maxage'] = '30';
			config.fields['apiServer.certSANs'] = 'api.example.com';
		});
		const [item, ...others] = items.filter(({ stage }) => stage === 'pending');
		assert.deepEqual([item.severity, others], ['warning', []]);
		assert.match(item.message, /not running on cp-1: .*--audit-log-maxage.* The upgrade will turn it on\.$/);
		assert.match(text, /What the upgrade turns on/);
	});

	it('does not block for a value that a patch of the user sets, but for another one', () => {
		const edit = ({ pods }) =>
			pods.objects.find(pod => pod.metadata.name.startsWith('kube-scheduler')).spec.containers[0].command.push('--v=2');
		const patch = value => ({
			'patches/kube-scheduler+json.json': JSON.stringify([{ op: 'add', path: '/spec/containers/0/command/-', value }]),
		});
		assert.deepEqual([findAdded(edit, patch('--v=2')).length, findAdded(edit, patch('--v=3')).length], [0, 1]);
	});

	it('takes the endpoints of an external etcd in any order', () => {
		const added = findAdded(({ pods, kubeadmConfig }) => {
			kubeadmConfig.config.fields['etcd.external.endpoints'] = 'https://a:2379, https://b:2379';
			for (const { spec } of pods.objects.filter(pod => pod.metadata.name.startsWith('kube-apiserver'))) {
				spec.containers[0].command = ['kube-apiserver', '--etcd-servers=https://b:2379,https://a:2379'];
			}
		});
		assert.deepEqual(added, []);
	});

	it('finds a removed gate in the ConfigMap of the kubelet', () => {
		const data = { kubelet: kubelet('featureGates: {UserNamespacesPodSecurityStandards: true}') };
		const map = {
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: { name: 'kubelet-config', namespace: 'kube-system', uid: '' },
			data,
		};
		const added = findAdded(facts => (facts.configMaps = { ...facts.pods, objects: [map] }));
		assert.deepEqual(
			added.map(({ location }) => `${location.file}:${location.line}`),
			['ConfigMap/kube-system/kubelet-config:3'],
		);
	});

	it('finds an old kubelet, an old runtime, and only the APIs that this release removes', () => {
		const added = findAdded(({ nodes, apiServerMetrics }) => {
			Object.assign(nodes.objects[0].status.nodeInfo, {
				kubeletVersion: 'v1.31.0',
				containerRuntimeVersion: 'containerd://1.5.9',
			});
			for (const release of ['1.35', '1.37']) {
				apiServerMetrics.push({
					name: 'apiserver_requested_deprecated_apis',
					labels: { resource: 'a', version: 'v1beta1', removed_release: release },
					value: 1,
				});
			}
		});
		assert.deepEqual(
			added.map(each => each.check ?? each.stage),
			['kubernetes/kubelet-skew', 'versions', 'kubernetes/deprecated-api-requested'],
		);
	});

	it('names the cgroups as unseen without the hosts, and finds v1 on them', () => {
		assert.match(checkCluster(`${healthy}/kubeconfig`).unseen.join(), /cgroup v2/);
		assert.match(checkCluster(`${healthy}/ssh`).text, /cgroup v1 is in use/);
	});

	const checkEdited = edit => {
		const { report, facts } = judgeRecorded(`${healthy}/kubeconfig`);
		const verdicts = report.verdicts.map(each => ({ ...each, verdict: { kind: 'passed' } }));
		return check('1.34', {}, { report: edit({ ...report, verdicts }), collected: { facts, gaps: {} } });
	};

	it('does not say yes while a component logs an error that nothing explains', () => {
		assert.equal(checkEdited(report => report).answer, 'yes');
		const anomalies = { total: 1, items: [{ text: 'Could not balance', source: 'kubectl logs kube-proxy-a' }] };
		const { answer, text } = checkEdited(report => ({ ...report, anomalies }));
		assert.equal(answer, 'unknown');
		assert.match(text, /cannot explain: 1\. The first: Could not balance[^]*kubectl logs kube-proxy-a/);
	});

	it('leaves the decision about an error outside the control plane to the user', () => {
		const id = 'kubernetes/pods-not-created';
		const findings = [{ check: id, severity: 'error', message: 'shop has no pods.' }];
		const failed = { check: id, verdict: { kind: 'failed', findings } };
		const { answer, items } = checkEdited(report => ({ ...report, verdicts: [...report.verdicts, failed] }));
		assert.deepEqual([answer, items[0].severity], ['yes', 'warning']);
		assert.match(items[0].message, /shop has no pods/);
	});

	it('begins with the state of a cluster that is down', () => {
		const { answer, items } = checkCluster('kubeadm-4-001/ssh');
		assert.deepEqual([answer, items[0].stage], ['no', 'health']);
	});
});

describe('an etcd that kubeadm did not set up', () => {
	it('is not compared with the configuration beside it', async () => {
		const { stdout } = await runInProcess(['lint', '.'], 'media/sample');
		assert.match(stdout, /warnings/);
		assert.doesNotMatch(stdout, /static-pod-flag-lost/);
	});
});

describe('the check of an upgrade with only a kubeconfig', () => {
	it('names the options that show the quorum', () => {
		const { report, facts } = judgeRecorded('kubeadm-4-004/kubeconfig');
		assert.match(check('1.35', {}, { report, collected: { facts, gaps: {} } }).text, /quorum of etcd.*--route exec/);
	});

	it('offers no SSH for the quorum of kind', () => {
		const { report, facts } = judgeRecorded('kubeadm-4-004/kubeconfig');
		const objects = facts.nodes.objects.map(node => ({ ...node, spec: { providerID: 'kind://docker/dev/a' } }));
		const collected = { facts: { ...facts, nodes: { ...facts.nodes, objects } }, gaps: {} };
		assert.match(check('1.35', {}, { report, collected }).text, /quorum of etcd\. To check it, add `--route exec`/);
	});
});
