import { resolve } from 'node:path';
import type { Command } from 'commander';
import { t } from '../../base/localize.ts';
import { setLoginQuestions } from '../../net/ssh/login-questions.ts';

export interface SudoFlags {
	readonly sudoPasswordFile?: string;
}

/** Each command and subcommand that logs in to hosts can ask in the terminal, and takes the sudo password from a file. */
export function withLoginOptions(command: Command): Command {
	command.commands.forEach(withLoginOptions);
	if (!command.options.some(({ long }) => long === '--ssh' || long === '--hosts')) {
		return command;
	}
	return command
		.option('--sudo-password-file <file>', t('file whose first line is the password for sudo on the hosts'))
		.hook('preAction', async (_, action) => {
			const { openTerminalQuestions } = await import('./terminal-questions.ts');
			const questions = await openTerminalQuestions(action.opts<SudoFlags>().sudoPasswordFile);
			setLoginQuestions(async () => questions);
		});
}

/** For a printed command that goes on with the same hosts. */
export function sudoOptions({ sudoPasswordFile }: SudoFlags): string[] {
	return sudoPasswordFile === undefined ? [] : ['--sudo-password-file', resolve(sudoPasswordFile)];
}
