import type { HostState } from '../../model/host.ts';
import { certificatesDirOf } from './certificates.ts';
import { componentIn, type Machine } from './machine.ts';

/** Source: the roles kubernetes/node and etcd of Kubespray. */
export const kubesprayPaths = {
	kubeletFlags: '/etc/kubernetes/kubelet.env',
	kubeletConfig: '/etc/kubernetes/kubelet-config.yaml',
	etcdFlags: '/etc/etcd.env',
} as const;

export function hasKubesprayFlags(state: HostState): boolean {
	return hasFile(state, kubesprayPaths.kubeletFlags);
}

/** It takes a second sign, because others also use each of these paths. */
function isKubesprayNode(state: HostState): boolean {
	const kubelet = componentIn(state, 'kubelet');
	const hasConfig = [kubelet, kubelet?.process].some(each => each?.flags['config'] === kubesprayPaths.kubeletConfig);
	return hasKubesprayFlags(state) && (hasConfig || certificatesDirOf(state) === '/etc/kubernetes/ssl');
}

/** KubeKey installs etcd with the same files, so a host that has only etcd needs a node of Kubespray among `all`. */
export function isOfKubespray({ state }: Machine, all: readonly Machine[]): boolean {
	return state.distribution === 'etcd'
		? hasFile(state, kubesprayPaths.etcdFlags) && all.some(other => isKubesprayNode(other.state))
		: isKubesprayNode(state);
}

function hasFile({ files }: HostState, path: string): boolean {
	return files.some(file => file.path === path);
}
