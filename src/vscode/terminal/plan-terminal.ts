import { env, workspace } from 'vscode';
import { placeCommand } from '../../app/terminal/command-place.ts';
import { writeTerminalLine } from '../../app/terminal/terminal-line.ts';
import { t } from '../../base/localize.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import type { Plan, Step } from '../../operations/plan.ts';
import type { App } from '../app.ts';
import type { Button } from '../operations/plan-buttons.ts';
import { readLogins } from '../operations/known-logins.ts';
import { pageCommands } from '../page/command-link.ts';
import { showError } from '../ui/show-error.ts';
import { typeOffer } from './run-in-terminal.ts';
import { findTerminalOffer } from './terminal-offer.ts';
import { chooseShell } from './terminal-shell.ts';
import { typeInTerminal } from './type-in-terminal.ts';

type Typing = () => Promise<string>;

/** Run in Terminal for a manual step of a plan. Empty if its host is not known. */
export async function listTerminalButtons(
	app: App,
	key: string,
	plan: Plan | undefined,
	step: Step,
): Promise<Button[]> {
	const type = workspace.isTrusted ? await findTyping(app, key, plan, step) : undefined;
	if (!type) {
		return [];
	}
	// An error must not end the question of the step.
	const press = (): void =>
		void type().catch((error: unknown) => showError(app, error, { command: pageCommands.answerPlan, args: [] }));
	return [{ label: t('Run in Terminal'), isRepeatable: true, press }];
}

async function findTyping(
	app: App,
	key: string,
	plan: Plan | undefined,
	{ action, command }: Step,
): Promise<Typing | undefined> {
	const host = action.kind === 'manual' ? action.host : undefined;
	if (host === undefined) {
		// Also in a window on a node, such a step can be for another host. So the command itself must name its target.
		return placeCommand({ command }, {}, []) && typeOn(undefined, command);
	}
	const own = plan?.hosts?.find(({ name }) => name === host);
	if (own) {
		return typeOn(own.isLocal ? undefined : own, command);
	}
	const cluster = await app.clusters.find(key);
	// The facts no longer have a host that was healthy, and unlike a card, a step can wait for a hosts file.
	const given = (await readLogins(app, key)).map(({ ssh }) => ssh);
	const offer = cluster && findTerminalOffer(app, cluster, { command, host }, given);
	return offer && (() => typeOffer(app, cluster, offer));
}

function typeOn(login: SshHost | undefined, command: string): Typing | undefined {
	const line = writeTerminalLine(command, chooseShell(env.shell, process.platform).kind, login);
	return line === undefined ? undefined : () => typeInTerminal(command, login);
}
