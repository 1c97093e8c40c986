import { ExpectedError } from '../../base/errors.ts';
import type { CommandStreams, Ran } from '../../net/route/command.ts';
import type { HostRoute } from '../../net/route/host-route.ts';
import { routeTo } from '../../net/route/route-to.ts';
import { limitLogin } from '../../net/route/limit-login.ts';
import { localHost, type HostSecrets, type SshHost } from '../../net/ssh/ssh-host.ts';

/** Runs commands on one host. */
export interface HostShell {
	readonly name: string;
	/** Throws `ExpectedError` if the command did not run to its end. */
	run(argv: readonly string[], options?: ShellOptions): Promise<Ran>;
}

interface ShellOptions extends CommandStreams {
	readonly timeoutMs?: number;
}

interface Login {
	readonly secrets: HostSecrets | undefined;
	readonly signal: AbortSignal;
}

/** Time limit for commands that do not copy data. */
export const lookMs = 30_000;

/** A shell of root, who alone sees all files and processes. `host` says whether that takes sudo. */
export async function openRootShell(
	given: SshHost,
	{ secrets, signal }: Login,
): Promise<HostShell & { readonly host: SshHost }> {
	const route = routeTo(given, secrets);
	using limit = limitLogin(route, lookMs);
	const sudo = await demandRoot(route, AbortSignal.any([signal, limit.signal]));
	return { ...rootShell(route, signal), host: { ...given, sudo } };
}

/** A shell of root on a host of a plan, which can be this machine. It logs in with its first command. */
export function shellOn(host: SshHost, { secrets, signal }: Login): HostShell {
	return rootShell(routeTo(host, secrets), signal);
}

/** A shell on this machine, with the rights of this process. */
export function localShell(name: string, signal: AbortSignal): HostShell {
	return shellOn(localHost(name), { secrets: undefined, signal });
}

/** A new session can have fewer rights than the one before, so each command asks. */
export function rootShell(route: HostRoute, signal: AbortSignal): HostShell {
	return {
		name: route.host.name,
		async run(argv, { timeoutMs, ...streams } = {}) {
			const inTime = within(signal, timeoutMs);
			await demandRoot(route, inTime);
			return route.run(argv, inTime, streams);
		},
	};
}

/** A shell with the rights that the login has. Every command has a time limit. */
export function readingShell(route: HostRoute, signal: AbortSignal): HostShell {
	return {
		name: route.host.name,
		run: (argv, { timeoutMs = lookMs, ...streams } = {}) => route.run(argv, within(signal, timeoutMs), streams),
	};
}

/** Returns whether that takes sudo. */
async function demandRoot(route: HostRoute, signal: AbortSignal): Promise<boolean> {
	const { usesSudo, refusal } = await route.logIn(signal);
	if (refusal !== undefined) {
		throw new ExpectedError(refusal);
	}
	return usesSudo;
}

function within(signal: AbortSignal, timeoutMs: number | undefined): AbortSignal {
	return timeoutMs === undefined ? signal : AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]);
}
