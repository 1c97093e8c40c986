import { limitsOf } from '../../../app/kubernetes/diagnose.ts';
import { openThroughNode } from '../../../app/nodes/api-of-nodes.ts';
import type { SshLogin } from '../../../app/nodes/open-node.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { readingShell } from '../../../host/node/shell.ts';
import { openCluster, type OpenCluster } from '../../../kubernetes/client/open-cluster.ts';
import { routeTo } from '../../../net/route/route-to.ts';
import type { ApiRoute } from '../../changes/object-step.ts';

/** The default time limit of an admission webhook, and some time for the rest of the request. */
const responseMs = 15_000;

/** Connects with a context of this machine, or over SSH with the kubeconfig of a node, whose key stays there. */
export async function openRoute(
	{ file, context, node }: Omit<ApiRoute, 'clusterId'>,
	logins: readonly SshLogin[],
	signal: AbortSignal,
): Promise<OpenCluster> {
	if (!node) {
		const choice = { file, ...(context !== undefined && { context }) };
		return openCluster(choice, { env: process.env, ...limitsOf(responseMs) });
	}
	const login = logins.find(({ ssh }) => ssh.name === node.host);
	const route = login && routeTo(login.ssh, login.secrets);
	if (!route?.tunnelAs || file === undefined) {
		throw new ExpectedError(t('The plan does not define an SSH connection to {0}.', node.host));
	}
	try {
		const remote = { shell: readingShell(route, signal), tunnel: route.tunnelAs(node.host) };
		const cluster = await openThroughNode(node.host, remote, { path: file, server: node.server }, responseMs);
		const close = (): void => {
			cluster.close();
			route.close();
		};
		return { ...cluster, close };
	} catch (error) {
		route.close();
		throw error;
	}
}
