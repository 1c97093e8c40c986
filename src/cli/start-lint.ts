// Every run needs this, so it is in the first chunk.
import '../config/lint/lint-files.ts';
import { lintCommand } from './lint-command.ts';
import { prepareProcess } from './prepare-process.ts';
import { runProgram } from './program.ts';

/** `lint` runs in hooks, so it has a bundle without the code of a diagnosis. */
export function run(args: readonly string[]): Promise<number> {
	prepareProcess();
	return runProgram(args, [lintCommand]);
}
