import type { SshHost } from '../ssh/ssh-host.ts';
import type { Rights } from '../ssh/start-shell.ts';
import type { Tunnel } from '../ssh/tunnel.ts';
import type { CommandStreams, Ran } from './command.ts';

/** The way to one host. `commandThrough` prints a command that takes it. */
export interface HostRoute {
	readonly host: SshHost;
	/** Throws `ExpectedError` unless the host responds now. */
	logIn(signal: AbortSignal): Promise<Rights>;
	/** Throws `ExpectedError` if the command did not run to its end, and never repeats it. An exit code is a normal result. */
	run(argv: readonly string[], signal: AbortSignal, streams?: CommandStreams): Promise<Ran>;
	/** Connects from the host, which has this name in errors. Missing for this machine, which connects by itself. */
	readonly tunnelAs?: (name: string) => Tunnel;
	/** Whether the user was asked anything for a login of this run since that time. */
	hasAskedSince(time: number): boolean;
	/** Ends the commands and connections of this route. The other routes of the run keep the session. */
	close(): void;
}
