import { hostOf } from '../../base/hosts.ts';
import type { HostService, HostState, Listener } from '../../model/host.ts';
import { componentIn } from '../analysis/machine.ts';
import { findPort, type Target } from './targets.ts';

export const programs: Readonly<Record<HostService, string>> = {
	'etcd-peer': 'etcd',
	'etcd-client': 'etcd',
	endpoint: 'kube-apiserver',
	'api-server': 'kube-apiserver',
	kubelet: 'kubelet',
};

/** Whether one process of the program listened at the URL both when its host was read and `later`. Undefined if that is not known. */
export function wasListening(target: Target, state: HostState, later: readonly Listener[]): boolean | undefined {
	const name = programs[target.service];
	const component = componentIn(state, name);
	if (!component) {
		return undefined;
	}
	const { process } = component;
	const host = hostOf(target.url);
	// A name, or an address that is translated, can lead to any address of the host.
	const accepts = (address: string): boolean =>
		['*', '0.0.0.0', '::', host].includes(address) ||
		(!state.addresses.includes(host) && !/^127\.|^::1$/.test(address));
	const find = (listeners: readonly Listener[]): Listener | undefined =>
		listeners.find(({ port, address }) => port === findPort(target.url) && accepts(address.replace(/^::ffff:/, '')));
	const [before, after] = [find(state.listeners), find(later)];
	if (!process || process.isStopped || !before || !after) {
		return false;
	}
	const isOwn = before.pid === process.pid || [undefined, name, 'docker-proxy'].includes(before.program);
	return isOwn && before.pid === after.pid;
}
