import type { Command, Help } from 'commander';
import { allCommands } from '../src/cli/main.ts';

/** `docs/cli.md`: every command with its arguments and options, from the definitions that print `--help`. */
export function cliPage(): string {
	const commands = allCommands.map(make => make(() => undefined));
	const introduction = [
		'# Command line',
		'Generated from the commands by `npm run generate`. `quorum help COMMAND` shows the same.',
		'Exit codes: 0 = no problem at or above `--fail-on`, 1 = at least one problem, or an operation that stopped midway, 2 = the command could not run. `quorum diagnose` also exits with 2 if no member responded, or if most checks could not run; the latter not with `--fail-on never`. `quorum lint` exits with 2 if a file [could not be read](lint.md#files-that-are-not-checked).',
	];
	return `${[...introduction, ...commands.flatMap(command => sectionsOf(command, []))].join('\n\n')}\n`;
}

function sectionsOf(command: Command, parents: readonly string[]): string[] {
	const help = command.createHelp();
	const path = [...parents, command.name()];
	const options = rowsOf(
		'option',
		help.visibleOptions(command).filter(({ long }) => long !== '--help'),
		option => [help.optionTerm(option), help.optionDescription(option)],
	);
	const parameters = rowsOf('argument', help.visibleArguments(command), argument => [
		help.argumentTerm(argument),
		help.argumentDescription(argument),
	]);
	return [
		`${'#'.repeat(path.length + 1)} quorum ${path.join(' ')}`,
		`${command.description()}.`,
		`\`quorum ${path.join(' ')} ${command.usage()}\``,
		...parameters,
		...options,
		...subcommandsOf(command, help).flatMap(each => sectionsOf(each, path)),
	];
}

function subcommandsOf(command: Command, help: Help): Command[] {
	return help.visibleCommands(command).filter(each => each.name() !== 'help');
}

function rowsOf<T>(heading: string, items: readonly T[], cellsOf: (item: T) => readonly [string, string]): string[] {
	const rows = items.map(cellsOf).map(([term, text]) => `| \`${cell(term)}\` | ${cell(text)} |`);
	return rows.length === 0 ? [] : [[`| ${heading} | |`, '|---|---|', ...rows].join('\n')];
}

function cell(text: string): string {
	return text.replace(' (default: [])', '').replace(/\|/g, '\\|').replace(/\s+/g, ' ');
}
