import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { hasControlPlane, renderControlPlanes } from '../../../src/config/kubeadm/render.ts';
import { lint } from '../../../src/config/lint/lint.ts';
import { parseFile } from '../../../src/config/parse/index.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { compareWithPods } from '../../../src/kubernetes/analysis/compare-with-pods.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { options } from '../../unit/config/lint-of.ts';
import { readRows } from './manifest-rows.ts';
import { basesFor, listReleases } from './oracle.ts';
import { runPhases } from './run-phases.ts';
import { variations } from './variations.ts';

const container = (name, fields) => ({ spec: { containers: [{ name, ...fields }] } });

const patchSets = [
	{
		'kube-apiserver.json': {
			spec: {
				...container('kube-apiserver', {
					volumeMounts: [{ name: 'a', mountPath: '/a' }],
					env: [{ name: 'GOGC', value: '50' }],
				}).spec,
				volumes: [{ name: 'a', hostPath: { path: '/srv/a' } }],
			},
		},
		'etcd+json.json': [
			{ op: 'add', path: '/spec/containers/0/command/-', value: '--max-wals=9' },
			{ op: 'remove', path: '/spec/containers/0/command/3' },
			{ op: 'replace', path: '/spec/containers/0/workingDir', value: '/' },
			{ op: 'remove', path: '/status' },
		],
		'kube-scheduler+merge.yaml': { spec: { priority: null } },
		'kube-scheduler10.yaml': container('kube-scheduler', { image: 'a/kube-scheduler:v10' }),
		'kube-scheduler2.yaml': container('kube-scheduler', { image: 'a/kube-scheduler:v2' }),
		'kube-scheduler3+strategic.yml': container('kube-scheduler', { image: 'ignored' }),
	},
	{
		'kube-controller-manager+strategic.yaml': container('kube-controller-manager', {
			startupProbe: null,
			volumeMounts: [{ mountPath: '/etc/ssl/certs', $patch: 'delete' }],
		}),
		'kube-scheduler.yaml': container('kube-scheduler', { command: ['kube-scheduler', '--v=2'] }),
		'kube-apiserver+json.yaml':
			'# License\n---\n- {op: remove, path: /spec/containers/0/livenessProbe/initialDelaySeconds}\n',
		'kube-apiserver+merge.yaml': 'metadata: {annotations: {a: b}}\n---\n\n---\nspec: {priority: 5}\n',
		'etcd.yaml': { spec: { volumes: [{ name: 'etcd-data', hostPath: { path: '/srv/etcd' } }] } },
	},
];

const failingPatches = [
	{ 'etcd+strategy.yaml': {} },
	{ 'etcd+json.json': [{ op: 'remove', path: '/spec/tolerations' }] },
	{ 'etcd+json.json': [{ op: 'add', path: '/spec/containers/0/args/-', value: '--max-wals=9' }] },
	{ 'etcd+json.json': { spec: {} } },
	{ 'etcd.json': [{ op: 'remove', path: '/spec/priority' }] },
	{ 'etcd.json': { spec: { containers: [{ image: 'a' }] } } },
	{ 'kube-apiserver.yaml': container('kube-apiserver', { resources: { limits: { memory: '2GB' } } }) },
	{ 'kube-apiserver.yaml': container('kube-apiserver', { livenessProbe: { timeoutSeconds: '5s' } }) },
	{ 'kube-apiserver.yaml': { metadata: { annotations: { scrape: true } } } },
	{ 'kube-apiserver+json.json': [{ op: 'remove', path: '/spec/containers/0/readinessProbe/initialDelaySeconds' }] },
	{ 'kube-scheduler+json.json': [{ op: 'remove', path: '/spec/containers/0/resources/requests/memory' }] },
	{ 'etcd+json.json': [{ op: 'add', path: '/spec/containers/0/env/0', value: { name: 'GOGC' } }] },
	{ 'kube-apiserver+merge.yaml': '# License\n---\nmetadata: {annotations: {a: b}}\n' },
];

const toFiles = patches =>
	Object.entries(patches).map(([name, value]) => ({
		path: `patches/${name}`,
		text: typeof value === 'string' ? value : JSON.stringify(value),
	}));

