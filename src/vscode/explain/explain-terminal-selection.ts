import { window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import { showExplanation } from './show-explanation.ts';

export async function explainTerminalSelection(): Promise<Report> {
	return showExplanation({ name: t('Terminal'), text: readSelection() });
}

/** `selection` is not in the stable API of VS Code. The only other way is the clipboard, where an image cannot be put back. */
function readSelection(): string {
	const terminal = window.activeTerminal;
	if (!terminal) {
		return '';
	}
	if (!('selection' in terminal)) {
		throw new ExpectedError(
			t('This editor does not provide the selection of a terminal. Copy the text, and run "Explain Clipboard".'),
		);
	}
	return typeof terminal.selection === 'string' ? terminal.selection : '';
}
