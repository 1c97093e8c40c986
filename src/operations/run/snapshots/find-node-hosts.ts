import { isIP } from 'node:net';
import type { SshLogin } from '../../../app/nodes/open-node.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { hostOf, isLoopback } from '../../../base/hosts.ts';
import { lookMs, openRootShell } from '../../../host/node/shell.ts';
import type { SshHost } from '../../../net/ssh/ssh-host.ts';
import { outputOf } from '../../../net/route/command.ts';
import { inOneRun } from '../../../net/route/one-run.ts';
import type { ClusterState, MemberPod } from '../../cluster-state.ts';

interface KnownHost {
	readonly host: SshHost;
	/** As the user and the host call it, and its addresses. */
	readonly names: readonly string[];
}

const printNames = `uname -n; hostname -I 2>/dev/null; ip -o address 2>/dev/null | awk '{ sub("/.*", "", $4); print $4 }'`;

/**
 * Finds the node of each etcd pod among the user's hosts, so that a plan can download a snapshot that is saved there. It logs in
 * only if the members are reached in their pods. A host that fails is left out.
 */
export async function withNodeHosts(
	state: ClusterState,
	logins: readonly SshLogin[],
	signal: AbortSignal,
): Promise<ClusterState> {
	if (!state.exec || logins.length === 0) {
		return state;
	}
	const replies = await inOneRun(() => Promise.all(logins.map(login => readNames(login, signal))));
	signal.throwIfAborted();
	const known = replies.filter(reply => typeof reply !== 'string');
	const pods = state.exec.pods.map(pod => ({ ...pod, host: findHost(pod, known) }));
	return { ...state, exec: { ...state.exec, pods, sshProblems: replies.filter(reply => typeof reply === 'string') } };
}

/** Returns the error message if the host cannot be used as root. */
async function readNames({ ssh, secrets }: SshLogin, signal: AbortSignal): Promise<KnownHost | string> {
	try {
		const shell = await openRootShell(ssh, { secrets, signal });
		const output = outputOf(ssh.name, await shell.run(['sh', '-c', printNames], { timeoutMs: lookMs }));
		return { host: shell.host, names: [ssh.destination, ...output.toLowerCase().split(/\s+/).filter(Boolean)] };
	} catch (error) {
		if (error instanceof ExpectedError) {
			return error.message;
		}
		throw error;
	}
}

/** A node of another cluster can have the same name, so that counts only for a member without an address of its own. */
function findHost({ node, endpoint }: MemberPod, known: readonly KnownHost[]): SshHost | undefined {
	const address = hostOf(endpoint);
	const wanted = isLoopback(endpoint) || isIP(address) === 0 ? node : address;
	const [found, ...others] = known.filter(({ names }) => names.includes(wanted));
	return others.length === 0 ? found?.host : undefined;
}
