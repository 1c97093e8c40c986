import type { MemberClient } from '../../../etcd/client/member-client.ts';
import type { ClusterState } from '../../cluster-state.ts';

/** What the state of a cluster and the conditions of a plan need of a member: a connection to it, or etcdctl in its pod. */
export type MemberReader = Pick<MemberClient, 'endpoint' | 'call' | 'page' | 'front' | 'close'>;

/** Work with the given members. It can open others, which are closed with them. With `limitMs`, one has its own time limit. */
export type MemberWork<T> = (
	clients: readonly MemberReader[],
	open: (url: string, limitMs?: number) => MemberReader,
	exec?: ClusterState['exec'],
) => Promise<T>;
