import { listLogins } from '../../../app/nodes/node-choice.ts';
import type { Run } from '../../../app/diagnosis.ts';
import type { SshLogin } from '../../../app/nodes/open-node.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { forFrontEnd } from '../../../base/front-end.ts';
import { t } from '../../../base/localize.ts';
import type { Machine } from '../../../host/analysis/machine.ts';
import { localShell, openRootShell, type HostShell } from '../../../host/node/shell.ts';
import { destinationOf, localHost, type SshHost } from '../../../net/ssh/ssh-host.ts';
import type { ChangeTarget } from '../../changes/request.ts';

/** A host of a diagnosis, with a shell of root. */
export interface NodeLogin {
	readonly machine: Machine;
	/** For a plan. It has the name under which the user's password for it is known. */
	readonly ssh: SshHost;
	readonly shell: HostShell;
	/** With `ssh`, for a route of its own. */
	readonly login: SshLogin;
}

/** `name` is that in the report. Throws `ExpectedError` unless the user has given a way to act as root there. */
export async function logInToNode(
	{ nodes }: ChangeTarget,
	run: Run,
	name: string,
	signal: AbortSignal,
): Promise<NodeLogin> {
	const [machine, namesake] = (run.collected.facts.hosts ?? []).filter(reply => reply.name === name);
	if (namesake) {
		throw new ExpectedError(t('Several hosts have the name {0}, so Quorum changes none of them.', name));
	}
	if (machine && 'failure' in machine) {
		throw new ExpectedError(machine.failure.message);
	}
	if (machine && machine.destination === undefined && !machine.state.isSaved && nodes?.kind === 'local') {
		return logInHere(machine, signal);
	}
	const logins = listLogins(nodes);
	const login = logins.find(({ ssh }) => destinationOf(ssh) === machine?.destination);
	if (!machine || !login) {
		throw new ExpectedError(
			forFrontEnd({
				commandLine: t('Quorum has no SSH access to {0}. Add the host to --ssh.', name),
				editor: t('Quorum has no SSH access to {0}.', name),
			}),
			{ next: 'check-nodes' },
		);
	}
	// Hosts at one address differ only in their port.
	const isAmbiguous = logins.some(other => other !== login && other.ssh.name === login.ssh.name);
	const given = isAmbiguous ? { ...login.ssh, name } : login.ssh;
	const shell = await openRootShell(given, { secrets: login.secrets, signal });
	if (!machine.state.isRoot) {
		throw new ExpectedError(t('{0} was diagnosed without root, so Quorum does not change it. Diagnose again.', name), {
			next: 'check-nodes',
		});
	}
	return { machine, ssh: shell.host, shell, login: { ...login, ssh: shell.host } };
}

/** A diagnosis without root has seen neither the files nor the data of etcd, so sudo for the change alone would be blind. */
function logInHere(machine: Machine, signal: AbortSignal): NodeLogin {
	const { name, state } = machine;
	if (!state.isRoot) {
		throw new ExpectedError(
			forFrontEnd({
				commandLine: t('Changing this node requires root. Run the command again with sudo.'),
				editor: t(
					'Changing this node requires root, and VS Code runs as another user. Check the node over SSH instead, with a login that can use sudo.',
				),
			}),
			{ next: 'check-nodes' },
		);
	}
	const ssh = localHost(name);
	return { machine, ssh, shell: localShell(name, signal), login: { ssh } };
}
