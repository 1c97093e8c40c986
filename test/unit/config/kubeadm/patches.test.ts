import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { findMarkedRows, findPreviewOffset } from '../../../../src/config/editor/preview-text.ts';
import { lintTogether } from '../../../../src/config/lint/lint-together.ts';
import { lint } from '../../../../src/config/lint/lint.ts';
import { renderFile } from '../../../../src/config/lint/render-file.ts';
import { parseFile } from '../../../../src/config/parse/index.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';
import { options } from '../lint-of.ts';
import { address, apiServer, cluster, file, init } from './files.ts';

const container = (name, ...lines) =>
	['spec:', '  containers:', `  - name: ${name}`, ...lines.map(line => `    ${line}`), ''].join('\n');
const addFlag = flag => `- op: add\n  path: /spec/containers/0/command/-\n  value: ${flag}\n`;
const memory = 'resources: {requests: {memory: 1Gi}}';

function listFiles(patches, ...lines) {
	return [
		{
			path: 'a/kubeadm.yaml',
			text: file(init('patches: {directory: /etc/kubernetes/patches}', address('10.0.0.1')), cluster(...lines)),
		},
		...Object.entries(patches).map(([name, text]) => ({ path: `a/patches/${name}`, text })),
	];
}

const describeAll = findings =>
	findings.map(
		({ severity, check, location }) =>
			`${severity} ${check.slice(7)} ${location.file.split('/').at(-1)}:${location.line}`,
	);
const judge = files => describeAll(findingsOf(lint(files, options).report));

