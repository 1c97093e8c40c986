import type { Connection } from '../etcd/connection/connection.ts';
import type { Secrets } from '../connect/connect.ts';
import { connectionOf, type ThroughFlags } from './connection-of.ts';
import type { ConnectionFlags, Flags } from './flags.ts';

/** The connection for these options, and its secrets. */
export async function enterOf(
	flags: ConnectionFlags & Pick<Flags, 'kubeconfig' | 'context'>,
): Promise<{ connection: Connection; secrets: Secrets }> {
	return connectionOf(await withPods(flags));
}

/** Adds the members in etcd pods, if a kubeconfig is given. */
async function withPods({ kubeconfig, context, ...flags }: Parameters<typeof enterOf>[0]): Promise<ThroughFlags> {
	if (kubeconfig === undefined && context === undefined) {
		return flags;
	}
	const { membersOfPods } = await import('../connect/members-of-pods.ts');
	const through = { ...(kubeconfig !== undefined && { file: kubeconfig }), ...(context !== undefined && { context }) };
	return { ...flags, endpoints: (await membersOfPods(through)).urls.join(), through };
}

/** `enterOf` if the endpoints come from elsewhere: returns only the credentials. */
export async function enterWithoutEndpoints(flags: ConnectionFlags): ReturnType<typeof enterOf> {
	const { connection } = flags;
	return connection === undefined ? enterOf({ ...flags, endpoints: flags.endpoints ?? '' }) : enterOf(flags);
}
