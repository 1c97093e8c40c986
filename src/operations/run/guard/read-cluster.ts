import { accessOfNodes } from '../../../app/nodes/etcd-of-nodes.ts';
import { etcdOfHost } from '../../../app/nodes/cluster-of-host.ts';
import { readNode, type OpenNode, type SshLogin } from '../../../app/nodes/open-node.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { isLoopback } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import type { NodeSecrets } from '../../../connect/connect.ts';
import type { Connection } from '../../../etcd/connection/connection.ts';
import { rootShell, type HostShell } from '../../../host/node/shell.ts';
import type { HostRoute } from '../../../net/route/host-route.ts';
import { routeTo } from '../../../net/route/route-to.ts';
import { liveVoters, type ClusterState } from '../../cluster-state.ts';
import { readClusterState } from '../cluster-state.ts';

/** For a plan that has no time limit of its own. */
export const guardTimeoutMs = 5000;

/** The hosts with a member of etcd, as a plan reaches them. */
export interface GuardHosts {
	readonly logins: readonly SshLogin[];
	/** Time limit per member and host. */
	readonly timeoutMs: number;
}

export interface MemberHost extends OpenNode {
	readonly login: SshLogin;
	/** Of root. */
	readonly shell: HostShell;
}

/** The way to etcd through the hosts, on which the keys stay. */
export interface HostConnection {
	readonly connection: Connection;
	readonly secrets: NodeSecrets;
	readonly state: ClusterState;
}

/** A cluster at one moment, with the sessions that have read it. */
export interface SeenCluster extends Disposable {
	readonly given: GuardHosts;
	/** Those that could be read. */
	readonly hosts: readonly MemberHost[];
	/** Why the others could not, by their names in the plan. */
	readonly failures: ReadonlyMap<string, string>;
	/** Undefined if no member has sent the member list. */
	readonly live: HostConnection | undefined;
}

/** Reads the hosts, and then the members as maintenance does, with their hashes. It needs only SSH. Read-only. */
export async function readCluster(given: GuardHosts, signal: AbortSignal): Promise<SeenCluster> {
	const { logins, timeoutMs } = given;
	const routes: HostRoute[] = [];
	const close = (): void => routes.forEach(route => route.close());
	const failures = new Map<string, string>();
	const readHost = async (login: SshLogin): Promise<MemberHost[]> => {
		const route = routeTo(login.ssh, login.secrets);
		routes.push(route);
		const { node, reply } = await readNode({ ...login, route }, timeoutMs, signal);
		if ('failure' in reply) {
			failures.set(login.ssh.name, reply.failure.message);
		}
		return node ? [{ ...node, login, shell: rootShell(route, signal) }] : [];
	};
	try {
		const hosts = (await Promise.all(logins.map(readHost))).flat();
		const live = await readMembers(hosts, timeoutMs, signal);
		signal.throwIfAborted();
		return { given, hosts, failures, live, [Symbol.dispose]: close };
	} catch (error) {
		close();
		throw error;
	}
}

async function readMembers(
	hosts: readonly MemberHost[],
	timeoutMs: number,
	signal: AbortSignal,
): Promise<HostConnection | undefined> {
	try {
		const { access, best } = await accessOfNodes(hosts, timeoutMs);
		// A loopback address leads to the member of the host from which it is asked.
		const own = hosts.flatMap(({ state }) => etcdOfHost(state)?.own?.url ?? []).filter(url => !isLoopback(url));
		const first = best.etcd.own?.url;
		const endpoints = [
			...new Set([...(first === undefined ? [] : [first]), ...own, ...(hosts.length === 1 ? best.etcd.others : [])]),
		];
		const connection = { name: '', endpoints, ...best.etcd.files };
		const secrets: NodeSecrets = { access };
		const state = await readClusterState(connection, secrets, timeoutMs, signal, { comparesData: true });
		return { connection, secrets, state };
	} catch (error) {
		// No member responds to the certificates of the hosts. Their own probes can still prove a vote.
		if (error instanceof ExpectedError) {
			return undefined;
		}
		throw error;
	}
}

/** With authentication, the certificate of a host can be that of a user who may list the members, but not hash their data. */
export function getsHashes({ state }: HostConnection): boolean {
	return (state.comparison?.unhashed.length ?? 0) < liveVoters(state).length;
}

/** `host` is the name in the plan. Throws `ExpectedError` if it could not be read. */
export function findMemberHost({ hosts, failures }: SeenCluster, host: string): MemberHost {
	const found = hosts.find(({ login }) => login.ssh.name === host);
	if (!found) {
		throw new ExpectedError(failures.get(host) ?? t('The plan does not define an SSH connection to {0}.', host));
	}
	return found;
}
