import { commands, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { showReportOf } from '../documents/show.ts';
import { isPageVisible, showClusterPage } from '../page/cluster-page.ts';
import type { SessionRun } from '../session.ts';
import { opensPage } from '../settings.ts';
import { focusFindings } from '../tree/views.ts';
import { isUnreached, summaryInWords } from '../ui/words-of.ts';
import { offersNodes } from '../nodes/unresponsive.ts';

/** Clusters whose page was in front during their present diagnosis. It must not cover what the user has opened from it since. */
const seen = new Set<string>();

/** Call it when a diagnosis begins. */
export function notePage(key: string): void {
	seen[isPageVisible(key) ? 'add' : 'delete'](key);
}

/** Shows a finished diagnosis once: on the page of its cluster, or else in a notification. */
export async function showResult(app: App, run: SessionRun): Promise<void> {
	app.log.info(`${run.source.name}: ${summaryInWords(run.report)}`);
	if (!seen.delete(run.source.key) && opensPage()) {
		await showClusterPage(app, run, true);
	} else if (!isPageVisible(run.source.key)) {
		// Not awaited, because the notification stays open until the user closes it.
		void tellOf(app, run);
	}
}

/** Shows the proved causes, or the preliminary report, of a diagnosis that goes on. */
export async function showEarly(app: App, run: SessionRun): Promise<void> {
	app.session.setEarly(run);
	if (opensPage() && app.session.early(run.source.key) && !seen.has(run.source.key)) {
		seen.add(run.source.key);
		await showClusterPage(app, run, true);
	}
}

/** Shows the result of a run in a notification with a button for the report. */
async function tellOf(app: App, run: SessionRun): Promise<void> {
	const [report, findings] = [t('Show Report'), t('Show Findings')];
	const message = !isUnreached(run.report)
		? t('{0}: {1}.', run.source.name, summaryInWords(run.report))
		: t('{0}: no member responded ({1}).', run.source.name, summaryInWords(run.report));
	const hasError = run.report.verdicts.some(
		({ verdict }) => verdict.kind === 'failed' && verdict.findings.some(({ severity }) => severity === 'error'),
	);
	const show = hasError ? window.showWarningMessage : window.showInformationMessage;
	const nodes = offersNodes(app, run.source.key) ? [t('Check the Nodes…')] : [];
	const chosen = await show(message, ...nodes, report, findings);
	if (chosen !== undefined && nodes.includes(chosen)) {
		await commands.executeCommand('quorum.checkNodes', run.source.key);
	} else if (chosen === report) {
		await showReportOf(app, run);
	} else if (chosen === findings) {
		await focusFindings();
	}
}
