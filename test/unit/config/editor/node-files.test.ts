import assert from 'node:assert/strict';
import { completionsAt } from '../../../../src/config/editor/completion.ts';
import { hoverAt } from '../../../../src/config/editor/hover.ts';
import { findings } from '../lint-of.ts';
import { marked } from './file-of.ts';

function hover(withMark) {
	const { file, offset } = marked(withMark);
	return hoverAt(file, offset, {})?.paragraphs.join('\n') ?? '';
}

function offered(withMark, path = 'f') {
	const { text, offset } = marked(withMark);
	const { range, items = [] } = completionsAt({ path, text }, offset, {}) ?? {};
	const accept = label =>
		text.slice(0, range.start) + items.find(item => item.label === label).insert + text.slice(range.end);
	return { labels: items.map(({ label }) => label), accept };
}

describe('a CredentialProviderConfig in the editor', () => {
	const yaml = (version, rest) =>
		`apiVersion: kubelet.config.k8s.io/${version}\nkind: CredentialProviderConfig\nproviders:\n- name: a\n  ${rest}\n`;
	const json = rest =>
		`{\n"apiVersion": "kubelet.config.k8s.io/v1",\n"kind": "CredentialProviderConfig",\n"providers": [{\n"name": "a",\n${rest}\n}]\n}`;

	it('describes its fields in YAML and JSON', () => {
		assert.match(hover(yaml('v1alpha1', 'match|Images: [a]')), /one part of the host name/);
		assert.match(hover(json('"default|CacheDuration": "1h"')), /caches credentials/);
	});

	it('completes the fields of its API version', () => {
		const usual = ['apiVersion', 'matchImages', 'defaultCacheDuration', 'args', 'env'];
		assert.deepEqual(offered(yaml('v1beta1', '|')).labels, usual);
		assert.deepEqual(offered(yaml('v1', '|')).labels, [...usual, 'tokenAttributes']);
		assert.deepEqual(offered(json('"|"')).labels, [...usual, 'tokenAttributes']);
	});

	it('completes the API version of the plugin, not that of a document', () => {
		assert.equal(offered(yaml('v1', 'apiVersion: |')).labels[0], 'credentialprovider.kubelet.k8s.io/v1');
	});

	it('has an unknown field as an error only for kubelets that refuse it', () => {
		const of = kubernetes =>
			findings(json('"arg": []'), { kubernetes }).find(({ check }) => check === 'config/unknown-field').severity;
		assert.deepEqual([of('1.31'), of('1.32')], ['warning', 'error']);
	});
});

describe('the TOML of containerd in the editor', () => {
	const cri = 'plugins."io.containerd.grpc.v1.cri"';
	const options = `${cri}.containerd.runtimes.runc.options`;

	it('describes keys and tables, also if the tables are not in order', () => {
		const text = `version = 2\n[${options}]\nSystemdCgroup = true\n[grpc]\n[${cri}]\nsandbox_image = "a"\n`;
		assert.match(hover(text.replace('SystemdC', 'Systemd|C')), /cgroupDriver[^]*Default: `false`/);
		assert.match(hover(text.replace('"a"', '"|a"')), /pause container/);
		assert.match(hover(text.replace('options', 'opt|ions')), /Options of the shim/);
		assert.match(hover('[host."https://a.example.com"]\noverride|_path = true'), /without appending/);
	});

	it('completes the tables of its version', () => {
		const path = 'etc/containerd/config.toml';
		assert.equal(offered('version = 2\n[plu|]\n', path).accept(options), `version = 2\n[${options}]\n`);
		const { labels } = offered('version = 3\n[|', path);
		assert.ok(labels.includes('plugins."io.containerd.cri.v1.images".pinned_images'));
		assert.ok(!labels.includes(options));
	});

	it('completes the keys that a table lacks, also if another line is incomplete', () => {
		assert.deepEqual(offered(`version = 2\r\n[${options}]\r\n|\r\nBinaryName = "crun"`).labels, ['SystemdCgroup']);
		assert.match(offered(`version = 2\n[${cri}]\nbroken =\nsand|`).accept('sandbox_image'), /\nsandbox_image = $/);
		assert.deepEqual(offered(`version = 2\n[${cri}]\n# sand|`).labels, []);
	});

	it('completes values', () => {
		assert.deepEqual(offered(`version = 2\n[${options}]\nSystemdCgroup = |`).labels, ['true', 'false']);
		const host = '[host."https://a.example.com"]\ncapabilities = ';
		assert.equal(offered(`${host}["pull", "re|"]`).accept('"resolve"'), `${host}["pull", "resolve"]`);
		assert.equal(offered(`${host}|`).accept('["pull"]'), `${host}["pull"]`);
	});
});
