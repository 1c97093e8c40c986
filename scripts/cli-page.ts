import type { Command, Help } from 'commander';
import { allCommands } from '../src/cli/main.ts';

const exitCodes = `## Exit codes

In general, 0 means success, 1 means that Quorum found a problem, and 2 means that the command could not run. Wrong options and a bug in a check always give 2.

| command | 1 | 2 |
|---|---|---|
| \`diagnose\` | A finding at or above \`--fail-on\` (default: \`error\`), or a cause that says "act now" or "act now if" | No member, API server or host responded, or no check had data. Without a problem: most checks could not run\\*, or Kubernetes, etcd, a host or a file could not be read\\* |
| \`inspect\` | The same. With a view such as \`keys\`: the file is damaged | No check had data. Without a problem: no known cause\\*, or a file was not read\\* |
| \`lint\` | A finding at or above \`--fail-on\` | All relevant files are unreadable. A named file [could not be read](lint.md#files-that-are-not-checked)\\*, or no file was checked\\*. Without a problem: a file in a folder could not be read\\*, \`--migrate\` refused a file, or a running kubelet watches a file that would change |
| \`lint --render\` | | The file is not valid YAML, or has no control plane |
| \`upgrade-check\` | Something must be fixed before the upgrade | Without a problem: Quorum could not see enough |
| \`events\`, \`capi describe\` | An event or an object at or above \`--fail-on\` | |
| \`collect\` | | Nothing responded. The file is still saved |
| any plan, also \`undelete --apply\` | The plan stopped at a step. You can resume it | The plan was refused or did not start |
| \`fix\` | A cause is left, or the timer of an unconfirmed change is running | Without a cause: a host or a part of the cluster could not be read |
| \`apply\` | Also: there is no plan, but a setting in the file is not running | |
| \`recover assess\` | The data of a host is unknown, or the copies differ | |
| \`snapshot save\` | Also: the file was saved, but the members differ, or \`--keep\` could delete nothing safely | |
| \`member list\` | A member is down, or the member lists differ | |
| \`keys list\`, \`keys get\` | The endpoints are not one cluster, or have different values of the key | |
| \`alarm list\` | An alarm is active | |
| \`snapshot list\` | A snapshot is missing, changed, of another cluster, or not confirmed by a majority | A record is unreadable |
| \`plan list\` | | A journal is unreadable |
| \`plan show\` | The plan is not completed | |

With \`--fail-on never\`, findings, causes and the cases marked \\* give 0. For monitoring, use \`--fail-on warning\`.`;

/** `docs/cli.md`: every command with its arguments and options, from the definitions that print `--help`. */
export function cliPage(): string {
	const commands = allCommands.map(make => make(() => undefined));
	const introduction = [
		'# Command line',
		'Generated from the commands by `npm run generate`. `quorum help COMMAND` shows the same.',
		exitCodes,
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
