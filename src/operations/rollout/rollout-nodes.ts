import type { Run } from '../../app/diagnosis.ts';
import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { componentIn, machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { controlPlanePods, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { isOfClusterApi } from '../../kubernetes/analysis/upgrade/node-settings.ts';
import type { Facts } from '../../model/facts.ts';
import { covers } from '../../model/kubernetes.ts';
import { hasControlPlaneRole, isManagedCluster } from '../../procedures/find-place.ts';
import { listAuthorities } from '../changes/cluster-of-run.ts';

type Seen = Pick<Run, 'collected'>;

/** Throws `ExpectedError` if something else owns the configuration of the cluster. */
export function refuseManaged(facts: Partial<Facts>): void {
	if (isManagedCluster(facts)) {
		throw new ExpectedError(
			t('A provider runs this control plane. Change its settings with the tools of the provider.'),
		);
	}
	if (isOfClusterApi(facts.nodes?.objects ?? [])) {
		throw new ExpectedError(
			t(
				'Cluster API manages this cluster, and would drop the change when it replaces a machine. Change the KubeadmControlPlane or the KubeadmConfigTemplate in the management cluster.',
			),
		);
	}
}

/** The hosts of a diagnosis. Throws `ExpectedError` unless each one was read, and is a kubeadm node of the same cluster. */
export function listKubeadmNodes({ collected: { facts } }: Seen): Machine[] {
	const hosts = facts.hosts ?? [];
	const [failure] = hosts.flatMap(host => ('failure' in host ? host.failure : []));
	if (failure) {
		throw new ExpectedError(failure.message, { next: 'check-nodes' });
	}
	const machines = machinesOf(hosts);
	const other = machines.find(({ state }) => state.distribution !== 'kubeadm');
	if (other) {
		throw new ExpectedError(t('{0} is not a kubeadm node. A rollout changes only clusters of kubeadm.', other.name));
	}
	if (new Set(listAuthorities(machines)).size > 1) {
		throw new ExpectedError(t('These hosts have different CAs, so they are not one cluster. No changes were made.'));
	}
	return machines;
}

export function isControlPlane({ state }: Machine): boolean {
	return componentIn(state, 'kube-apiserver') !== undefined;
}

/**
 * Throws `ExpectedError` unless the hosts are nodes, and include all that the change concerns. Once the ConfigMaps have the new
 * values, no later rollout could tell an old value on a node from one that was set there on purpose.
 */
export function demandNodes({ collected: { facts } }: Seen, scope: 'control-plane' | 'all'): void {
	const { nodes, pods, hosts = [] } = facts;
	if (!nodes || !covers(nodes)) {
		throw new ExpectedError(
			t(
				'A rollout needs a control plane node and a working API server, but the nodes could not be listed. Diagnose first.',
			),
			{ next: 'check-nodes' },
		);
	}
	const machines = machinesOf(hosts);
	const stranger = machines.find(({ state }) =>
		nodes.objects.every(({ metadata }) => metadata.name !== state.nodeName),
	);
	if (stranger) {
		throw new ExpectedError(t('{0} is not a node of this cluster.', stranger.name), { next: 'check-nodes' });
	}
	const withServer = controlPlanePods(pods?.objects ?? [], 'kube-apiserver').map(nodeNameOf);
	const missing = nodes.objects
		.filter(node => scope === 'all' || hasControlPlaneRole(node) || withServer.includes(node.metadata.name))
		.map(({ metadata }) => metadata.name)
		.filter(name => machines.every(({ state }) => state.nodeName !== name));
	if (missing.length > 0) {
		const reason =
			scope === 'all'
				? t('A change of the KubeletConfiguration needs all nodes.')
				: t('A rollout needs all control plane nodes.');
		const advice = forFrontEnd({
			commandLine: t('Add {0} to --ssh.', namesOf(missing)),
			editor: t('Quorum has no SSH access to {0}.', namesOf(missing)),
		});
		throw new ExpectedError(`${reason} ${advice}`, { next: 'check-nodes' });
	}
}
