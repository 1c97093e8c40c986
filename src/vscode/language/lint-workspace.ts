import { commands, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { summarizeLint } from '../../report/lint-text.ts';
import type { App } from '../app.ts';
import { listLocalFolders } from './lint-folders.ts';
import { WorkspaceLint } from './workspace-lint.ts';
import { withProgress } from '../ui/progress.ts';

const workspaceLint = memoize((app: App) => app.editing.own(new WorkspaceLint(app.log, app.editing)));

/** Fills the Problems view for all files of the workspace. Returns the summary, or undefined if the user cancels. */
export async function lintWorkspace(app: App): Promise<string | undefined> {
	if (listLocalFolders().length === 0) {
		throw new ExpectedError(t('Open a folder on a disk to lint its files.'), { next: 'open-folder' });
	}
	const linted = await withProgress(t('Lint Workspace'), ({ signal, report }) => {
		report(t('Reading files…'));
		return workspaceLint(app).run(signal, (path, total) =>
			report(t('Checking {0}', plain(workspace.asRelativePath(path))), 100 / total),
		);
	});
	if (!linted) {
		return undefined;
	}
	const { report } = linted;
	const isAny = findingsOf(report).length > 0;
	const summary = summarizeLint(report);
	if (isAny) {
		await commands.executeCommand('workbench.panel.markers.view.focus');
	}
	void showSummary(app, report, summary);
	return summary;
}

/** A notification makes a link of `[text](target)`, also in the name of a file. */
function plain(text: string): string {
	return text.replaceAll('](', '] (');
}

async function showSummary({ log }: App, { uncheckedFiles = [] }: Report, summary: string): Promise<void> {
	uncheckedFiles.forEach(sentence => log.warn(sentence));
	const text = t('Lint Workspace: {0}', summary);
	if (uncheckedFiles.length === 0) {
		await window.showInformationMessage(text);
	} else if (await window.showWarningMessage(text, t('Show Log'))) {
		log.show();
	}
}
