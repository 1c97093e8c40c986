import type { NodeSecrets } from '../../connect/connect.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import type { NodeChoice } from './diagnose-nodes.ts';
import { accessOfNodes } from './etcd-of-nodes.ts';
import { readLocalNode, readRemoteNode, sessionFor } from './open-node.ts';

export interface EtcdThroughNodes {
	readonly connection: Connection;
	readonly secrets: NodeSecrets;
	close(): void;
}

/** Connects a plan to these endpoints as a diagnosis of the nodes does, so that no key leaves its host. */
export async function openEtcdThroughNodes(
	choice: NodeChoice,
	endpoints: readonly string[],
	timeoutMs: number,
	signal: AbortSignal,
): Promise<EtcdThroughNodes> {
	const logins = choice.kind === 'ssh' ? choice.hosts.map(login => ({ login, session: sessionFor(login) })) : [];
	const close = (): void => logins.forEach(({ session }) => session.close());
	try {
		const read = await Promise.all(
			choice.kind === 'local'
				? [readLocalNode(timeoutMs, signal)]
				: logins.map(({ login, session }) => readRemoteNode(login, session, timeoutMs, signal)),
		);
		const nodes = read.flatMap(({ node }) => node ?? []);
		const { access, best } = await accessOfNodes(nodes, timeoutMs);
		// The files only appear in the commands of the runbook.
		return { connection: { name: '', endpoints: [...endpoints], ...best.etcd.files }, secrets: { access }, close };
	} catch (error) {
		close();
		throw error;
	}
}
