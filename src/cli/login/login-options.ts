import { resolve } from 'node:path';
import { Option, type Command } from 'commander';
import { t } from '../../base/localize.ts';
import { setLoginQuestions } from '../../net/ssh/login-questions.ts';

export interface SudoFlags {
	readonly sudoPasswordFile?: string;
}

/** Each command and subcommand that logs in to hosts can ask in the terminal, and takes the sudo password from a file. */
export function withLoginOptions(command: Command): Command {
	command.commands.forEach(withLoginOptions);
	const has = (name: string): boolean => command.options.some(({ long }) => long === name);
	if (has('--ssh')) {
		const description = t('like --ssh, for nodes that are containers of Docker or Podman, as with kind');
		command.addOption(new Option('--container <name...>', description).conflicts(['ssh', 'hosts']));
		command.hook('preAction', (_, action) => nameContainers(action));
	} else if (!has('--hosts')) {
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

/** A container is a kind of destination, so all that follows sees only `--ssh`. */
async function nameContainers(command: Command): Promise<void> {
	const names = command.opts<{ container?: string[] }>().container?.flatMap(list => list.split(','));
	if (names) {
		const { findContainer } = await import('../../net/route/container.ts');
		command.setOptionValueWithSource('ssh', await Promise.all(names.map(findContainer)), 'cli');
	}
}

/** For a printed command that goes on with the same hosts. */
export function sudoOptions({ sudoPasswordFile }: SudoFlags): string[] {
	return sudoPasswordFile === undefined ? [] : ['--sudo-password-file', resolve(sudoPasswordFile)];
}
