import { sshWords } from '../ssh/ssh-command.ts';
import type { HostSecrets, SshHost } from '../ssh/ssh-host.ts';
import { Tunnel, type TunnelSession } from '../ssh/tunnel.ts';
import type { HostRoute } from './host-route.ts';
import { KeptSession } from './kept-session.ts';
import { findRun } from './one-run.ts';

/** A route through the session that the current run has with the host, or else through one of its own. */
export function sessionRoute(host: SshHost, secrets: HostSecrets | undefined, idleMs = 1000): HostRoute {
	const shared = findShared(host, secrets);
	const session = shared ?? new KeptSession(host, secrets, idleMs);
	const closing = new AbortController();
	const untilClosed = (signal: AbortSignal): AbortSignal => AbortSignal.any([signal, closing.signal]);
	const ofTunnel: TunnelSession = {
		get roundTripMs() {
			return session.roundTripMs;
		},
		open: (argv, signal) => session.open(argv, untilClosed(signal)),
	};
	return {
		host,
		logIn: signal => session.logIn(untilClosed(signal)),
		run: (argv, signal, streams) => session.run(argv, untilClosed(signal), streams),
		tunnelAs: name => new Tunnel(ofTunnel, name),
		close() {
			closing.abort();
			if (!shared) {
				session.close();
			}
		},
	};
}

function findShared(host: SshHost, secrets: HostSecrets | undefined): KeptSession | undefined {
	const sessions = findRun()?.sessions;
	if (!sessions) {
		return undefined;
	}
	const key = JSON.stringify([sshWords(host), secrets?.password, secrets?.passphrase]);
	const session = sessions.get(key) ?? new KeptSession(host, secrets);
	sessions.set(key, session);
	return session;
}
