import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fixFiles } from '../../../../src/config/lint/fix-files.ts';
import { readLintFiles } from '../../../../src/config/lint/lint-files.ts';
import { lint } from '../../../../src/config/lint/lint.ts';
import { parseFile } from '../../../../src/config/parse/index.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import { findings, fixturesOf, options } from '../lint-of.ts';

const folders = [];

async function readTree(tree, named = '.') {
	const root = mkdtempSync(join(tmpdir(), 'quorum-doubts-'));
	folders.push(root);
	for (const [path, text] of Object.entries(tree)) {
		mkdirSync(dirname(join(root, path)), { recursive: true });
		writeFileSync(join(root, path), text);
	}
	return (await readLintFiles([join(root, named)], new AbortController().signal)).files;
}

async function lintTree(tree, named) {
	return findingsOf(lint(await readTree(tree, named), options).report);
}

const severities = found => [...new Set(found.map(({ severity }) => severity))];
const cluster = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.3\n';
const faulty = `${cluster}networking:\n  podSubnet: 10.244.0.0\n`;
const plane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: { name: pier }
spec:
  version: v1.34.3
  kubeadmConfigSpec:
    clusterConfiguration:
      apiServer:
        extraArgs:
          - { name: audit-log-maxage, value: many }
`;
const deployment = (...containers) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: store }
spec:
  template:
    spec:
      containers:
${containers.map(([image, ...words], index) => `        - { name: c${index}, image: "${image}", command: ${JSON.stringify(words)} }`).join('\n')}
`;

