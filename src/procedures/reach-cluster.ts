import { t } from '../base/localize.ts';
import { manual, onHost, type ManualStep } from '../model/action.ts';
import type { ClusterPlace, LocalPlace, ManagedPlace } from '../model/kubernetes.ts';
import {
	containerCall,
	diagnoseLocalNodes,
	firstNodeOf,
	listContainers,
	minikube,
	nameLocalCluster,
	restartDockerDesktop,
} from './local-nodes.ts';
import { describeCluster, fetchKubeconfig, startCluster } from './provider-steps.ts';
import { anyTarget } from './target.ts';
import { isStopped } from './find-place.ts';

/** What an API server that does not respond means there, as a sentence. */
export function describeSilence(place: ClusterPlace | undefined, isUnconnected: boolean): string {
	return isStopped(place, isUnconnected)
		? t('The {0} is not running.', nameLocalCluster(place))
		: t('The API server is not responding.');
}

/** The steps for an API server that does not respond. `isUnconnected`: nothing accepts a connection at its address. */
export function reachCluster(place: ClusterPlace, isUnconnected: boolean): ManualStep[] {
	if ('provider' in place) {
		return reachManaged(place);
	}
	if (isUnconnected) {
		return startLocalCluster(place);
	}
	const text = t(
		'If the cluster has just started, wait a minute. Otherwise, check that it has enough memory and disk space.',
	);
	const next = diagnoseLocalNodes({ ...place, nodes: [] }, [anyTarget()]);
	return [manual(text), ...next, ...(place.tool === 'docker-desktop' ? [restartDockerDesktop()] : [])];
}

function startLocalCluster(place: LocalPlace): ManualStep[] {
	const start = t('Start the cluster.');
	switch (place.tool) {
		case 'kind':
			return [
				manual(
					t('Start its control plane container. Docker must be running. With Podman, replace `docker` with `podman`.'),
					{
						calls: [containerCall(place, 'start', firstNodeOf(place))],
					},
				),
				manual(t('Start its other containers in the same way. If none is listed, the cluster no longer exists.'), {
					calls: [listContainers(place)],
				}),
			];
		case 'k3d':
			return [
				manual(`${start} ${t('Docker must be running.')}`, { calls: [onHost('k3d', 'cluster', 'start', place.name)] }),
			];
		case 'minikube':
			return [
				manual(`${start} ${t('This also updates its address in the kubeconfig.')}`, {
					calls: [minikube(place, 'start')],
				}),
			];
		case 'docker-desktop':
			return [
				manual(t('Start Docker Desktop.'), { calls: [onHost('docker', 'desktop', 'start')] }),
				manual(t('If it is already running, check in its settings that Kubernetes is enabled.')),
			];
	}
}

function reachManaged(place: ManagedPlace): ManualStep[] {
	const tunnel = t('The kubeconfig connects through a tunnel or a proxy. Check that it is running.');
	const state = t(
		'Check that this {0} cluster still exists and is running. The output also shows whether its endpoint is private, and which addresses may connect.',
		place.provider,
	);
	return [
		...(place.isTunneled ? [manual(tunnel)] : []),
		manual(state, { calls: describeCluster(place) }),
		...startCluster(place),
		manual(
			t(
				'For a private endpoint, connect to the VPN of its network. For a public one, check that your public IP address is allowed.',
			),
		),
		// That would replace the address of the tunnel.
		...(place.isTunneled
			? []
			: [manual(t('If the cluster was created again, get its new address.'), { calls: fetchKubeconfig(place) })]),
	];
}

/** Gets the address, the CA and the client certificate of a local cluster again. */
export function exportKubeconfig(place: LocalPlace): ManualStep[] {
	const { tool, name } = place;
	if (tool === 'docker-desktop') {
		return [restartDockerDesktop()];
	}
	const call = {
		kind: onHost('kind', 'export', 'kubeconfig', `--name=${name}`),
		k3d: onHost('k3d', 'kubeconfig', 'merge', name, '--kubeconfig-merge-default'),
		minikube: minikube(place, 'update-context'),
	}[tool];
	return [manual(t('Get a new kubeconfig.'), { calls: [call] })];
}
