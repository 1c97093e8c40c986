import { env, ThemeIcon, window, type QuickPickItem } from 'vscode';
import { t } from '../../base/localize.ts';
import type { HostCommand } from './host-commands.ts';

export interface Step extends QuickPickItem {
	take(): PromiseLike<unknown>;
}

/** Says why something cannot be shown, and takes the step that the user selects. */
export async function offerSteps(title: string, reason: string, steps: readonly Step[]): Promise<void> {
	await (await window.showQuickPick(steps, { title, placeHolder: reason, ignoreFocusOut: true }))?.take();
}

export function copyStep({ label, command }: HostCommand, host: string): Step {
	return {
		label,
		iconPath: new ThemeIcon('copy'),
		detail: command,
		take: async () => {
			await env.clipboard.writeText(command);
			void window.showInformationMessage(t('The command was copied. Run it as root on {0}.', host));
		},
	};
}

export function openFileStep(label: string, detail: string): Step {
	return {
		label,
		iconPath: new ThemeIcon('go-to-file'),
		detail,
		take: async () => {
			const [uri] = (await window.showOpenDialog({ title: label, canSelectMany: false })) ?? [];
			return uri && window.showTextDocument(uri);
		},
	};
}
