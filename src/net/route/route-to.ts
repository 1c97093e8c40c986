import type { HostSecrets, SshHost } from '../ssh/ssh-host.ts';
import type { HostRoute } from './host-route.ts';
import { localRoute } from './local-route.ts';
import { sessionRoute } from './session-route.ts';

/** Connects with the first use. Outside of `inOneRun`, its session ends after `idleMs` without a command. */
export function routeTo(host: SshHost, secrets?: HostSecrets, idleMs?: number): HostRoute {
	return host.isLocal ? localRoute(host) : sessionRoute(host, secrets, idleMs);
}
