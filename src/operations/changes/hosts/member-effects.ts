import { componentIn } from '../../../host/analysis/machine.ts';
import { workOf } from '../../../host/changes/machine-work.ts';
import { memberComponents } from './member-probe.ts';
import type { NodeService } from './node-action.ts';
import { startersOf, works, type HostChanges, type RealEdit } from './services.ts';

/** Settings of the kubelet and the runtime that end or replace the pods that run. */
const podSetting = /staticPodPath|pod-manifest-path|cgroup|hostname-override|runtime-?endpoint/i;

/** Whether etcd, K3s or RKE2 can start with the changes, directly or because a kubelet finds the manifest. */
export function mayStartMember(changes: HostChanges, services: readonly NodeService[]): boolean {
	const { state } = changes.machine;
	const started = services.filter(({ action }) => action !== 'none').map(({ component }) => component);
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
	return (isRevived && etcd.manifests.length > 0) || changes.edits.some(changesPods);
}

/** Whether the changes, or their way back, can stop the member of the host. */
export function mayInterruptMember(changes: HostChanges, services: readonly NodeService[]): boolean {
	const { machine, edits, others } = changes;
	const restarted = services.filter(({ action }) => action !== 'none').map(({ component }) => component);
	const moved = others.flatMap(change => workOf(change).files);
	return memberComponents(machine.state).some(
		({ component, supervisor, manifests }) =>
			restarted.includes(component) ||
			manifests.some(path => moved.includes(path)) ||
			(supervisor === 'static-pod' && edits.some(changesPods)),
	);
}

function changesPods({ before, after }: RealEdit): boolean {
	const [old, edited] = [before, after].map(text => text.split('\n').filter(line => podSetting.test(line)));
	return old?.join('\n') !== edited?.join('\n');
}
