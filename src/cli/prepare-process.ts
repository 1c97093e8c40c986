import { setLocalShell } from '../base/shell/local-shell.ts';
import { readFromEditorConsole } from './editor-console.ts';

/** What each bundle of the command line does first. */
export function prepareProcess(): void {
	setLocalShell(process.platform, process.env);
	readFromEditorConsole();
}