describe('a document that its program does not read as it is', () => {
	after(() => folders.forEach(folder => rmSync(folder, { recursive: true })));

	const signs = {
		metadata: [{ 'k.yaml': `${faulty}metadata:\n  name: base\n` }, /"metadata"/],
		'metadata in another document': [
			{ 'k.yaml': `${faulty}---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nmetadata: {}\n` },
			/"metadata"/,
		],
		'a directive': [{ 'k.yaml': `${faulty}  $patch: replace\n` }, /"\$patch"/],
		'a variable in apiVersion': [{ 'k.yaml': faulty.replace('v1beta4', '${API}') }, /template/],
		'a kustomization': [
			{ 'kustomization.yaml': 'patches:\n- path: patches/p.yaml\n', 'patches/p.yaml': plane },
			/kustomization\.yaml uses this file as a patch/,
		],
		'a kustomization in another folder': [
			{ 'a/kustomization.yml': 'patchesStrategicMerge: [../b/p.yaml]\n', 'b/p.yaml': plane },
			/as a patch/,
		],
		'an overlay that patches its kind': [
			{
				'base/kustomization.yaml': 'resources: [p.yaml, ../prod]\n',
				'base/p.yaml': plane,
				'prod/kustomization.yaml':
					'resources: [../base/]\npatches:\n- target: { kind: KubeadmControlPlane }\n  patch: "[]"\n',
			},
			/prod.kustomization\.yaml patches this file/,
		],
		'the name of a patch for kubeadm': [
			{
				'kubeletconfiguration0+merge.yaml':
					'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: x\n',
			},
			/for this patch was not found/,
		],
		'a here-document': [{ 'k.yaml': `cat <<EOF > kubeadm.yaml\n${faulty}EOF\n` }, /notes or a script/],
		'a command after it': [{ 'k.yaml': `${faulty}\nkubeadm init --config k.yaml\n` }, /"kubeadm"/],
		'the text of a here-document': [
			{ 'etcd.service': '[Service]\nExecStart=/usr/bin/etcd \\\\\n  --name ${NAME} \\\\\n  --data-dir=/srv\n' },
			/here-document/,
		],
		'a folder of test data': [{ 'pkg/testdata/k.yaml': faulty }, /"testdata"/],
		'a folder of a test': [{ 'test/e2e/k.yaml': faulty }, /"test"/],
		'a folder of templates': [{ 'templates/k.yaml': `${faulty}clusterName: __NAME__\n` }, /"templates"/],
		'a foreign image': [{ 'k.yaml': deployment(['example.com/mesh:v1.16.6', 'etcd', '--no-such=1']) }, /"mesh"/],
	};
	for (const [name, [tree, sign]] of Object.entries(signs)) {
		it(`has only info that names the sign, and no automatic fix: ${name}`, async () => {
			const found = await lintTree(tree);
			assert.deepEqual(severities(found), ['info']);
			found.forEach(({ message }) => assert.match(message, sign));
			assert.ok(found.every(({ fix }) => !fix?.automatic));
		});
	}

	const finals = {
		'a resource that nothing patches': { 'kustomization.yaml': 'resources: [p.yaml]\n', 'p.yaml': plane },
		'a resource beside a patch of another kind': {
			'kustomization.yaml': 'resources: [p.yaml]\npatches:\n- target: { kind: Deployment }\n  patch: "[]"\n',
			'p.yaml': plane,
		},
		'a file beside a broken kustomization': { 'kustomization.yaml': 'patches: [p.yaml', 'p.yaml': plane },
		'a cluster with the name test': { 'test/k.yaml': faulty },
		'a folder of a cluster with the name test': { 'clusters/test/kubeadm/k.yaml': faulty },
		'a plain file among templates': { 'roles/cp/templates/k.yaml': `${faulty}  # TODO: see <the manual>\n` },
		'plain variables among templates': { 'templates/etcd.env': 'ETCD_NAME=a\nETCD_QUOTA_BACKEND_BYTES=8GB\n' },
		'a template whose variables are known': { 'templates/k.yaml': `${faulty}clusterName: \${NAME}\n` },
		'invalid YAML in a patch': { 'kustomization.yaml': 'patches: [{ path: p.yaml }]', 'p.yaml': `${plane}  a: [\n` },
	};
	for (const [name, tree] of Object.entries(finals)) {
		it(`keeps its error: ${name}`, async () => {
			assert.ok(severities(await lintTree(tree)).includes('error'));
		});
	}

	it('is capped for every rule', () => {
		const doubt = { sign: 'test-data', evidence: 'testdata' };
		const all = [...fixturesOf('config')].flatMap(([path, text]) =>
			findingsOf(lint([{ path, text, doubt }], options).report),
		);
		assert.ok(new Set(all.map(({ check }) => check)).size > 100);
		assert.deepEqual(severities(all), ['info']);
	});

	it('is a patch also if only that file is named, as in a hook', async () => {
		const tree = { 'kustomization.yaml': 'patches:\n- path: patches/p.yaml\n', 'patches/p.yaml': plane };
		assert.deepEqual(severities(await lintTree(tree, 'patches/p.yaml')), ['info']);
	});

	it('is an example in a folder "examples", unless the user names that', async () => {
		assert.deepEqual(severities(await lintTree({ 'examples/k.yaml': faulty })), ['info']);
		assert.deepEqual(severities(await lintTree({ 'examples/k.yaml': faulty }, 'examples')), ['error']);
	});

	it('is checked in full if the user names its folder of test data', async () => {
		assert.deepEqual(severities(await lintTree({ 'testdata/k.yaml': faulty }, 'testdata')), ['error']);
	});

	it('lacks no field as a patch', () => {
		const text = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: JoinConfiguration\n';
		const isMissing = ({ check }) => check === 'config/discovery-invalid';
		assert.ok(findings(text).some(isMissing));
		assert.ok(!findings(`${text}metadata: { name: join }\n`).some(isMissing));
	});

	it('is not changed by --fix as a patch', async () => {
		const text = `${cluster}clusterName: a\nclusterName: b\n`;
		const fixed = async more => fixFiles(await readTree({ 'p.yaml': text, ...more }), options).at(-1).fixed;
		assert.equal(await fixed({}), 1);
		assert.equal(await fixed({ 'kustomization.yaml': 'patches: [{ path: p.yaml }]' }), 0);
	});

	it('is only the container with the foreign image', () => {
		const found = findings(
			deployment(['example.com/mesh:v1.16.6', 'etcd', '--aaa=1'], ['example.com/etcd:v3.6.16', 'etcd', '--bbb=1']),
		);
		const severityFor = flag => found.find(({ message }) => message.includes(flag)).severity;
		assert.deepEqual([severityFor('aaa'), severityFor('bbb')], ['info', 'error']);
		assert.ok(!found.some(({ message }) => message.includes('1.16')));
	});

	it('stays the same object while another document is edited, so that its results are kept', () => {
		const text = `${faulty}metadata: {}\n---\n${cluster}`;
		const before = parseFile({ path: 'k.yaml', text });
		assert.equal(parseFile({ path: 'k.yaml', text: `${text}\n# a` }, before).configs[0], before.configs[0]);
	});
});

