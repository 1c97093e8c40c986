import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { etcdPlaces, etcdPodsIn, type EtcdPod } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { demandStream } from '../../kubernetes/client/etcd-routes.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { ownName } from '../../kubernetes/client/reviews.ts';
import type { EtcdRoute } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { PermissionError } from '../../model/permission.ts';
import { minimalRole } from '../../report/minimal-role.ts';

export interface PossibleAccess {
	readonly pods: readonly EtcdPod[];
	/** What the permissions allow, the deepest first. */
	readonly routes: readonly EtcdRoute[];
	/** Why there is no more, and the role that would grant it; undefined if nothing was denied. */
	readonly denied: { readonly reason: string; readonly role: string } | undefined;
}

/** Asks the API server how this user may reach etcd. Opens no stream to a pod. Throws without an etcd pod. */
export async function reviewEtcdAccess(
	cluster: OpenCluster,
	hasCertificate: boolean,
	signal: AbortSignal,
): Promise<PossibleAccess> {
	const { client } = cluster;
	const pods = await listEtcdPods(cluster, signal);
	const [forward, exec] = await Promise.all(
		(['portforward', 'exec'] as const).map(stream => demandStream(client, stream, pods, signal).catch(asDenial)),
	);
	const isPossible = {
		direct: !forward && hasCertificate,
		exec: !exec,
		metrics: !forward && pods.some(({ metricsPort }) => metricsPort !== undefined),
	};
	const routes = (['direct', 'exec', 'metrics'] as const).filter(route => isPossible[route]);
	const denials = [forward, exec].filter(each => each !== undefined);
	if (denials.length === 0) {
		return { pods, routes, denied: undefined };
	}
	const role = minimalRole(
		denials.map(({ permission }) => permission),
		await ownName(client, signal),
	);
	return { pods, routes, denied: { reason: denials.map(({ message }) => message).join(' '), role } };
}

async function listEtcdPods({ lists }: OpenCluster, signal: AbortSignal): Promise<EtcdPod[]> {
	for (const place of etcdPlaces) {
		const pods = etcdPodsIn((await lists.all(kubernetesResources.pods, signal, place)).objects);
		if (pods.length > 0) {
			return pods;
		}
	}
	throw new ExpectedError(t('No etcd pods found.'));
}

function asDenial(error: unknown): PermissionError {
	if (error instanceof PermissionError) {
		return error;
	}
	throw error;
}
