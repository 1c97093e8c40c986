import { ViewColumn, window, workspace, type WebviewPanel } from 'vscode';
import { checkUpgrade } from '../../app/upgrade/check-upgrade.ts';
import { listClusterFiles } from '../../app/upgrade/cluster-files.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Version } from '../../base/version.ts';
import { editsOf } from '../../config/parse/fix/apply-fix.ts';
import { lacksSsh } from '../../procedures/find-place.ts';
import { shortLocation, type PageAction } from '../../report/page/links.ts';
import { toUpgradePage } from '../../report/upgrade/upgrade-page.ts';
import type { UpgradeItem, UpgradeReport } from '../../report/upgrade/upgrade-report.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { lintOptions } from '../language/finding-diagnostics.ts';
import { findFixedFile, prepareFix } from '../language/fix-elsewhere.ts';
import { manifestKnowledgeOf } from '../language/restart/manifest-knowledge.ts';
import { confirmRestart, mayRestartPod } from '../language/restart/restart-question.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import { withProgress } from '../ui/progress.ts';
import { dayAndTime } from '../ui/time.ts';
import { readUpgradeInput, type EditorInput } from './upgrade-input.ts';

const fixCommand = 'quorum.fixForUpgrade';
const snapshotCommand = 'quorum.saveSnapshot';

/** Each result replaces the one before. */
let shown:
	| { readonly panel: WebviewPanel; readonly input: EditorInput; readonly to: Version; readonly report: UpgradeReport }
	| undefined;

export function showUpgradePage(app: App, input: EditorInput, to: Version): UpgradeReport {
	const { run } = input;
	const report = checkUpgrade(input, to, lintOptions().settings);
	const panel = shown?.panel ?? createPanel();
	shown = { panel, input, to, report };
	app.documents.register(
		'upgrade',
		async path => listClusterFiles(run?.collected.facts ?? {}).find(each => each.path === path)?.text,
	);
	workspace.textDocuments
		.filter(({ uri }) => uri.scheme === 'quorum' && uri.path.startsWith('/upgrade/'))
		.forEach(({ uri }) => app.documents.refresh(uri));
	const name = run ? `${run.source.name} · ${dayAndTime(run.report.takenAt)}` : t('Files of the workspace');
	panel.title = t('Upgrade to {0}', report.to);
	panel.webview.html = toUpgradePage(
		report,
		name,
		item => [...listFix(item, input), ...listPlace(item, input), ...listSnapshot(item, input)],
		listNodeCheck(input),
	);
	panel.reveal(undefined, true);
	return report;
}

function createPanel(): WebviewPanel {
	const options = {
		enableCommandUris: [pageCommands.show, pageCommands.checkNodes, fixCommand, snapshotCommand],
		localResourceRoots: [],
	};
	const panel = window.createWebviewPanel(
		'quorum.upgrade',
		'',
		window.activeTextEditor ? ViewColumn.Beside : ViewColumn.Active,
		options,
	);
	panel.onDidDispose(() => (shown = undefined));
	return panel;
}

/** The numbers of the items change with each fix, so a second click must not use one. */
function identify({ message, location }: UpgradeItem): string {
	return JSON.stringify([message, location]);
}

function listFix(item: UpgradeItem, { files }: EditorInput): PageAction[] {
	const file = item.stage === 'health' ? undefined : findFixedFile(item.fix, files);
	return item.fix && file && editsOf(item.fix, file)
		? [{ label: item.fix.title, isMain: true, href: commandLink(fixCommand, identify(item)) }]
		: [];
}

function listSnapshot({ stage }: UpgradeItem, { run }: EditorInput): PageAction[] {
	const isOfContext = run?.source.kind === 'kubernetes' || run?.source.kind === 'connection';
	return stage === 'backup' && isOfContext
		? [{ label: t('Save Snapshot…'), isMain: true, href: commandLink(snapshotCommand, run.source.key) }]
		: [];
}

function listNodeCheck({ run }: EditorInput): PageAction[] {
	const facts = run?.collected.facts ?? {};
	return run?.source.kind === 'kubernetes' && !facts.hosts && !lacksSsh(facts)
		? [{ label: t('Check the Nodes…'), href: commandLink(pageCommands.checkNodes, run.source.key) }]
		: [];
}

function listPlace({ location, key }: UpgradeItem, { run, uris }: EditorInput): PageAction[] {
	if (run && key !== undefined) {
		return [
			{
				label: location ? shortLocation(location) : t('Show'),
				href: commandLink(pageCommands.show, run.source.key, key),
			},
		];
	}
	if (!location) {
		return [];
	}
	const uri = uris.get(location.file) ?? documentUri('upgrade', location.file, location.file);
	return [
		{
			label: shortLocation(location),
			href: commandLink(pageCommands.show, uri.toString(), location.line - 1, location.column - 1),
		},
	];
}

/** Applies the fix of an item on the page without saving its file, and checks the files again. */
export async function fixForUpgrade(app: App, item: unknown): Promise<void> {
	const fix = shown?.report.items.find(each => identify(each) === item)?.fix;
	const file = findFixedFile(fix, shown?.input.files ?? []);
	const uri = shown?.input.uris.get(file?.source.path ?? '');
	if (!shown || !fix || !file || !uri) {
		throw new ExpectedError(t('The files have changed, and the fix does not apply any more.'));
	}
	const { input, to, panel, report } = shown;
	// Until the upgrade, the present release reads the file.
	const targets = { ...lintOptions().targets, ...(report.from !== undefined && { kubernetes: report.from }) };
	const [document, manifests] = [await workspace.openTextDocument(uri), manifestKnowledgeOf(app)];
	if ((await mayRestartPod(document, manifests)) && !(await confirmRestart(document, manifests))) {
		return;
	}
	const edit = await prepareFix(fix, file, uri, { targets, others: input.files });
	const isApplied = typeof edit !== 'string' && (await workspace.applyEdit(edit));
	const again = await withProgress(t('Reading files…'), ({ signal }) => readUpgradeInput(app, input.run, signal));
	if (again) {
		showUpgradePage(app, again, to);
	}
	if (!isApplied) {
		throw new ExpectedError(
			typeof edit === 'string' ? edit : t('The fixes were not applied: the file is read-only or keeps changing.'),
		);
	}
	await window.showTextDocument(uri, {
		viewColumn: panel.viewColumn === ViewColumn.One ? ViewColumn.Two : ViewColumn.One,
	});
}
