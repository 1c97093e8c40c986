// eslint-disable-next-line quorum/layers -- The only place that starts programs.
import { spawn, type SpawnOptions } from 'node:child_process';
import { ExpectedError } from '../errors.ts';
import { t } from '../localize.ts';
import { isTrusted } from '../trust.ts';

/** Like `spawn` of Node.js. Throws `ExpectedError` in an untrusted workspace. */
export const startProgram = ((command: string, args: readonly string[], options: SpawnOptions) => {
	if (!isTrusted()) {
		throw new ExpectedError(t('Quorum does not start "{0}" in an untrusted workspace.', command), {
			next: 'trust-workspace',
		});
	}
	// Windows would look for the program in the current directory first, which can be a cloned repository.
	process.env['NoDefaultCurrentDirectoryInExePath'] = '1';
	return spawn(command, args, options);
	// Keeps the overloads of `spawn`, which derive the types of the streams from the options.
}) as typeof spawn;
