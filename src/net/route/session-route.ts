import { LoginAnswers } from '../ssh/login-answers.ts';
import { commandThrough } from '../ssh/ssh-command.ts';
import type { HostSecrets, SshHost } from '../ssh/ssh-host.ts';
import { Tunnel, type TunnelSession } from '../ssh/tunnel.ts';
import type { HostRoute } from './host-route.ts';
import { KeptSession } from './kept-session.ts';
import { findRun } from './one-run.ts';

/** A route through the session that the current run has with the host, or else through one of its own. */
export function sessionRoute(host: SshHost, secrets: HostSecrets | undefined, idleMs = 1000): HostRoute {
	const run = findRun();
	const answers = run ? (run.answers ??= new LoginAnswers()) : new LoginAnswers();
	const shared = run && findShared(run.sessions, host, secrets, answers);
	const session = shared ?? new KeptSession(host, secrets, answers, idleMs);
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
		hasAskedSince: time => answers.hasAskedSince(time),
		close() {
			closing.abort();
			if (!shared) {
				session.close();
			}
		},
	};
}

function findShared(
	sessions: Map<string, KeptSession>,
	host: SshHost,
	secrets: HostSecrets | undefined,
	answers: LoginAnswers,
): KeptSession {
	const key = JSON.stringify([commandThrough({ ...host, sudo: false }, []), secrets?.password, secrets?.passphrase]);
	const session = sessions.get(key) ?? new KeptSession(host, secrets, answers);
	sessions.set(key, session);
	return session;
}
