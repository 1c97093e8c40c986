import type { NodeSecrets } from '../../connect/connect.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import { accessOfNodes } from './etcd-of-nodes.ts';
import { listLogins, type NodeChoice } from './node-choice.ts';
import { openRoutes, readNode } from './open-node.ts';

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
	const logins = openRoutes(listLogins(choice));
	const close = (): void => logins.forEach(({ route }) => route.close());
	try {
		const read = await Promise.all(logins.map(login => readNode(login, timeoutMs, signal)));
		const nodes = read.flatMap(({ node }) => node ?? []);
		const { access, best } = await accessOfNodes(nodes, timeoutMs);
		// The files only appear in the commands of the runbook.
		return { connection: { name: '', endpoints: [...endpoints], ...best.etcd.files }, secrets: { access }, close };
	} catch (error) {
		close();
		throw error;
	}
}
