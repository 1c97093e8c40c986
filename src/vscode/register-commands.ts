import { commands as registry, Disposable, window } from 'vscode';
import { ExpectedError, messageOf } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import type { App, Command } from './app.ts';
import { commands } from './commands.ts';
import { ErrorWithAction } from './ui/error-with-action.ts';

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
					return showError(app, `quorum.${name}`, error);
				}
			}),
		),
	);
}

function showError(app: App, id: string, error: unknown): void {
	if (error instanceof ExpectedError) {
		app.log.warn(`${id}: ${error.message}`);
		const actions = error instanceof ErrorWithAction ? [error.action] : [];
		void window
			.showErrorMessage(error.message, ...actions)
			.then(chosen => chosen && registry.executeCommand(chosen.command, ...chosen.args));
		return;
	}
	app.log.bug(error);
	void offerLog(app, t('Internal error in Quorum (see the log for details): {0}', messageOf(error)));
}

async function offerLog(app: App, message: string): Promise<void> {
	const show = t('Show Log');
	if ((await window.showErrorMessage(message, show)) === show) {
		app.log.show();
	}
}
