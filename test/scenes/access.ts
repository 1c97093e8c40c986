import apiServerOpen from '../../src/kubernetes/checks/control-plane/apiserver-authorization-off.ts';
import kubeletAnonymous from '../../src/kubernetes/checks/nodes/kubelet-anonymous-access.ts';
import kubeletOpen from '../../src/kubernetes/checks/nodes/kubelet-authorization-off.ts';
import { nodeOf, staticPodOf } from '../support/kubernetes-objects.ts';
import type { Scene, Staging } from './scene.ts';

const required = { 'etcd-servers': 'https://127.0.0.1:2379', 'service-account-signing-key-file': '/pki/sa.key' };
const anchor = 'kube-apiserver --authorization-mode';

function apiServer(flags: Readonly<Record<string, string>>): Staging {
	return { pods: [staticPodOf('kube-apiserver', 'cp-1', { flags: { ...required, ...flags } })] };
}

function kubelet(settings: Readonly<Record<string, string>>): Staging {
	const usual = { 'authorization-mode': 'Webhook', 'anonymous-auth': 'false', 'client-ca-file': '/pki/ca.crt' };
	return { nodes: [nodeOf('w-1')], kubeletAccess: [{ node: 'w-1', settings: { ...usual, ...settings } }] };
}

export const accessScenes: readonly Scene[] = [
	{
		check: apiServerOpen,
		silent: [
			apiServer({ 'authorization-mode': 'Node,RBAC' }),
			apiServer({ 'authorization-config': '/pki/authorization.yaml' }),
			apiServer({ 'authorization-modes': 'Node,RBAC' }),
		],
		faults: [
			{ name: 'it has no mode', given: apiServer({}), findings: [{ severity: 'error', message: /Without/, anchor }] },
			{
				name: 'AlwaysAllow follows other modes',
				given: apiServer({ 'authorization-mode': 'Node,RBAC,AlwaysAllow' }),
				findings: [{ severity: 'error', message: /With AlwaysAllow/, anchor }],
			},
		],
	},
	{
		check: kubeletOpen,
		silent: [kubelet({}), { nodes: [nodeOf('w-1')] }],
		faults: [
			{
				name: 'a kubelet has AlwaysAllow',
				given: kubelet({ 'authorization-mode': 'AlwaysAllow', 'anonymous-auth': 'true' }),
				findings: [{ severity: 'error', message: /^w-1: .*any client that reaches the kubelet/ }],
			},
			{
				name: 'kubeadm gives AlwaysAllow to new nodes',
				given: {
					...kubelet({}),
					kubeadmConfig: {
						config: {
							apiVersion: 'kubeadm.k8s.io/v1beta4',
							fields: {},
							kubeletFields: { 'authorization.mode': 'AlwaysAllow' },
						},
					},
				},
				findings: [{ severity: 'error', message: /ConfigMap kubelet-config/ }],
			},
		],
	},
	{
		check: kubeletAnonymous,
		silent: [kubelet({ 'read-only-port': '0' })],
		faults: [
			{
				name: 'a kubelet accepts anonymous requests',
				given: kubelet({ 'anonymous-auth': 'true' }),
				findings: [{ severity: 'warning', message: /without credentials/ }],
			},
			{
				name: 'the read-only port is open',
				given: kubelet({ 'read-only-port': '10255' }),
				findings: [{ severity: 'warning', message: /port 10255/ }],
			},
		],
	},
];
