import { Range, Uri, ViewColumn, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { findingsOf } from '../../engine/report.ts';
import { explain } from '../../engine/explain.ts';
import { findingKey } from '../../model/finding.ts';
import { listCards } from '../../report/page/cards.ts';
import type { App } from '../app.ts';
import { isDiffTarget, showDiff } from '../nodes/lead-diff.ts';
import { revealOnPage } from '../page/cluster-page.ts';
import { finderOf } from './finding-location.ts';
import { causeKey, findingFor } from './finding-place.ts';
import { groupFindings, type Found } from '../tree/finding-groups.ts';
import { FindingNode, type FindingReference } from '../tree/finding-node.ts';

/**
 * Shows the line of a finding, given as a tree item, or as the keys of its cluster and itself. Default: the most urgent
 * one. A link can also give a file and a zero-based position, or two files to compare. Without a file, it shows the card of
 * the finding, whose link leads to its object.
 */
export async function showFinding(app: App, from?: unknown, ...more: readonly unknown[]): Promise<Uri | undefined> {
	if (isDiffTarget(from)) {
		return showDiff(from);
	}
	if (typeof from === 'string' && typeof more[0] !== 'string') {
		const [line = 0, column = 0, endLine = line, endColumn = column] = more.map(Number);
		return show(Uri.parse(from), new Range(line, column, endLine, endColumn));
	}
	const found = foundOf(app, from, more[0]);
	if (!found) {
		return undefined;
	}
	const { run, finding } = found;
	if (!finding.location && typeof from !== 'string') {
		await showCard(app, found);
		return undefined;
	}
	// The line of an object is known only when its current text is there.
	const document = finderOf(run)(finding).uri;
	if (!finding.location) {
		app.documents.refresh(document);
	}
	await workspace.openTextDocument(document);
	const { uri, range } = finderOf(run)(finding);
	return show(uri, range);
}

async function showCard(app: App, { run: { source, report }, finding }: Found): Promise<void> {
	const cards = listCards(explain(report), app.clusters.stateOf(source.key).course);
	const card = cards.find(({ about }) => about.findings.some(each => findingKey(each) === findingKey(finding)));
	await revealOnPage(app, source.key, card?.id ?? '');
}

function foundOf(app: App, from: unknown, key: unknown): Found | undefined {
	if (from instanceof FindingNode) {
		return findByKey(app, from.run.source.key, findingKey(from.finding)) ?? from;
	}
	const row: Partial<FindingReference> = Object(from);
	const cluster = typeof from === 'string' ? from : row.findingKey && row.cluster;
	if (!cluster) {
		return mostUrgent(app);
	}
	const found = findByKey(app, cluster, String(row.findingKey ?? key));
	if (!found) {
		throw new ExpectedError(t('The finding no longer exists. Diagnose the cluster again.'));
	}
	return found;
}

function findByKey({ clusters }: App, cluster: string, key: string): Found | undefined {
	const { run } = clusters.stateOf(cluster);
	if (!run) {
		return undefined;
	}
	const cause = explain(run.report).causes.find(each => causeKey(each) === key);
	const finding = cause ? findingFor(cause) : findingsOf(run.report).find(each => findingKey(each) === key);
	return finding && { run, finding };
}

/** Of all clusters, in the order of the Findings view; one on a line of a file comes first. */
function mostUrgent({ clusters }: App): Found | undefined {
	const all = groupFindings(clusters.runs(), 'cause', '').flatMap(({ found }) => found);
	return all.find(({ finding }) => finding.location) ?? all[0];
}

async function show(uri: Uri, selection: Range): Promise<Uri> {
	const shown = window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri.toString());
	await window.showTextDocument(uri, { selection, viewColumn: shown?.viewColumn ?? ViewColumn.Active });
	return uri;
}
