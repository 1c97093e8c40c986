// A run against endpoints needs this, so it is in the first chunk.
import '../app/diagnose.ts';
import { diagnoseCommand } from './diagnose-command.ts';
import { runProgram } from './program.ts';

/** Separate bundle for the most time-critical command. */
export function run(args: readonly string[]): Promise<number> {
	return runProgram(args, [diagnoseCommand]);
}
