import { waitAtMost } from '../../base/node/wait.ts';
import type { Machine } from '../../host/analysis/machine.ts';
import { listKubelets } from '../../host/connections/kubelets.ts';
import { listTargets, type Target } from '../../host/connections/targets.ts';
import { localShell } from '../../host/node/shell.ts';
import { testConnections } from '../../host/node/test-connections.ts';
import type { HostReply } from '../../model/host.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import type { Member } from '../../model/values.ts';
import type { OpenNode } from './open-node.ts';

/** What the cluster says about itself. Each is empty if it does not respond. */
export interface Listed {
	readonly members: Promise<readonly Member[]>;
	readonly nodes: Promise<readonly KubeObject[]>;
}

/** After this time, the peers are taken from the files. Quorum default. */
const memberListMs = 1000;

/** Enough for two attempts. Quorum default. */
export const neededMs = 3000;

/** Tests from each node what its components need from the others, within `withinMs`. Returns what adds the results to a reply. */
export async function testNodes(
	nodes: readonly OpenNode[],
	listed: Listed,
	withinMs: number,
	signal: AbortSignal,
): Promise<(reply: HostReply) => HostReply> {
	const end = Date.now() + withinMs;
	const testAfter = async <T>(
		list: Promise<readonly T[]>,
		waitMs: number,
		find: (machine: Machine, all: readonly Machine[], items: readonly T[]) => Target[],
	) => {
		const items = (await waitAtMost(list, waitMs, signal)) ?? [];
		const testers = nodes.map(node => ({
			machine: node,
			shell: node.remote?.shell ?? localShell(node.name, signal),
			targets: find(node, nodes, items),
		}));
		return testConnections(testers, end - Date.now(), signal);
	};
	// The files name most ports, but only the API server lists the kubelets.
	const parts = await Promise.all([
		testAfter(listed.members, Math.min(memberListMs, withinMs / 5), listTargets),
		testAfter(listed.nodes, withinMs - neededMs, listKubelets),
	]);
	return reply => {
		const index = nodes.findIndex(({ state }) => 'state' in reply && state === reply.state);
		const connections = parts.flatMap(part => part[index] ?? []);
		return 'state' in reply && connections.length > 0 ? { ...reply, state: { ...reply.state, connections } } : reply;
	};
}
