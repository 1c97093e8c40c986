import type { Connection } from '../etcd/connection/connection.ts';
import type { Secrets } from '../connect/connect.ts';
import { connectionOf, type EnterFlags } from './connection-of.ts';
import type { ConnectionFlags } from './flags.ts';

/** If no option and no variable names a cluster, and this machine is a node, adds the options for its etcd. */
export async function withSource<F extends EnterFlags>(flags: F): Promise<F> {
	const { endpoints, discoverySrv, connection, kubeconfig, context } = flags;
	return (endpoints ?? discoverySrv ?? connection ?? kubeconfig ?? context) === undefined
		? (await import('./default-source.ts')).withEtcdOfNode(flags)
		: flags;
}

/** The connection for these options, and its secrets. With a kubeconfig, it leads to the members in the etcd pods. */
export async function enterOf(given: EnterFlags): Promise<{ connection: Connection; secrets: Secrets }> {
	const { kubeconfig, context, route, ...flags } = await withSource(given);
	if (kubeconfig === undefined && context === undefined) {
		return connectionOf(flags);
	}
	const { openEtcdPods, requireCertificate } = await import('../connect/members-of-pods.ts');
	const through = { ...(kubeconfig !== undefined && { file: kubeconfig }), ...(context !== undefined && { context }) };
	const { cluster, pods } = await openEtcdPods(through);
	cluster.close();
	const endpoints = pods.map(({ clientUrl }) => clientUrl).join();
	const { connection, secrets } = await connectionOf({ ...flags, endpoints, through });
	const usesExec = route ? route === 'exec' : connection.certFile === undefined && requireCertificate(pods);
	return { connection: usesExec ? { ...connection, usesExec } : connection, secrets };
}

/** `enterOf` if the endpoints come from elsewhere: returns only the credentials. */
export async function enterWithoutEndpoints(flags: ConnectionFlags): ReturnType<typeof enterOf> {
	const { connection } = flags;
	return connection === undefined ? enterOf({ ...flags, endpoints: flags.endpoints ?? '' }) : enterOf(flags);
}
