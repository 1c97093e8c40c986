import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { startProgram } from '../../base/node/start-program.ts';
import { extraPath } from '../ssh/session-script.ts';
import type { SshHost } from '../ssh/ssh-host.ts';
import { feed, readOutput } from './command.ts';
import type { HostRoute } from './host-route.ts';

/** This machine, with the rights of this process. */
export function localRoute(host: SshHost): HostRoute {
	return {
		host,
		logIn: async () => ({ usesSudo: false }),
		async run([program = '', ...args], signal, streams = {}) {
			const child = startProgram(program, args, {
				env: { ...process.env, PATH: `${process.env['PATH'] ?? '/usr/bin:/bin'}:${extraPath}` },
				stdio: ['pipe', 'pipe', 'pipe'],
				signal,
			});
			// If the command does not read its input, its exit tells why.
			child.stdin.on('error', () => child.stdin.destroy());
			try {
				const [stdout, stderr] = await Promise.all([
					readOutput(child.stdout, streams),
					text(child.stderr),
					feed(child.stdin, streams),
					once(child, 'close'),
				]);
				return { code: child.exitCode ?? 1, stdout, stderr };
			} catch (error) {
				throw new ExpectedError(t('{0}: {1}', host.name, messageOf(error)));
			}
		},
		hasAskedSince: () => false,
		close: () => undefined,
	};
}
