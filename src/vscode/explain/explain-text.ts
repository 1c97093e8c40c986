import { ThemeIcon, window, type QuickPickItem } from 'vscode';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import type { App } from '../app.ts';
import { explainClipboard } from './explain-clipboard.ts';
import { explainSelection } from './explain-selection.ts';
import { explainTerminalSelection } from './explain-terminal-selection.ts';

/** For the command palette, which does not say where the focus was: asks for the text if there can be several. */
export async function explainText(app: App): Promise<Report | undefined> {
	const editor = window.activeTextEditor;
	const isSelected = editor?.selections.some(({ isEmpty }) => !isEmpty) ?? false;
	if (isSelected && !window.activeTerminal) {
		return explainSelection(app);
	}
	const items: (QuickPickItem & { run(app: App): Promise<Report> })[] = [
		{ label: t('Clipboard'), iconPath: new ThemeIcon('clippy'), run: explainClipboard },
	];
	if (window.activeTerminal) {
		items.push({
			label: t('Selection in the terminal'),
			iconPath: new ThemeIcon('terminal'),
			run: explainTerminalSelection,
		});
	}
	if (editor) {
		const label = isSelected ? t('Selection in the editor') : t('Text of the editor');
		items[isSelected ? 'unshift' : 'push']({ label, iconPath: new ThemeIcon('file'), run: explainSelection });
	}
	const chosen =
		items.length === 1
			? items[0]
			: await window.showQuickPick(items, { placeHolder: t('Select the text to explain'), ignoreFocusOut: true });
	return chosen?.run(app);
}
