import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import { t } from '../../base/localize.ts';
import type { Listing } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { askHosts } from '../nodes/ask-hosts.ts';
import { rememberedHosts } from '../nodes/remembered-hosts.ts';
import { openObjects, readWithProgress } from '../objects/read-cluster.ts';
import { proposeHosts } from './propose-hosts.ts';

/** The nodes that the cluster has now. Undefined if the user cancels. */
export function readNodes(app: App, cluster: Cluster): Promise<Listing | undefined> {
	return readWithProgress(t('Reading the nodes of {0}', cluster.name), async signal =>
		(await openObjects(app, cluster)).lists.all(kubernetesResources.nodes, signal),
	);
}

/** Undefined if the user cancels. */
export async function askRolloutHosts(app: App, cluster: Cluster): Promise<NodeChoice | undefined> {
	const nodes = await readNodes(app, cluster);
	const known = rememberedHosts(app.globalState, cluster) ?? '';
	return (
		nodes &&
		askHosts(app, cluster, {
			title: t('Roll Out to {0}', cluster.name),
			prompt: t(
				'ssh hosts, or the path of a hosts file: all control plane nodes, and all workers if the kubelet configuration changes. You will see the plan first.',
			),
			value: proposeHosts(known, nodes, app.clusters.stateOf(cluster.key).facts),
		})
	);
}
