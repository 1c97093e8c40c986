import type { ExtensionContext } from 'vscode';
import { t } from '../base/localize.ts';

/** Puts the launchers of the command line at the end of the terminals' PATH, so that a `quorum` of the user comes first. */
export function addToTerminalPath(context: ExtensionContext): void {
	const variables = context.environmentVariableCollection;
	const isWindows = process.platform === 'win32';
	variables.description = t('Provides the quorum command.');
	variables.replace('QUORUM_EDITOR_NODE', process.execPath);
	variables.append('PATH', `${isWindows ? ';' : ':'}${context.asAbsolutePath('bin')}`, {
		applyAtProcessCreation: true,
		// The profile of a login shell can replace PATH. Git Bash has converted it by then, and would not split at ";".
		applyAtShellIntegration: !isWindows,
	});
}
