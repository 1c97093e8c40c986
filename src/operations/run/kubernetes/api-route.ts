import { limitsOf } from '../../../app/kubernetes/diagnose.ts';
import { openThroughNode } from '../../../app/nodes/api-of-nodes.ts';
import { sessionFor, type SshLogin } from '../../../app/nodes/open-node.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { sessionShell } from '../../../host/node/shell.ts';
import { openCluster, type OpenCluster } from '../../../kubernetes/client/open-cluster.ts';
import { Tunnel } from '../../../net/ssh/tunnel.ts';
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
	if (!login || file === undefined) {
		throw new ExpectedError(t('The plan does not define an SSH connection to {0}.', node.host));
	}
	const session = sessionFor(login);
	try {
		const remote = { shell: sessionShell(session, signal), tunnel: new Tunnel(session, node.host) };
		const cluster = await openThroughNode(node.host, remote, { path: file, server: node.server }, responseMs);
		const close = (): void => {
			cluster.close();
			session.close();
		};
		return { ...cluster, close };
	} catch (error) {
		session.close();
		throw error;
	}
}
