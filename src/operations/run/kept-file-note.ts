import { t } from '../../base/localize.ts';
import { usesPowerShell } from '../../base/shell/local-shell.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';

/** For a plan that keeps old values in a file on this machine. Only the user knows when its undo is no longer needed. */
export function describeKeptFile(path: string): string {
	const command = usesPowerShell()
		? `Remove-Item -LiteralPath '${path.replaceAll("'", "''")}'`
		: shellCommand(['rm', path]);
	return t(
		'The old values are kept for an undo, with any secrets, in a file that only you can read. Quorum never deletes it. When you no longer need the undo, run: {0}',
		command,
	);
}
