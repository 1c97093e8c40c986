import { commands, env, ThemeIcon, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { PermissionError } from '../../model/permission.ts';
import { minimalRole } from '../../report/minimal-role.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import type { Step } from '../members/offer-steps.ts';

/** The user is known from a diagnosis that was denied something. Otherwise, the role has a placeholder. */
export function createRoleStep(
	{ clusters }: App,
	{ key, name }: Cluster,
	{ permission, message }: PermissionError,
): Step {
	return {
		label: t('Copy Missing RBAC Role'),
		iconPath: new ThemeIcon('copy'),
		detail: message,
		take: async () => {
			await env.clipboard.writeText(minimalRole([permission], clusters.stateOf(key).run?.report.refused?.user));
			void window.showInformationMessage(
				t('The role was copied. Send it to the person who grants permissions in {0}.', name),
			);
		},
	};
}

/** A command also shows its own errors. */
export function createCommandStep(label: string, icon: string, command: string, ...args: readonly unknown[]): Step {
	return { label, iconPath: new ThemeIcon(icon), take: () => commands.executeCommand(command, ...args) };
}
