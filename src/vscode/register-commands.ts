import { commands as registry, Disposable } from 'vscode';
import type { App, Command } from './app.ts';
import { commands } from './commands.ts';

/** Does not compile if a file lacks the function of its command. */
const table: { readonly [Name in keyof typeof commands]: () => Promise<Record<Name, Command>> } = commands;

/** Handles all errors of commands: shows expected ones, and logs others as bugs. */
export function registerCommands(app: App): Disposable {
	return Disposable.from(
		...Object.entries(table).map(([name, load]) =>
			registry.registerCommand(`quorum.${name}`, async (...args: readonly unknown[]) => {
				try {
					const command: Command = Reflect.get(await load(), name);
					return await command(app, ...args);
				} catch (error) {
					return (await import('./ui/show-error.ts')).showError(app, error, { command: `quorum.${name}`, args });
				}
			}),
		),
	);
}
