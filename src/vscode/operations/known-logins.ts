import { listLogins } from '../../app/nodes/node-choice.ts';
import type { SshLogin } from '../../app/nodes/open-node.ts';
import type { PlanRunner } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { readKnownHosts } from '../nodes/ask-hosts.ts';

/** The hosts that the user has named for a cluster, for a plan that has no hosts of its own. */
export async function readLogins(app: App, key: string): Promise<readonly SshLogin[]> {
	const choice = await readKnownHosts(app, key);
	const logins = listLogins(choice);
	logins.flatMap(({ secrets }) => [secrets?.password, secrets?.passphrase]).forEach(secret => app.log.hide(secret));
	return logins;
}

export function withHostSecrets<Access extends { readonly runner: PlanRunner }>(
	access: Access,
	logins: readonly SshLogin[],
): Access {
	const hostSecrets = Object.fromEntries(logins.map(({ ssh, secrets = {} }) => [ssh.name, secrets]));
	return { ...access, runner: { hostSecrets, ...access.runner } };
}
