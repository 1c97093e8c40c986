import assert from 'node:assert/strict';
import { renderControlPlanes } from '../../../../src/config/kubeadm/render.ts';
import type { RenderedControlPlane } from '../../../../src/config/kubeadm/rendered.ts';
import { parseFile } from '../../../../src/config/parse/index.ts';

/** Small kubeadm files for tests. Each field is on a line of its own, in flow style. */

export function args(flags: Record<string, string>): string {
	return JSON.stringify(Object.entries(flags).map(([name, value]) => ({ name, value })));
}

function document(apiVersion: string, kind: string, lines: readonly string[]): string {
	return [`apiVersion: ${apiVersion}`, `kind: ${kind}`, ...lines, ''].join('\n');
}

export const init = (...lines: string[]) => document('kubeadm.k8s.io/v1beta4', 'InitConfiguration', lines);
export const join = (...lines: string[]) =>
	document('kubeadm.k8s.io/v1beta4', 'JoinConfiguration', ['discovery: {file: {kubeConfigPath: /a.conf}}', ...lines]);
export const clusterOfVersion = (version: string, ...lines: string[]) =>
	document('kubeadm.k8s.io/v1beta4', 'ClusterConfiguration', [`kubernetesVersion: ${version}`, ...lines]);
export const cluster = (...lines: string[]) => clusterOfVersion('v1.36.3', ...lines);
export const kubelet = (...lines: string[]) => document('kubelet.config.k8s.io/v1beta1', 'KubeletConfiguration', lines);
export const proxy = (...lines: string[]) =>
	document('kubeproxy.config.k8s.io/v1alpha1', 'KubeProxyConfiguration', lines);

export const address = (text: string) => `localAPIEndpoint: {advertiseAddress: "${text}"}`;
export const apiServer = (flags: Record<string, string>) => `apiServer: {extraArgs: ${args(flags)}}`;
export const manager = (flags: Record<string, string>) => `controllerManager: {extraArgs: ${args(flags)}}`;
export const scheduler = (flags: Record<string, string>) => `scheduler: {extraArgs: ${args(flags)}}`;
export const etcd = (flags: Record<string, string>) => `etcd: {local: {extraArgs: ${args(flags)}}}`;
export const kubeletArgs = (flags: Record<string, string>) => `nodeRegistration: {kubeletExtraArgs: ${args(flags)}}`;

export function render(text: string): RenderedControlPlane {
	const rendering = renderControlPlanes(parseFile({ path: 'f.yaml', text }), {});
	assert.ok('controlPlanes' in rendering && rendering.controlPlanes[0], JSON.stringify(rendering));
	return rendering.controlPlanes[0];
}

export function file(...documents: string[]): string {
	return documents.join('---\n');
}
