import type { CommandStreams, Ran } from '../../src/net/route/command.ts';
import { routeTo } from '../../src/net/route/route-to.ts';
import type { HostSecrets, SshHost } from '../../src/net/ssh/ssh-host.ts';

interface Options extends CommandStreams {
	readonly signal?: AbortSignal;
	readonly secrets?: HostSecrets | undefined;
}

/** Runs one command through a route of its own. */
export function runOnHost(host: SshHost, argv: readonly string[], options: Options = {}): Promise<Ran> {
	const { signal = AbortSignal.timeout(20_000), secrets, ...streams } = options;
	const route = routeTo(host, secrets);
	return route.run(argv, signal, streams).finally(() => route.close());
}
