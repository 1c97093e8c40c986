// A run against endpoints needs this, so it is in the first chunk.
import '../app/diagnose.ts';
import { diagnoseCommand } from './diagnose-command.ts';
import { withLoginOptions } from './login/login-options.ts';
import { prepareProcess } from './prepare-process.ts';
import { runProgram } from './program.ts';

/** `diagnose` starts without the code of the other commands. */
export async function run(args: readonly string[]): Promise<number> {
	prepareProcess();
	return args[0] === 'diagnose'
		? runProgram(args, [exit => withLoginOptions(diagnoseCommand(exit))])
		: (await import('./main.ts')).run(args);
}
