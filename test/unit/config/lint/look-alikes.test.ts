import assert from 'node:assert/strict';
import { lint } from '../../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import { options } from '../lint-of.ts';

const reportOf = (text, path = 'f.yaml') => lint([{ path, text }], options).report;
const found = (text, path) =>
	findingsOf(reportOf(text, path)).map(({ severity, check }) => `${severity} ${check.replace('config/', '')}`);
const errors = (text, path) => found(text, path).filter(each => each.startsWith('error'));
const indented = (text, by) => text.replace(/^(?=.)/gm, ' '.repeat(by));

describe('an Ansible inventory', () => {
	const ini = groups => groups.map(name => `[${name}]\na\nb\n`).join('');
	const yaml = groups => `all:\n  children:\n${groups.map(name => `    ${name}: {hosts: {a: , b: }}\n`).join('')}`;
	for (const [write, path] of [
		[ini, 'hosts.ini'],
		[yaml, 'hosts.yaml'],
	]) {
		it(`is judged only with the groups of Kubespray (${path})`, () => {
			assert.deepEqual(found(write(['etcd', 'kube-master', 'kube-worker']), path), []);
			assert.deepEqual(found(write(['etcd', 'kube-master', 'kube-node']), path), []);
			assert.deepEqual(found(write(['etcd', 'kube_master', 'kube_node']), path), []);
			assert.deepEqual(found(write(['etcd', 'masters', 'k8s_cluster']), path), []);
			assert.equal(found(write(['etcd', 'kube-master', 'k8s-cluster']), path).length, 3);
		});
	}
});

describe('a file in another object', () => {
	const proxy = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: 5\n';
	const holders = {
		ConfigMap: text => `apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n${indented(text, 4)}`,
		KubeadmConfig: text =>
			`apiVersion: bootstrap.cluster.x-k8s.io/v1beta2\nkind: KubeadmConfig\nspec:\n  files:\n  - path: /a\n    content: |\n${indented(text, 6)}`,
	};
	for (const [kind, holding] of Object.entries(holders)) {
		it(`is not read as YAML if it is a script (${kind})`, () => {
			const valid = proxy.replace('5', 'ipvs');
			assert.deepEqual(errors(holding(`tee -a /a.yaml <<END\n---\n${valid}END\n`)), []);
			assert.deepEqual(errors(holding(`#!/bin/sh\nset -e\ncat <<END\n${valid}END\n`)), []);
			assert.notDeepEqual(errors(holding(`# The proxy\n${proxy}`)), []);
		});
	}
});

describe('an API server of unknown version', () => {
	const unit = flags => `[Service]\nExecStart=/bin/kube-apiserver --etcd-servers=https://a:2379 ${flags}\n`;
	const conflicts = flags => found(unit(flags), 'a.service').filter(each => each.endsWith('flags-conflict'));
	const keys = '--service-account-key-file=/a --service-account-issuer=https://a --service-account-signing-key-file=/b';

	it('gets a warning for flags that old releases did not require', () => {
		assert.deepEqual(conflicts('--service-account-key-file=/a'), Array(2).fill('warning flags-conflict'));
	});

	it('gets only info for a conflict if its flags are those of a release before the tables', () => {
		const conflict = `${keys} --enable-admission-plugins=NodeRestriction --disable-admission-plugins=NodeRestriction`;
		assert.deepEqual(conflicts(conflict), ['error flags-conflict']);
		assert.deepEqual(conflicts(`${conflict} --kubelet-https`), ['info flags-conflict']);
	});
});

describe('a template directive in a comment', () => {
	const variables = 'kube_version: 1.34.2\nkube_feature_gates: [TTLAfterFinished=true]\n';

	it('does not hide the file if its block has only comments', () => {
		const text = `${variables}# name: >-\n#   {% if a %}\n#   b\n#   {% else %}\n#   {% endif %}\n`;
		assert.deepEqual(errors(text), ['error component-gate-invalid']);
	});

	it('makes a template if its block has settings', () => {
		assert.equal(reportOf(`# {% if a %}\n${variables}# {% endif %}\n`).uncheckedFiles.length, 1);
	});
});

describe('a name between percent signs', () => {
	it('is a placeholder also with digits', () => {
		const text = 'ETCD_NAME=%host2%\nETCD_INITIAL_CLUSTER=a=https://%host2_address%:2380\n';
		assert.deepEqual(errors(text, 'etcd.conf'), []);
		assert.notDeepEqual(errors(text.replaceAll('%', ''), 'etcd.conf'), []);
	});
});

describe('the Kubernetes version of another file in the folder', () => {
	const cluster = 'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\n';
	const gate = 'apiServer: {extraArgs: {feature-gates: DynamicResourceAllocation=true}}\n';
	const gateErrors = text => {
		const other = { path: 'a/old.yaml', text: `${cluster}kubernetesVersion: v1.25.0\n` };
		return findingsOf(lint([other, { path: 'a/new.yaml', text }], options).report).filter(
			({ check, severity }) => check === 'config/component-gate-invalid' && severity === 'error',
		).length;
	};

	it('applies to a file without a version, but not to one with a placeholder', () => {
		assert.equal(gateErrors(`${cluster}${gate}`), 1);
		assert.equal(gateErrors(`${cluster}kubernetesVersion: \${VERSION}\n${gate}`), 0);
	});
});

describe('a URL of etcd that cannot be parsed', () => {
	it('is not said to lack the scheme that it has', () => {
		const [{ message }] = findingsOf(
			reportOf('ETCD_NAME=a\nETCD_LISTEN_PEER_URLS=https://10.0.0.1:238o\n', 'etcd.conf'),
		);
		assert.match(message, /is not a valid URL/);
	});
});
