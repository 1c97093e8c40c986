import assert from 'node:assert/strict';
import { lint } from '../../../src/config/lint/lint.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { afterFix } from './after-fix.ts';
import { options } from './lint-of.ts';

/** The severity and the check of each finding about access. */
function judge(text: string, path = 'f.yaml'): string[] {
	return findingsOf(lint([{ path, text }], options).report)
		.filter(({ check }) => /authorization-off|anonymous-access/.test(check))
		.map(({ severity, check }) => `${severity} ${check.replace('config/', '')}`);
}

describe('An API server that authorizes everything, in files', () => {
	const open = ['error apiserver-authorization-off'];
	const required = ['--etcd-servers=https://127.0.0.1:2379', '--service-account-signing-key-file=/pki/sa.key'];
	const pod = (...words: string[]): string => `apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver, namespace: kube-system}
spec:
  containers:
  - name: kube-apiserver
    image: registry.k8s.io/kube-apiserver:v1.34.1
    command: ${JSON.stringify(['kube-apiserver', ...words])}
`;
	const kubeadm = (extraArgs: string): string =>
		`apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\napiServer:\n  extraArgs: {${extraArgs}}\n`;

	it('is an error with AlwaysAllow at any place of the list, or without a mode', () => {
		for (const modes of [['AlwaysAllow'], ['Node,RBAC,AlwaysAllow'], ['AlwaysAllow', 'RBAC'], [''], []]) {
			assert.deepEqual(judge(pod(...required, ...modes.map(mode => `--authorization-mode=${mode}`))), open, `${modes}`);
		}
		assert.deepEqual(judge(kubeadm('authorization-mode: AlwaysAllow')), open);
		assert.deepEqual(judge(kubeadm('authorization-mode: ""')), open);
		assert.deepEqual(
			judge('kube-apiserver-arg:\n- authorization-mode=AlwaysAllow\n', 'etc/rancher/k3s/config.yaml'),
			open,
		);
		const unit = `[Service]\nExecStart=/usr/local/bin/kube-apiserver ${required.join(' ')}\n`;
		assert.deepEqual(judge(unit, 'kube-apiserver.service'), open);
	});

	it('is found in an authorization configuration, as a warning behind a webhook', () => {
		const file = (...types: string[]): string =>
			`apiVersion: apiserver.config.k8s.io/v1\nkind: AuthorizationConfiguration\nauthorizers:\n${types.map(type => `- {type: ${type}, name: ${type.toLowerCase()}}\n`).join('')}`;
		assert.deepEqual(judge(file('Node', 'AlwaysAllow')), open);
		assert.deepEqual(judge(file('Webhook', 'AlwaysAllow')), ['warning apiserver-authorization-off']);
		assert.deepEqual(judge(file('Node', 'RBAC')), []);
	});

	it('is not claimed if the mode can come from elsewhere, or is only misspelled', () => {
		const texts = [
			kubeadm('audit-log-path: /var/log/audit.log'),
			pod('--audit-log-path=/var/log/audit.log'),
			pod(...required, '--authorization-config=/pki/authorization.yaml'),
			pod(...required, '--authorization-modes=Node,RBAC'),
			pod(...required, '--authorization-mode={{ modes }}'),
			pod(...required, '{{ more_flags }}'),
			pod(...required, '$(MORE_FLAGS)'),
			pod(...required).replace('spec:', '$patch: merge\nspec:'),
		];
		assert.deepEqual(
			texts.filter(text => judge(text).length > 0),
			[],
		);
		const patch = pod().replace(/command: .*/, 'resources: {requests: {cpu: 1}}');
		assert.deepEqual(judge(patch, 'patches/kube-apiserver+strategic.yaml'), []);
	});

	it('has a quick fix', () => {
		const fixed = afterFix(kubeadm('authorization-mode: AlwaysAllow'), 'apiserver-authorization-off');
		assert.match(fixed ?? '', /authorization-mode: "?Node,RBAC/);
	});
});

describe('An open kubelet, in files', () => {
	const open = ['error kubelet-authorization-off'];
	const config = (fields: string): string =>
		`apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n${fields}\n`;
	const init = (name: string, value: string): string =>
		`apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nnodeRegistration:\n  kubeletExtraArgs:\n  - {name: ${name}, value: "${value}"}\n`;
	const unit = (flags: string): string[] =>
		judge(`[Service]\nExecStart=/usr/bin/kubelet ${flags}\n`, 'kubelet.service');

	it('is found in fields and flags, of which the flag wins', () => {
		assert.deepEqual(judge(init('authorization-mode', 'AlwaysAllow')), open);
		assert.deepEqual(judge(init('anonymous-auth', 'true')), ['warning kubelet-anonymous-access']);
		assert.deepEqual(judge('KUBELET_EXTRA_ARGS=--authorization-mode=AlwaysAllow\n', 'etc/default/kubelet'), open);
		assert.deepEqual(
			judge(`${init('authorization-mode', 'Webhook')}---\n${config('authorization: {mode: AlwaysAllow}')}`),
			[],
		);
	});

	it('has open defaults only without a configuration file', () => {
		assert.deepEqual(unit('--kubeconfig=/etc/kubernetes/kubelet.conf'), [...open, 'warning kubelet-anonymous-access']);
		assert.deepEqual(unit('--kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml'), []);
		assert.deepEqual(unit('--kubeconfig=/etc/kubernetes/kubelet.conf $KUBELET_CONFIG_ARGS'), []);
		assert.deepEqual(unit(''), []);
		assert.deepEqual(judge(config('maxPods: 50')), []);
	});

	it('accepts the kubelet of an external etcd, at which no client can authenticate', () => {
		const authentication = 'authentication: {anonymous: {enabled: false}, webhook: {enabled: false}}';
		assert.deepEqual(judge(config(`${authentication}\nauthorization: {mode: AlwaysAllow}\naddress: 127.0.0.1`)), []);
	});
});
