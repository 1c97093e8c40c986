import { resolve } from 'node:path';
import { chooseAdmin } from '../../../app/nodes/api-of-nodes.ts';
import type { SshLogin } from '../../../app/nodes/open-node.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { findByName } from '../../../kubernetes/analysis/lookup.ts';
import { readKubernetesClusterId } from '../../../kubernetes/client/cluster-id.ts';
import type { OpenCluster } from '../../../kubernetes/client/open-cluster.ts';
import type { ObjectChange } from '../../../model/changes/object-change.ts';
import { destinationOf, type SshHost } from '../../../net/ssh/ssh-host.ts';
import { planObjectChanges, type TriedChange } from '../../changes/object-plan.ts';
import type { ApiRoute } from '../../changes/object-step.ts';
import type { ChangeContext, PreparedChanges } from '../../changes/request.ts';
import { openRoute } from '../kubernetes/api-route.ts';
import { LiveObjects } from '../kubernetes/live-objects.ts';
import { tryChange } from '../kubernetes/object-write.ts';
import { logInToNode } from './node-login.ts';

/** Reads the objects again, tries the changes in a dry run, and makes their steps. Changes nothing. */
export function prepareObjectChanges(
	changes: readonly ObjectChange[],
	context: ChangeContext,
): Promise<PreparedChanges> {
	return withLiveObjects(context, async (live, route, hosts) => {
		const tried: TriedChange[] = [];
		for (const change of changes) {
			tried.push({ change, ...(await tryChange(change, live)) });
		}
		return { ...planObjectChanges(tried, route), hosts };
	});
}

/** Opens the API server of the diagnosed cluster for `work`, which also gets the way there for a plan. */
export async function withLiveObjects<T>(
	context: ChangeContext,
	work: (live: LiveObjects, route: ApiRoute, hosts: readonly SshHost[]) => Promise<T>,
): Promise<T> {
	const { signal } = context;
	const { way, logins } = await chooseWay(context);
	const cluster = await openRoute(way, logins, signal);
	try {
		const clusterId = await readKubernetesClusterId(cluster, signal);
		refuseOtherCluster(cluster, clusterId, context);
		// The current context can be another one by the time of Undo.
		const route = { ...way, clusterId, ...(!way.node && { context: cluster.context.name }) };
		const hosts = logins.map(({ ssh }) => ssh);
		return await work(new LiveObjects(cluster.client, signal), route, hosts);
	} finally {
		cluster.close();
	}
}

/** The diagnosis can be from the nodes, and the context of another cluster. */
function refuseOtherCluster({ client }: OpenCluster, id: string, { run }: ChangeContext): void {
	const { namespaces } = run.collected.facts;
	const diagnosed = namespaces && findByName(namespaces, undefined, 'kube-system')?.metadata.uid;
	if (diagnosed !== undefined && diagnosed !== id) {
		throw new ExpectedError(t('{0} belongs to cluster {1}, not {2}.', client.server.href, id, diagnosed));
	}
}

interface Way {
	readonly way: Omit<ApiRoute, 'clusterId'>;
	readonly logins: readonly SshLogin[];
}

/** The user's own context if there is one. Otherwise the kubeconfig of a node, with which the diagnosis has read the objects. */
async function chooseWay({ target, run, signal }: ChangeContext): Promise<Way> {
	const { through, nodes } = target;
	if (through || !nodes) {
		return { way: { ...through, ...(through?.file !== undefined && { file: resolve(through.file) }) }, logins: [] };
	}
	const admin = chooseAdmin((run.collected.facts.hosts ?? []).filter(host => 'state' in host));
	const { path: file, server } = admin.kubeconfig;
	if (nodes.kind === 'local') {
		return { way: { file }, logins: [] };
	}
	const login = nodes.hosts.find(({ ssh }) => destinationOf(ssh) === admin.node.destination);
	if (!login || server === undefined) {
		throw new ExpectedError(t('The plan does not define an SSH connection to {0}.', admin.node.name));
	}
	// Steps that change this node share its entry in the plan.
	const own = admin.node.state.isRoot ? (await logInToNode(target, run, admin.node.name, signal)).login : login;
	return { way: { file, node: { host: own.ssh.name, server } }, logins: [own] };
}