describe('the program that reads a document', () => {
	for (const mode of ['grpc-proxy', 'gateway']) {
		it(`is no member with "etcd ${mode}"`, () => {
			assert.deepEqual(findings(deployment(['etcd:v3.6.16', 'etcd', mode, 'start', '--endpoints=a:2379'])), []);
		});
	}

	it('can have its own controllers as a cloud controller manager', () => {
		const words = ['cloud-controller-manager', '--controllers=*,-cloud-node'];
		assert.deepEqual(findings(deployment(['example.com/cloud-controller-manager:v1.34.0', ...words])), []);
	});

	const misspelled = [
		['kubeadm.k8.io/v1beta3', 'JoinConfiguration', 'kubeadm.k8s.io/v1beta3'],
		['kubeadm/v1beta4', 'InitConfiguration', 'kubeadm.k8s.io/v1beta4'],
		['v1beta4', 'ClusterConfiguration', 'kubeadm.k8s.io/v1beta4'],
		['kubeadm.config.k8s.io/v1beta4', 'ClusterConfiguration', 'kubeadm.k8s.io/v1beta4'],
		['kubelet.k8s.io/v1beta1', 'KubeletConfiguration', 'kubelet.config.k8s.io/v1beta1'],
		['kube-proxy.config.k8s.io/v1alpha1', 'KubeProxyConfiguration', 'kubeproxy.config.k8s.io/v1alpha1'],
		['audit.k8.io/v1', 'Policy', 'audit.k8s.io/v1'],
	];
	for (const [written, kind, meant] of misspelled) {
		it(`is known despite ${written}`, () => {
			const found = findings(`apiVersion: ${written}\nkind: ${kind}\n`).filter(({ location }) => location.line === 1);
			assert.deepEqual(
				found.map(({ severity, fix }) => [severity, fix.edits[0].value]),
				[['error', meant]],
			);
		});
	}

	it('gets the other rules despite a misspelled group', () => {
		assert.equal(findings(faulty.replace('k8s.io', 'k8.io')).length, 2);
	});

	for (const [apiVersion, kind] of [
		['installer.kubesphere.io/v1alpha1', 'ClusterConfiguration'],
		['deckhouse.io/v1', 'InitConfiguration'],
		['kyverno.io/v1', 'Policy'],
		['v1', 'Policy'],
	]) {
		it(`is another one for ${kind} of ${apiVersion}`, () => {
			assert.deepEqual(findings(`apiVersion: ${apiVersion}\nkind: ${kind}\nspec: { etcd: 1 }\n`), []);
		});
	}
});