async function compare(
	kubeadm: string,
	text: string,
	root: string,
	hasCaFolders: boolean,
	patchFiles = [],
): Promise<void> {
	const rendering = renderControlPlanes(
		parseFile({ path: 'kubeadm.yaml', text }),
		{},
		patchFiles.map(each => parseFile(each)),
	);
	assert.ok('controlPlanes' in rendering, text);
	const components = rendering.controlPlanes[0]?.components ?? [];
	const folders = hasCaFolders ? ['etc/pki/ca-trust', 'etc/pki/tls/certs', 'usr/share/ca-certificates'] : [];
	const patches = /^ +directory: *(\S+)/m.exec(text)?.slice(1) ?? [];
	[...folders, ...patches].forEach(folder => mkdirSync(join(root, folder), { recursive: true }));
	patchFiles.forEach(each => writeFileSync(join(root, each.path), each.text));
	await runPhases(kubeadm, root, text, ['control-plane all', 'etcd local']);
	const manifests = join(root, 'etc/kubernetes/manifests');
	assert.deepEqual(
		components.map(({ name }) => `${name}.yaml`),
		readdirSync(manifests).sort(),
		text,
	);
	const pods = readdirSync(manifests).map(name => parse(readFileSync(join(manifests, name), 'utf8')));
	const changes = rendering.controlPlanes.flatMap(each => compareWithPods(each, pods)).map(node => node.changes);
	assert.deepEqual({ changes, text }, { changes: [[]], text });
	for (const component of components) {
		const { real, model } = readRows(component, root);
		assert.deepEqual({ lines: model, text }, { lines: real, text });
	}
}

describe('the rendered control plane compared to the manifests of kubeadm', function () {
	this.timeout(600_000);
	let folder: string;

	before(() => {
		folder = makeTempDir('manifests');
	});

	after(() => removeTempDir(folder));

	for (const { minor, version, apis, findKubeadm } of listReleases()) {
		const compareAll = async (texts: readonly string[]) => {
			const kubeadm = await findKubeadm();
			for (const [index, text] of texts.entries()) {
				await compare(kubeadm, text, mkdtempSync(join(folder, 'root-')), index % 2 === 0);
			}
		};

		it(`is the same for the fixtures with kubeadm ${minor}`, async () => {
			const texts = basesFor(minor)
				.filter(text => hasControlPlane(parseFile({ path: 'kubeadm.yaml', text }).configs))
				.map(text => text.replace(/(kubernetesVersion: *)[^\s,}]+/, `$1v${version}`))
				.map(text => text.replace('LOAD_BALANCER_DNS:LOAD_BALANCER_PORT', 'api.example.com:6443'));
			assert.ok(texts.length >= 2);
			await compareAll(texts);
		});

		it(`is the same with patches, and knows those that kubeadm ${minor} refuses`, async () => {
			const head = `apiVersion: kubeadm.k8s.io/${apis[0]}\nkind:`;
			const text = `${head} InitConfiguration\npatches:\n  directory: /patches\n---\n${head} ClusterConfiguration\nkubernetesVersion: v${version}\n`;
			const run = async files => compare(await findKubeadm(), text, mkdtempSync(join(folder, 'root-')), false, files);
			for (const patches of patchSets) await run(toFiles(patches));
			for (const files of failingPatches.map(toFiles)) {
				await assert.rejects(run(files), /Command failed[^]*(?:patch|into runtime\.Object)/);
				const found = findingsOf(lint([{ path: 'kubeadm.yaml', text }, ...files], options).report).filter(
					each => each.severity === 'error',
				);
				assert.deepEqual(
					found.map(each => each.check),
					['config/kubeadm-patch-invalid'],
					files[0].text,
				);
			}
		});

		it(`is the same for random settings with kubeadm ${minor}`, () =>
			compareAll([...variations(version, apis, 1, 15)]));

		it(`is the same for more random settings with kubeadm ${minor} @release`, () =>
			compareAll([...variations(version, apis, 2, 200)]));
	}
});
