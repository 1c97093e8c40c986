import {
	Diagnostic,
	DiagnosticRelatedInformation,
	Disposable,
	languages,
	Location,
	Range,
	Uri,
	workspace,
} from 'vscode';
import type { Finding } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import type { App } from './app.ts';
import { checkLink } from './check-page.ts';
import { statusUri } from './documents/show.ts';
import { statusDocumentOf } from './documents/status-document.ts';
import { readTexts } from './manifest-files.ts';
import { findingsIn } from './manifests.ts';
import type { SessionRun } from './session.ts';
import { clockTime } from './time.ts';
import { levels } from './language/finding-diagnostics.ts';
import { stepText } from '../engine/action-text.ts';
import { causeOfFinding } from '../engine/cause-of-finding.ts';

/** Delay between the last keystroke and the update. */
const settleMs = 150;

/**
 * Shows the findings of the latest runs in the Problems view: on the line in a workspace file that causes them, or else in
 * the generated status document of their cluster.
 */
export function registerLiveDiagnostics(app: App): Disposable {
	const collection = languages.createDiagnosticCollection('quorum-live');
	let turn = 0;
	let timer: NodeJS.Timeout | undefined;
	const update = async () => {
		const mine = ++turn;
		const entries = (await Promise.all(app.session.all().map(diagnosticsOf))).flat();
		// The text changed while files were read, and another update is running.
		if (mine === turn) {
			const byFile = Map.groupBy(entries, ({ uri }) => uri.toString());
			collection.clear();
			collection.set([...byFile].map(([uri, each]) => [Uri.parse(uri), each.map(({ diagnostic }) => diagnostic)]));
		}
	};
	const soon = (delayMs: number) => {
		clearTimeout(timer);
		timer = setTimeout(() => void update().catch(error => app.log.bug(error)), delayMs);
	};
	const isGoverning = (uri: Uri) => app.session.all().some(run => [...run.files.values()].includes(uri.toString()));
	const edited = workspace.onDidChangeTextDocument(({ document }) => {
		if (isGoverning(document.uri)) {
			soon(settleMs);
		}
	});
	const moved = workspace.onDidDeleteFiles(() => soon(settleMs));
	const sessionChanged = app.session.onDidChange(() => soon(0));
	return Disposable.from(collection, edited, moved, sessionChanged, { dispose: () => clearTimeout(timer) });
}

interface Entry {
	readonly uri: Uri;
	readonly diagnostic: Diagnostic;
}

async function diagnosticsOf(run: SessionRun): Promise<Entry[]> {
	return (await findingsNow(run)).map(finding => {
		const { uri, range } = editorLocationOf(run, finding);
		return { uri, diagnostic: diagnosticOf(run, finding, range) };
	});
}

/** The findings of a run with positions in the current text of its files. */
export async function findingsNow(run: SessionRun): Promise<Finding[]> {
	return findingsIn(await readTexts([...run.files.values()].map(uri => Uri.parse(uri))), run);
}

/** The location of a finding: its file, or else the status document of its cluster. */
export function editorLocationOf(run: SessionRun, finding: Finding): Location {
	const uri = run.files.get(finding.location?.file ?? '');
	if (!finding.location || uri === undefined) {
		return new Location(statusUri(run), statusRange(run, finding));
	}
	const { line, column, endLine, endColumn } = finding.location;
	return new Location(Uri.parse(uri), new Range(line - 1, column - 1, endLine - 1, endColumn - 1));
}

/** Contains the cluster and the time of the run, so it identifies a finding. */
export function liveMessageOf({ source, report }: SessionRun, finding: Finding): string {
	const [first, ...more] = causeOfFinding(report, finding)?.steps ?? [];
	const advice = first ? [stepText(first), ...(first.commands ?? [])] : [finding.remedy];
	if (more.length > 0) {
		advice.push(t('The cluster page shows the next steps.'));
	}
	return `${t('{0}: {1} ({2})', source.name, finding.message, clockTime(report.takenAt))}\n${advice.join('\n')}`;
}

function diagnosticOf(run: SessionRun, finding: Finding, range: Range): Diagnostic {
	const diagnostic = new Diagnostic(range, liveMessageOf(run, finding), levels[finding.severity]);
	diagnostic.source = 'etcd';
	diagnostic.code = { value: finding.check, target: checkLink(finding.check) };
	if (finding.subject.kind === 'member') {
		const { name, endpoint } = finding.subject;
		const where = new Location(statusUri(run), statusRange(run, finding));
		diagnostic.relatedInformation = [
			new DiagnosticRelatedInformation(
				where,
				t('Status of member {0} at that time', name ? `${name} (${endpoint})` : endpoint),
			),
		];
	}
	return diagnostic;
}

function statusRange(run: SessionRun, { subject }: Finding): Range {
	const { text, lineOf } = statusDocumentOf(run);
	const line = lineOf(subject);
	const content = text.split('\n')[line] ?? '';
	return new Range(line, content.length - content.trimStart().length, line, content.length);
}