describe('patches of kubeadm', () => {
	for (const [title, name, text, expected, line] of [
		['a merge patch with containers', 'etcd+merge.yaml', container('etcd', memory), 'error kubeadm-patch-invalid', 2],
		[
			'a command',
			'kube-apiserver.yaml',
			container('kube-apiserver', 'command: [--v=2]'),
			'error kubeadm-patch-invalid',
			4,
		],
		['a wrong container', 'kube-scheduler.yaml', container('scheduler', memory), 'error kubeadm-patch-invalid', 3],
		['an unknown target', 'apiserver+strategic.yaml', 'spec: {}', 'warning kubeadm-patch-invalid', 1],
		['an unknown extension', 'etcd+strategic.yml', 'spec: {}', 'warning kubeadm-patch-invalid', 1],
		['an unknown type', 'etcd+strategy.yaml', 'spec: {}', 'error kubeadm-patch-invalid', 1],
		['operations without their type', 'etcd.yaml', addFlag('--max-wals=9'), 'error kubeadm-patch-invalid', 1],
		[
			'a missing path',
			'etcd+json.yaml',
			addFlag('--max-wals=9').replace('command', 'args'),
			'error kubeadm-patch-invalid',
			2,
		],
		[
			'a misspelled flag',
			'kube-apiserver+json.yaml',
			addFlag('--v=2') + addFlag('--profilng=false'),
			'error flag-unknown',
			6,
		],
		[
			'a file without a volume',
			'kube-apiserver+json.yaml',
			addFlag('--audit-policy-file=/srv/a.yaml'),
			'error apiserver-file-unmounted',
			3,
		],
		[
			'a wrong quantity',
			'etcd.yaml',
			container('etcd', 'resources:', '  limits: {memory: 2GB}'),
			'error kubeadm-patch-invalid',
			5,
		],
		[
			'a comment as a document',
			'etcd+merge.yaml',
			'# License\n---\nspec: {priority: 5}\n',
			'error kubeadm-patch-invalid',
			1,
		],
		[
			'a list that only a proxy adds',
			'kube-apiserver+json.yaml',
			addFlag('{name: A}').replace('command', 'env'),
			'warning kubeadm-patch-invalid',
			2,
		],
		['a misspelled field', 'kubeletconfiguration.yaml', 'port: 10250\nmaxPod: 5\n', 'warning unknown-field', 2],
	]) {
		it(`marks ${title}, also in the editor`, () => {
			const files = listFiles({ [name]: text });
			assert.deepEqual(judge(files), [`${expected} ${name}:${line}`]);
			assert.deepEqual(
				describeAll(
					[
						...lintTogether(
							files.map(each => parseFile(each)),
							options,
						),
					].flat(),
				),
				judge(files),
			);
		});
	}

	it('doubts only what a patch changes', () => {
		const subnet = 'networking: {serviceSubnet: "fd00::/112"}';
		assert.match(
			judge(listFiles({ 'kube-apiserver.yaml': container('kube-apiserver', memory) }, subnet)).join(),
			/^error \S+ kubeadm.yaml:\d+$/,
		);
		assert.deepEqual(
			judge(listFiles({ 'kube-apiserver+json.yaml': addFlag('--advertise-address=fd01::1') }, subnet)),
			[],
		);
	});

	it('sees the volume that a patch adds', () => {
		const flag = apiServer({ 'audit-policy-file': '/srv/a.yaml' });
		const mount = `${container('kube-apiserver', 'volumeMounts: [{name: a, mountPath: /srv}]')}  volumes: [{name: a, hostPath: {path: /srv}}]\n`;
		assert.deepEqual(judge(listFiles({ 'kube-apiserver.yaml': mount }, flag)), []);
		assert.deepEqual(judge(listFiles({ 'etcd.yaml': container('etcd', memory) }, flag)), [
			'error apiserver-file-unmounted kubeadm.yaml:9',
		]);
	});

	it('leaves the patches of other tools alone', () => {
		assert.deepEqual(judge(listFiles({ 'scheduler.yml': addFlag('--a') }).slice(1)), []);
	});

	it('adds to the variables of extraEnvs', () => {
		const patches = { 'kube-apiserver+json.yaml': addFlag('{name: A}').replace('command', 'env') };
		assert.deepEqual(judge(listFiles(patches, 'apiServer: {extraEnvs: [{name: B, value: b}]}')), []);
	});

	it('names the applied patches, and renders the other fields that they change', () => {
		const text = container(
			'kube-scheduler',
			memory,
			'livenessProbe:',
			'  failureThreshold: 20',
			'  periodSeconds: null',
		);
		const sidecar = '  - {name: agent, image: agent, env: [{name: A, value: hunter2}]}\n';
		const [config, ...patches] = listFiles({ 'kube-scheduler+strategic.yaml': text + sidecar });
		const preview = renderFile(config, undefined, 'text', patches);
		assert.match(preview, /^# Patches applied: kube-scheduler\+strategic.yaml\.$/m);
		assert.deepEqual(
			preview
				.split('patched:\n')[1]
				.trim()
				.replace(/ +# "\S+yaml/g, '')
				.replace('"(removed)"', 'hidden')
				.split(/"\s*/)
				.sort(),
			[
				'',
				'livenessProbe.failureThreshold: 20:6',
				'livenessProbe.periodSeconds: null:7',
				'resources.requests.memory: 1Gi:4',
				'spec.containers[agent].env[A].name: A:8',
				'spec.containers[agent].env[A].value: hidden:8',
				'spec.containers[agent].image: agent:8',
				'spec.containers[agent].name: agent:8',
			],
		);
	});

	it('renders each probe with its own address, and the line of the patch', () => {
		const text = container('kube-apiserver', 'readinessProbe:', '  httpGet: {host: 127.0.0.1}');
		const [config, ...patches] = listFiles({ 'kube-apiserver.yaml': text });
		const preview = renderFile(config, undefined, 'text', patches);
		assert.match(preview, /readiness: https:..127.0.0.1:6443.readyz +# "kube-apiserver.yaml:5"/);
		assert.match(preview, /liveness: https:..10.0.0.1:6443.livez +# line/);
	});

	for (const [directory, folder] of [
		['/etc/kubernetes/overrides/', 'overrides'],
		['./nodes/my changes', 'nodes/my changes'],
		['/srv/补丁', encodeURIComponent('补丁')],
		['.', '.'],
	]) {
		it(`uses the folder ${directory}, also in the editor`, () => {
			const config = { path: 'a/kubeadm.yaml', text: file(init(`patches: {directory: "${directory}"}`), cluster()) };
			const patch = (name: string, text: string) => ({ path: posix.join('a', folder, name), text });
			const patches = [
				patch('etcd.yaml', `apiVersion: v1\nkind: Pod\n${container('etcd', memory)}`),
				patch('kube-scheduler.yaml', container('scheduler', memory)),
			];
			assert.match(renderFile(config, undefined, 'text', patches), /resources.requests.memory: 1Gi +# "etcd.yaml:6"/);
			const parsed = [config, ...patches].map(each => parseFile(each));
			const relative = directory.startsWith('/') ? [] : ['warning path-not-absolute kubeadm.yaml:3'];
			const expected = ['error kubeadm-patch-invalid kube-scheduler.yaml:3', ...relative];
			assert.deepEqual(judge([config, ...patches]), expected);
			assert.deepEqual(describeAll([...lintTogether(parsed, options)].flat()), expected);
		});
	}

	it('does not take a manifest in another folder for a patch', () => {
		const [config] = listFiles({});
		const manifest = { path: 'a/manifests/etcd.yaml', text: container('etcd', memory) };
		assert.doesNotMatch(renderFile(config, undefined, 'text', [manifest]), /1Gi/);
	});

	it('reads the folder of a file that is named alone', async () => {
		const dir = makeTempDir('patches');
		try {
			mkdirSync(join(dir, 'my changes'));
			writeFileSync(join(dir, 'my changes/etcd.yaml'), container('etcd', memory));
			const text = file(init('patches:', '  # On each node.', '  directory: /srv/my changes'), cluster());
			writeFileSync(join(dir, 'etcd.yaml'), text);
			assert.match((await runInProcess(['lint', '--render', 'etcd.yaml'], dir)).stdout, /memory: 1Gi/);
		} finally {
			removeTempDir(dir);
		}
	});

	it('renders the result with the line of the patch', () => {
		const [config, ...patches] = listFiles({ 'etcd+json.yaml': addFlag('--max-wals=9') });
		assert.match(renderFile(config, undefined, 'text', patches), /--max-wals=9 +# "etcd\+json.yaml:3"/);
	});
});

describe('the preview of a file', () => {
	const text = cluster('scheduler:', '  extraArgs:', '    v: "2"');
	const preview = () => renderFile({ path: 'k.yaml', text }, undefined, 'text');

	it('says first that kubeadm refuses it', () => assert.match(preview(), /^# kubeadm refuses this file.* k.yaml:5: /));

	it('follows the cursor to a section, and knows the changed rows', () => {
		assert.match(preview().slice(findPreviewOffset(preview(), text, 5)), /^name: kube-scheduler/);
		assert.match(preview().slice(findPreviewOffset(preview(), text, 6)), /^--v=2/);
		const rows = findMarkedRows(preview()).added.map(row => preview().split('\n')[row].trim().split(/[: ]/)[0]);
		assert.deepEqual(rows, ['image', 'image', 'image', '-']);
	});
});
