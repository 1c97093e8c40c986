import assert from 'node:assert/strict';
import { parseAllDocuments } from 'yaml';
import { formatControlPlanes } from '../../../../src/config/kubeadm/render-text.ts';
import { renderControlPlanes } from '../../../../src/config/kubeadm/render.ts';
import { parseFile } from '../../../../src/config/parse/index.ts';
import { address, apiServer, cluster, clusterOfVersion, etcd, file, init, join, render } from './files.ts';

const flag = (text, component, name) =>
	render(text)
		.components.find(each => each.name === component)
		?.flags.find(each => each.name === name);

describe('the rendered control plane', () => {
	it('has the lines of each value, and none for a default', () => {
		const text = file(init(address('192.0.2.7'), 'nodeRegistration: {name: cp-1}'), cluster(apiServer({ v: '2' })));
		assert.deepEqual(flag(text, 'etcd', 'initial-cluster')?.lines, [3, 4]);
		assert.deepEqual(flag(text, 'kube-apiserver', 'v'), { name: 'v', value: '2', lines: [9] });
		assert.deepEqual(flag(text, 'etcd', 'data-dir'), { name: 'data-dir', value: '/var/lib/etcd', lines: [] });
		assert.match(formatControlPlanes([render(text)]), /^ {2}- --v=2 +# line 9$/m);
	});

	it('does not guess what only the node knows, or what is derived from a placeholder', () => {
		assert.equal(flag(cluster(), 'etcd', 'listen-peer-urls')?.value, 'https://<node address>:2380');
		assert.equal(flag(cluster('certificatesDir: ${PKI}'), 'etcd', 'cert-file')?.isUnknown, true);
		assert.equal(flag(cluster('networking: ${ALL}'), 'kube-apiserver', 'service-cluster-ip-range')?.isUnknown, true);
	});

	it('follows the release of kubeadm', () => {
		const names = version =>
			render(clusterOfVersion(version))
				.components[0]?.flags.map(({ name }) => name)
				.join();
		assert.doesNotMatch(names('v1.24.17') ?? '', /progress/);
		assert.match(names('v1.33.1') ?? '', /experimental-watch-progress/);
		assert.match(names('v1.34.0') ?? '', /,watch-progress/);
	});

	it('says what patches and Cluster API leave unknown', () => {
		const patched = render(file(init('patches: {directory: /patches}'), cluster()));
		assert.equal(patched.isFinal, false);
		assert.match(patched.notes.join(), /patches in \/patches/);
		const object = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: a}
spec: {version: v1.34.1, kubeadmConfigSpec: {clusterConfiguration: {certificatesDir: /pki}}}`;
		assert.match(render(object).notes.join(), /Another program completes/);
		assert.equal(render(object).components[1]?.image.value, 'registry.k8s.io/kube-apiserver:v1.34.1');
		assert.equal(flag(object, 'kube-apiserver', 'service-cluster-ip-range')?.value, '<Service subnet>');
	});

	it('masks secrets', () => {
		const variables =
			'scheduler: {extraEnvs: [{name: API_TOKEN, value: s3cr3t}, {name: A, value: "http://u:s3cr3t@p"}]}';
		const text = cluster(etcd({ 'discovery-password': 's3cr3t' }), variables);
		assert.doesNotMatch(JSON.stringify(render(text)), /s3cr3t/);
		assert.equal(flag(text, 'kube-controller-manager', 'use-service-account-credentials')?.value, 'true');
	});

	it('is valid YAML with the same values, whatever they contain', () => {
		const value = 'a: b #c\n---\n\u001b[31m';
		const text = formatControlPlanes([render(cluster(apiServer({ v: value })))]);
		const documents = parseAllDocuments(text);
		assert.deepEqual(
			documents.flatMap(({ errors }) => errors),
			[],
		);
		assert.equal(documents[1]?.toJS().command.at(-1), `--v=${value}`);
	});

	it('is missing for other files, with the reason', () => {
		const problem = text => JSON.stringify(renderControlPlanes(parseFile({ path: 'f.yaml', text }), {}));
		assert.match(problem(join()), /joining node/);
		assert.match(problem('a: b'), /no ClusterConfiguration/);
		assert.match(problem(cluster('networking: {')), /not valid YAML at line/);
	});
});
