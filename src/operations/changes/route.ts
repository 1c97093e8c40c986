import { listLogins } from '../../app/nodes/node-choice.ts';
import type { HostSecrets } from '../../net/ssh/ssh-host.ts';
import type { Route } from './diagnosis-shape.ts';
import type { ChangeTarget } from './request.ts';

/** The ways to a cluster. */
export type Reach = Pick<ChangeTarget, 'nodes' | 'through' | 'timeoutMs'>;

export function routeOf({ nodes, through, timeoutMs }: Reach): Route {
	const logins = listLogins(nodes);
	return {
		...(nodes && { logins: logins.map(({ ssh, unit }) => ({ ssh, ...(unit !== undefined && { unit }) })) }),
		...(through && { through }),
		...(timeoutMs !== undefined && { timeoutMs }),
	};
}

export function reachOf({ logins, ...rest }: Route, secrets: Readonly<Record<string, HostSecrets>>): Reach {
	if (!logins) {
		return rest;
	}
	const hosts = logins.map(login => ({ ...login, secrets: secrets[login.ssh.name] }));
	return { ...rest, nodes: hosts.length === 0 ? { kind: 'local' } : { kind: 'ssh', hosts } };
}

/** By the names of the hosts, as the runner of a plan takes them. */
export function hostSecretsOf({ nodes }: Reach): Record<string, HostSecrets> {
	const logins = listLogins(nodes);
	return Object.fromEntries(logins.map(({ ssh, secrets = {} }) => [ssh.name, secrets]));
}
