import { Command, CommanderError } from 'commander';
import { ExpectedError } from '../base/errors.ts';
import { t, setTranslations } from '../base/localize.ts';
import { withoutGoForms } from './go-forms.ts';
import { version } from './product.ts';
import { ignoreClosedPipe, notify, notifyOfBug } from './print.ts';
import { onBug } from '../base/bugs.ts';

/** Creates a command that reports its exit code. */
export type MakeCommand = (exit: (code: number) => void) => Command;

/** Returns the exit code. 0: no finding of at least --fail-on. 1: findings. 2: could not run, or most checks could not (see `docs/cli.md`). */
export async function runProgram(args: readonly string[], makers: readonly MakeCommand[]): Promise<number> {
	await speakLanguageOf(process.env);
	ignoreClosedPipe();
	const stopLogging = onBug(notifyOfBug);
	let code = 0;
	const program = new Command('quorum')
		.description(t('Diagnose, maintain and recover etcd clusters'))
		.version(version, '-V, --version', t('print the version'))
		.helpOption('-h, --help', t('show this help'))
		.helpCommand('help [command]', t('show help for a command'))
		.configureHelp({ styleTitle: headingOf })
		.exitOverride()
		.showHelpAfterError(t('(run quorum --help for usage)'));
	const exit = (exitCode: number) => {
		code = exitCode;
	};
	// Without the inherited settings, an invalid option would exit with 1, which means findings.
	makers.forEach(make => program.addCommand(inheriting(make(exit), program)));
	try {
		await program.parseAsync(withoutGoForms(args, program), { from: 'user' });
		return code;
	} catch (error) {
		return exitCodeOf(error);
	} finally {
		stopLogging();
	}
}

/** Also for subcommands: Commander passes settings on only to those that are created by `command()`. */
function inheriting(command: Command, parent: Command): Command {
	command.copyInheritedSettings(parent);
	command.commands.forEach(each => inheriting(each, command));
	return command;
}

/** Translates Commander's headings; its error messages stay English. */
function headingOf(heading: string): string {
	return { 'Usage:': t('Usage:'), 'Options:': t('Options:'), 'Commands:': t('Commands:') }[heading] ?? heading;
}

function exitCodeOf(error: unknown): number {
	if (error instanceof CommanderError) {
		// Commander has already printed the error. Requested help is not an error.
		return error.exitCode === 0 ? 0 : 2;
	}
	if (error instanceof Error && error.name === 'AbortError') {
		notify(`quorum: ${t('Interrupted.')}`);
		return 2;
	}
	if (error instanceof ExpectedError) {
		// The indent keeps a line break in a name from forging a line of output.
		notify(...`quorum: ${error.message}`.replaceAll('\n', '\n  ').split('\n'));
		return 2;
	}
	notifyOfBug(error);
	return 2;
}

/** Uses the first POSIX locale variable that is set. Any language except Chinese means English. */
async function speakLanguageOf(env: NodeJS.ProcessEnv): Promise<void> {
	const locale = [env.LC_ALL, env.LC_MESSAGES, env.LANG].find(value => value !== undefined && value !== '');
	if (locale?.toLowerCase().startsWith('zh')) {
		const { default: words } = await import('../../l10n/bundle.l10n.zh-cn.json', { with: { type: 'json' } });
		setTranslations(words);
	}
}
