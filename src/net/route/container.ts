import { once } from 'node:events';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { findProgram } from '../../base/node/find-program.ts';
import { startProgram } from '../../base/node/start-program.ts';
import { containerRuntimes } from '../ssh/ssh-host-shape.ts';
import { parseDestination } from '../ssh/ssh-host.ts';

const inspectMs = 20_000;

/** The destination of a container, with the first runtime that has it. Throws `ExpectedError` if none does. */
export async function findContainer(name: string): Promise<string> {
	for (const runtime of containerRuntimes) {
		const destination = `${runtime}://${name}`;
		// Throws for a name that the runtime would take as an option.
		parseDestination(destination);
		if (findProgram(runtime, process.env) !== undefined) {
			const child = startProgram(runtime, ['container', 'inspect', name], { stdio: 'ignore', timeout: inspectMs });
			await once(child, 'close');
			if (child.exitCode === 0) {
				return destination;
			}
		}
	}
	throw new ExpectedError(t('Neither docker nor podman shows a container "{0}" to this user.', name));
}
