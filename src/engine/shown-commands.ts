import { forLocalShell } from '../base/shell/local-command.ts';
import type { ActionStep } from '../model/action.ts';

/** The commands of a step as views show them: without a host, they are for the shell of this machine. */
export function shownCommands({ host, commands = [] }: ActionStep): readonly string[] {
	return host === undefined ? commands.map(forLocalShell) : commands;
}
