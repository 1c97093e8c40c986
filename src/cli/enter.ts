import type { Connection } from '../etcd/connection/connection.ts';
import type { Secrets } from '../connect/connect.ts';
import { connectionOf } from './connection-of.ts';
import type { ConnectionFlags, Flags } from './flags.ts';

type EnterFlags = ConnectionFlags & Pick<Flags, 'kubeconfig' | 'context'> & Partial<Pick<Flags, 'route'>>;

/** The connection for these options, and its secrets. With a kubeconfig, it leads to the members in the etcd pods. */
export async function enterOf({
	kubeconfig,
	context,
	route,
	...flags
}: EnterFlags): Promise<{ connection: Connection; secrets: Secrets }> {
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
