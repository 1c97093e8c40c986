import assert from 'node:assert/strict';
import { applyEdits, editsOf } from '../../../../src/config/parse/fix/apply-fix.ts';
import { parseFile } from '../../../../src/config/parse/index.ts';
import {
	assertReported,
	findingsIn,
	isSurelyRefused,
	someSlips,
	validFiles,
	verdicts,
} from '../../../support/yaml-slips.ts';

const kubeadm = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
const pod = `apiVersion: v1
kind: Pod
metadata:
  name: etcd
spec:
  containers:
  - name: etcd
    command:
    - etcd
    - --name=a
    image: etcd:3.6.8-0
  hostNetwork: true
`;

function shown(text: string, file = 'f.yaml'): string[] {
	return findingsIn({ file, text })
		.filter(({ severity }) => severity === 'error')
		.map(({ location, message }) => `${location?.line}: ${message.replace('Invalid YAML: ', '')}`);
}

describe('syntax errors', () => {
	it('reports slips in every kind of file, in or near their line, and nothing else', async () => {
		assertReported(await someSlips(400, isSurelyRefused));
	});

	it('recognizes every kind of file when no tree is left', () => {
		for (const [file, text] of validFiles()) {
			const broken = text.replace(/^(?=[\w[{])/m, '"');
			assert.ok(
				findingsIn({ file, text: broken }).some(({ check }) => check === 'config/yaml-invalid'),
				file,
			);
		}
	});

	it('reports a comment that touches the separator only in the first line', () => {
		assert.deepEqual(shown(`---# note\n${kubeadm}`), ['1: a space is missing after the dash.']);
		assert.deepEqual(shown(`${pod}---# note\n${kubeadm}`), shown(`${pod}---\n${kubeadm}`));
	});

	it('agrees with the parser of Kubernetes where the YAML library can differ', () => {
		const isInvalid = (text: string) =>
			parseFile({ path: 'f.yaml', text: `${kubeadm}${text}\n` }).problems.some(({ kind }) => kind === 'invalid');
		assert.deepEqual(verdicts.accepted.filter(isInvalid), []);
		assert.deepEqual(
			verdicts.refused.filter(text => !isInvalid(text)),
			[],
		);
	});

	it('names the mistake and its line', () => {
		const indentation = 'the indentation of this line does not match the lines around it.';
		for (const [from, to, expected] of [
			['  hostNetwork', '\thostNetwork', '12: a tab is not allowed here. Use spaces.'],
			['  containers', '   containers', `6: ${indentation}`],
			['    image', '     image', `11: ${indentation}`],
			['    command', 'command', `8: ${indentation}`],
			['spec:', 'spec', '5: a colon is missing after the key.'],
			['kind: ', 'kind:', '2: a space is missing after the colon.'],
			['kind: ', 'kind:\u00a0', '2: this character is U+00A0, not a space.'],
			['- --name', '--name', '10: a dash is missing before this item.'],
			['- name', '-name', '7: a space is missing after the dash.'],
			['name: etcd', 'name: "etcd', '4: this quote is not closed.'],
			['name: etcd', 'name: [etcd', '4: this bracket is not closed.'],
			['name: etcd', 'name: a: b', '4: a text that contains ": " needs quotes.'],
		] as const) {
			assert.deepEqual(shown(pod.replace(from, to)), [expected]);
			assert.deepEqual(shown(pod.replace(from, to).replaceAll('\n', '\r\n')), [expected]);
		}
	});

	it('reads a static pod in JSON like the kubelet', () => {
		const container = { name: 'kube-scheduler', command: ['kube-scheduler'], image: 'a/b' };
		const spec = { containers: [container], hostNetwork: true };
		const json = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec }, null, '\t');
		const lines = (text: string) => shown(text, 'f.json').map(each => parseInt(each));
		assert.deepEqual(lines(`${json.replace('a/b', 'a\\/b')}\n\t\n`), []);
		assert.deepEqual(lines(json.replace('"v1",', '"v1"')), [3]);
		assert.deepEqual(lines(json.replace('"v1"', '"v1')), [2]);
		assert.deepEqual(lines(json.replace('"a"', '"a",')), [5]);
		assert.deepEqual(lines(json.replace('"kind"', 'kind')), [3]);
		assert.equal(lines(json.slice(0, -1)).length, 1);
	});

	it('accepts one JSON object after another, like kubectl', () => {
		const text = '{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "etcd"}}\n'.repeat(2);
		const { problems, configs } = parseFile({ path: 'f.json', text });
		assert.deepEqual([problems, configs.map(({ kind }) => kind)], [[], ['other/Service', 'other/Service']]);
	});

	it('is silent about files of other programs', () => {
		for (const [file, text] of [
			['play.yaml', '- hosts: etcd\n  tasks:\n   - name: a\n  - name: b\n'],
			['values.yaml', 'etcd:\n  replicas: 3\n image: x\n'],
			['app.yaml', 'apiVersion: apps/v1\nkind: Deployment\nspec:\n\targs: [--store=http://etcd:2379]\n'],
			['service.yaml', 'apiVersion: v1\nkind: Service\nmetadata:\n\tname: etcd\n'],
			['package.json', '{"name": "etcd" "version": "1"}'],
			['install.sh', `set -e\ncat <<EOF >etcd.yaml\n${pod}EOF\n`],
		] as const) {
			assert.deepEqual(shown(text, file), [], file);
		}
	});

	it('reports one error for a document that contains others, and does not judge them', () => {
		const plane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
spec:
  kubeadmConfigSpec:
    clusterConfiguration:
      apiServer:
      extraArgs: {v: "2"}
       etcd: {}
`;
		assert.deepEqual(
			shown(plane).map(each => parseInt(each)),
			[8],
		);
		const item = pod.replace(/^/gm, '  ').replace(' ', '-').trimEnd();
		assert.equal(shown(`apiVersion: v1\nkind: List\nitems:\n${item}\n${item}\n\tx: y\n`).length, 1);
	});

	it('offers no fix in a file with a syntax error', () => {
		const text = `${kubeadm}clusterNam: a\n---\n${kubeadm.replace('Cluster', 'Init')}`;
		const fix = findingsIn({ file: 'f.yaml', text }).find(each => each.fix)?.fix;
		assert.ok(fix && editsOf(fix, parseFile({ path: 'f.yaml', text })));
		assert.equal(editsOf(fix, parseFile({ path: 'f.yaml', text: `${text}\ta: b\n` })), undefined);
	});

	it('keeps positions and fixes after lines in brackets without indentation', () => {
		const text = `${kubeadm}apiServer:\n  certSANs: [\na, # first\nb\n]\nclusterNam: a\n`;
		const finding = findingsIn({ file: 'f.yaml', text }).find(each => each.fix);
		assert.equal(finding?.location?.line, 8);
		const edits = finding.fix && editsOf(finding.fix, parseFile({ path: 'f.yaml', text }));
		assert.equal(applyEdits(text, edits ?? []), text.replace('clusterNam', 'clusterName'));
	});
});
