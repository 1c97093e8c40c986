import { findOutdatedFiles } from '../../../host/analysis/changes.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import { workOf } from '../../../host/changes/machine-work.ts';
import type { NodeSetup } from '../../../host/state/node.ts';
import type { HostState } from '../../../model/host.ts';
import { memberComponents } from './member-probe.ts';
import type { NodeService } from './node-action.ts';
import { startersOf, works, type HostChanges } from './services.ts';

/** What the changes of a host start, stop and restart. */
export interface Restarts {
	readonly services: readonly NodeService[];
	/** The edits change what `changesPodSettings` compares. */
	readonly replacesPods: boolean;
}

/** Whether the kubelet would end or replace the pods that run, because it gets another folder, name, runtime or cgroup. */
export function changesPodSettings(before: NodeSetup, after: NodeSetup): boolean {
	return JSON.stringify(listPodSettings(before)) !== JSON.stringify(listPodSettings(after));
}

const podFlag = /cgroup|^(?:hostname-override|pod-manifest-path|container-runtime-endpoint|config|config-dir)$/;

/** The folder, the name and the socket follow the flags of a kubelet that runs, so those of its unit count too. */
function listPodSettings({ manifestFolder, nodeName, runtime, components, files }: NodeSetup): unknown[] {
	const { flags = {} } = components.find(({ component }) => component === 'kubelet') ?? {};
	const configs = files.filter(({ use }) => use === 'kubelet-config' || use === 'runtime-config');
	return [
		manifestFolder,
		nodeName,
		runtime?.socket,
		Object.entries(flags)
			.filter(([flag]) => podFlag.test(flag))
			.toSorted(),
		configs.flatMap(({ text }) => text.match(/cgroup\w{0,30}"?\s{0,30}[:=]\s{0,30}\S+/gi) ?? []),
	];
}

/** Whether etcd, K3s or RKE2 can start with the changes, directly or because a kubelet finds the manifest. */
export function mayStartMember({ machine: { state } }: HostChanges, { services, replacesPods }: Restarts): boolean {
	const started = listRestarted(services);
	if (memberComponents(state).some(({ component }) => started.includes(component))) {
		return true;
	}
	const etcd = componentIn(state, 'etcd');
	if (etcd?.supervisor !== 'static-pod' || etcd.process) {
		return false;
	}
	const isRevived = startersOf(state).some(
		one => services.some(({ component }) => component === one.component) && !works(one, state),
	);
	return (isRevived && etcd.manifests.length > 0) || replacesPods;
}

/** Whether the changes, or their way back, can stop the member of the host. */
export function mayInterruptMember({ machine: { state }, others }: HostChanges, restarts: Restarts): boolean {
	const restarted = listRestarted(restarts.services);
	const moved = others.flatMap(change => workOf(change).files);
	const mayReplacePods = restarts.replacesPods || appliesUnreadSettings(restarted, state);
	return memberComponents(state).some(
		({ component, supervisor, manifests }) =>
			restarted.includes(component) ||
			manifests.some(path => moved.includes(path)) ||
			(supervisor === 'static-pod' && mayReplacePods),
	);
}

export function listRestarted(services: readonly NodeService[]): string[] {
	return services.filter(({ action }) => action !== 'none').map(({ component }) => component);
}

/** The kubelet or the runtime still runs with an older file, and nothing tells what was in it. */
function appliesUnreadSettings(restarted: readonly string[], state: HostState): boolean {
	return startersOf(state)
		.filter(({ component }) => restarted.includes(component))
		.some(one => findOutdatedFiles(one, state).some(({ isCredential }) => !isCredential));
}