describe('a file without a version, with a flag that Kubernetes removed long ago', () => {
	it('is taken for one of an old release, unless that is set', () => {
		const unit = '[Service]\nExecStart=/usr/bin/kubelet --network-plugin=cni --allow-privileged=true\n';
		assert.deepEqual(
			findings(unit).map(({ severity, message }) => [severity, message.includes('"network-plugin" suggests')]),
			[
				['info', true],
				['info', true],
			],
		);
		assert.deepEqual(severities(findings(unit, { kubernetes: '1.34' })), ['error']);
	});

	it('is not, with a current API version of kubeadm', () => {
		const text =
			'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nnodeRegistration:\n  kubeletExtraArgs: [{ name: network-plugin, value: cni }]\n';
		assert.deepEqual(severities(findings(text)), ['warning']);
	});
});

describe('a deprecation', () => {
	const old = ['Init', 'Cluster']
		.map(kind => `apiVersion: kubeadm.k8s.io/v1beta3\nkind: ${kind}Configuration\n`)
		.join('---\n');

	it('is said once in a file, and is only info if the release is not known', () => {
		assert.deepEqual(severities(findings(old)), ['info']);
		assert.deepEqual(
			findings(old, { kubernetes: '1.34' }).map(({ severity, location }) => [severity, location.line]),
			[['warning', 1]],
		);
	});

	it('is only info for what an old release or a pinned image still uses', () => {
		const severityIn = text => findings(text).find(({ check }) => check === 'config/registry-frozen').severity;
		const frozen = `${cluster}imageRepository: k8s.gcr.io\n`;
		assert.equal(severityIn(frozen), 'warning');
		assert.equal(severityIn(frozen.replace('1.34', '1.23')), 'info');
		assert.equal(severityIn(deployment(['k8s.gcr.io/etcd:3.5.6-0', 'etcd'])), 'info');
		assert.deepEqual(severities(findings(old.replaceAll('beta3', 'beta1'), { kubernetes: '1.18' })), ['info']);
	});

	it('has one fix for all its places', () => {
		const text = `${cluster}imageRepository: k8s.gcr.io\ndns:\n  imageRepository: k8s.gcr.io\n`;
		assert.deepEqual(
			findings(text).map(({ fix }) => fix.edits.length),
			[2],
		);
	});
});

describe('files that do not belong together', () => {
	const object = (kind, name, spec) =>
		`apiVersion: ${kind === 'Cluster' ? '' : 'infrastructure.'}cluster.x-k8s.io/v1beta2\nkind: ${kind}\nmetadata: { name: ${name} }\nspec: ${spec}\n`;
	const template = size => object('DockerMachineTemplate', 'node', `{ size: ${size} }`);
	const checksIn = tree =>
		findingsOf(
			lint(
				Object.entries(tree).map(([path, file]) => ({ path, ...(file.text ? file : { text: file }) })),
				options,
			).report,
		).map(({ check }) => check);

	it('are two variants of a cluster, each in its own file', () => {
		const head = `${object('Cluster', 'pier', '{}')}---\n`;
		assert.deepEqual(checksIn({ 'a.yaml': head + template(1), 'b.yaml': head + template(2) }), []);
		assert.deepEqual(checksIn({ 'a.yaml': head + template(1), 'b.yaml': template(2) }), [
			'config/cluster-api-template-changed',
		]);
	});

	it('are a final file and a patch', () => {
		const patch = { text: template(2), doubt: { sign: 'kustomization-patch', evidence: 'kustomization.yaml' } };
		assert.deepEqual(checksIn({ 'a.yaml': patch, 'b.yaml': template(1) }), []);
	});

	it('are examples of one pod outside the folder of a kubelet', () => {
		const pod =
			'apiVersion: v1\nkind: Pod\nmetadata: { name: kube-scheduler }\nspec:\n  containers: [{ name: a, command: [kube-scheduler] }]\n';
		const isCopy = (a, b) => checksIn({ [a]: pod, [b]: pod }).includes('config/static-pod-copied');
		assert.ok(!isCopy('examples/good.yaml', 'examples/bad.yaml'));
		assert.ok(isCopy('manifests/good.yaml', 'manifests/bad.yaml'));
		assert.ok(isCopy('kube-scheduler.yaml', 'copy.yaml'));
	});
});
