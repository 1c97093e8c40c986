import { ExpectedError } from '../../base/errors.ts';
import { componentIn } from '../../host/analysis/machine.ts';
import { findPort } from '../../host/connections/targets.ts';
import { isNodeHere } from '../../host/node/read-state.ts';
import type { HostReply } from '../../model/host.ts';
import type { Member } from '../../model/values.ts';
import { etcdOfHost } from './cluster-of-host.ts';
import { testNodes } from './connections-of-nodes.ts';
import { readLocalNode } from './open-node.ts';

/** Reads this machine, and tests its connections until `end`. Undefined if it is no host of etcd, or cannot be read. */
export async function readThisMachine(
	members: readonly Member[],
	end: number,
	timeoutMs: number,
	signal: AbortSignal,
): Promise<HostReply | undefined> {
	if (!(await isNodeHere())) {
		return undefined;
	}
	try {
		const { reply, node } = await readLocalNode(Math.max(0, Math.min(timeoutMs, end - Date.now())), signal);
		const listed = { members: Promise.resolve(members), nodes: Promise.resolve([]) };
		const addTests = await testNodes(node ? [node] : [], listed, end - Date.now(), signal);
		const tested = addTests(reply);
		return 'state' in tested ? { ...tested, isFollowUp: true } : undefined;
	} catch (error) {
		// For example, no program may start in this workspace. The report then has the command.
		if (error instanceof ExpectedError) {
			return undefined;
		}
		throw error;
	}
}

/** Another port of this machine can be a tunnel, or a second member. */
export function runsMemberAt(reply: HostReply, url: string): boolean {
	if (!('state' in reply)) {
		return false;
	}
	const { flags = {} } = componentIn(reply.state, 'etcd') ?? {};
	const lists = [etcdOfHost(reply.state)?.own?.url, flags['listen-client-urls'], flags['listen-peer-urls']];
	return lists.flatMap(list => list?.split(',') ?? []).some(own => findPort(own.trim()) === findPort(url));
}
