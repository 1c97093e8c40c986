import { ExpectedError } from '../../base/errors.ts';
import { isClusterApiCluster } from '../../kubernetes/cluster-api/objects.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { objectTargetOf } from './object-document.ts';

/** Adds the workload cluster to the list and connects to it with the kubeconfig in its secret. */
export async function openWorkloadCluster(app: App, cluster?: unknown, object?: unknown): Promise<unknown> {
	const target = objectTargetOf(cluster, object);
	const manager = target && (await app.kubernetes.find(target.cluster));
	if (!manager || !isClusterApiCluster(target.object) || target.object.namespace === undefined) {
		throw new ExpectedError(t('This is not a Cluster API Cluster, or its management cluster is not connected.'));
	}
	const { namespace, name } = target.object;
	const entry = await app.kubernetes.addWorkload(manager, { namespace, name });
	const state = await (await app.kubernetes.cluster(entry)).connect();
	app.log.info(`${entry.context.name}: ${'reason' in state ? state.reason : state.kind}`);
	return { key: entry.key, state };
}
