// A run against endpoints needs this, so it is in the first chunk.
import '../app/diagnose.ts';
import { setLocalShell } from '../base/shell/local-shell.ts';
import { diagnoseCommand } from './diagnose-command.ts';
import { readFromEditorConsole } from './editor-console.ts';
import { runProgram } from './program.ts';

/** The most time-critical commands start without the code of the others. */
export async function run(args: readonly string[]): Promise<number> {
	setLocalShell(process.platform, process.env);
	readFromEditorConsole();
	switch (args[0]) {
		case 'diagnose':
			return runProgram(args, [diagnoseCommand]);
		case 'lint':
			return runProgram(args, [(await import('./lint-command.ts')).lintCommand]);
		default:
			return (await import('./main.ts')).run(args);
	}
}
