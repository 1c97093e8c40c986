import { hostname } from 'node:os';
import { isIP } from 'node:net';
import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { readHostState } from '../../host/node/read-state.ts';
import { localShell, readingShell, type HostShell } from '../../host/node/shell.ts';
import type { HostReply, HostState } from '../../model/host.ts';
import type { HostRoute } from '../../net/route/host-route.ts';
import { routeTo } from '../../net/route/route-to.ts';
import { limitLogin } from '../../net/route/limit-login.ts';
import { destinationOf, localHost, type HostSecrets, type SshHost } from '../../net/ssh/ssh-host.ts';
import { UnreachableError } from '../../net/ssh/ssh.ts';
import { kubeconfigField } from '../../net/ssh/tunnel-script.ts';
import type { Tunnel } from '../../net/ssh/tunnel.ts';

export interface SshLogin {
	readonly ssh: SshHost;
	readonly secrets?: HostSecrets | undefined;
	/** The unit of etcd, if the hosts file names it. */
	readonly unit?: string | undefined;
}

/** A host that was read, and the way to connect from it. */
export interface OpenNode {
	readonly name: string;
	readonly state: HostState;
	/** Missing for this machine. */
	readonly remote?: { readonly shell: HostShell; readonly tunnel: Tunnel };
}

/** A host whose route the caller closes. */
export interface RoutedLogin extends SshLogin {
	readonly route: HostRoute;
}

/** Routes to these hosts, or to this machine if there are none. */
export function openRoutes(logins: readonly SshLogin[]): RoutedLogin[] {
	const all: readonly SshLogin[] = logins.length > 0 ? logins : [{ ssh: localHost(hostname()) }];
	return all.map(login => ({ ...login, route: routeTo(login.ssh, login.secrets) }));
}

export interface ReadNode {
	readonly reply: HostReply;
	/** Missing if the host could not be read. */
	readonly node?: OpenNode;
	/** Why it was not read as root. */
	readonly refusal?: string | undefined;
}

/** A program that hangs is asked on its host, and then as a part of the cluster. Both together take about one timeout. */
export const shareOfHost = 0.6;

export async function readLocalNode(timeoutMs: number, signal: AbortSignal): Promise<ReadNode> {
	const state = await readHostState(localShell(hostname(), signal), { timeoutMs: Math.round(timeoutMs * shareOfHost) });
	const name = state.nodeName ?? state.hostname;
	return { reply: { name, state }, node: { name, state } };
}

/** Reads as root if the login or `sudo` allows it, otherwise as the user. A host that cannot be read is a reply, too. */
export async function readNode(
	{ ssh, unit, route }: RoutedLogin,
	timeoutMs: number,
	signal: AbortSignal,
	loggedIn?: Set<HostRoute>,
): Promise<ReadNode> {
	const { tunnelAs } = route;
	if (!tunnelAs) {
		return readLocalNode(timeoutMs, signal);
	}
	const destination = destinationOf(ssh);
	const deadline = limitLogin(route, timeoutMs, () => loggedIn?.size === 0);
	const inTime = deadline.signal;
	let isLoggedIn = false;
	try {
		const { refusal } = await route.logIn(AbortSignal.any([signal, inTime])).finally(() => deadline[Symbol.dispose]());
		loggedIn?.add(route);
		isLoggedIn = true;
		const shell = readingShell(route, signal);
		const state = await readHostState(shell, { timeoutMs: Math.round(timeoutMs * shareOfHost), unit });
		const name = isIP(ssh.name) === 0 ? ssh.name : (state.nodeName ?? state.hostname);
		const tunnel = tunnelAs(name);
		return { reply: { name, destination, state }, node: { name, state, remote: { shell, tunnel } }, refusal };
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		const isLate = !isLoggedIn && inTime.aborted;
		const message = isLate ? describeLateLogin(ssh.name, deadline.passedMs / 1000) : error.message;
		const failure = { message, isUnreachable: isLate || error instanceof UnreachableError };
		return { reply: { name: ssh.name, destination, failure } };
	}
}

/** `ssh` does not show whether the host is off or busy. */
function describeLateLogin(name: string, seconds: number): string {
	const longer = `${Math.max(30, Math.ceil(2 * seconds))}s`;
	return forFrontEnd({
		commandLine: t(
			'The SSH login to {0} did not complete within {1} s. If the host is only slow, add `--timeout {2}`.',
			name,
			seconds,
			longer,
		),
		editor: t(
			'The SSH login to {0} did not complete within {1} s. If the host is only slow, set quorum.timeout to {2}.',
			name,
			seconds,
			longer,
		),
	});
}

/** The certificates in a file of a remote host, or in a field of its kubeconfig, without any key that is next to them. */
export async function readCertificates(
	shell: HostShell,
	path: string | undefined,
	timeoutMs: number,
	field = '',
): Promise<Buffer | undefined> {
	if (path === undefined) {
		return undefined;
	}
	const print = 'if [ -n "$2" ]; then field "$1" "$2"; else cat "$1"; fi';
	const script = `${kubeconfigField}\n${print} | awk '/-----BEGIN/ { on = /BEGIN CERTIFICATE-/ } on; /-----END/ { on = 0 }'`;
	const { stdout } = await shell.run(['sh', '-c', script, 'sh', path, field], { timeoutMs });
	const blocks = stdout.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
	if (!blocks) {
		throw new ExpectedError(t('{0}: {1} is not readable, or contains no certificate.', shell.name, path));
	}
	return Buffer.from(`${blocks.join('\n')}\n`);
}
