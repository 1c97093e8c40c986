import { Diagnostic, DiagnosticRelatedInformation, Disposable, languages, Uri, workspace, type Range } from 'vscode';
import type { Finding } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import type { App } from './app.ts';
import { checkLink } from './check-page.ts';
import { statusUri } from './documents/show.ts';
import { statusDocumentOf } from './documents/status-document.ts';
import { followFiles } from './follow-files.ts';
import type { SessionRun } from './session.ts';
import { dayAndTime } from './time.ts';
import { levels } from './language/finding-diagnostics.ts';
import { stepText } from '../engine/action-text.ts';
import { causeOfFinding } from '../engine/cause-of-finding.ts';
import { findingsOf } from '../engine/diagnose.ts';

/** Shows the findings of all clusters in the Problems view, each on the line that `finderOf` gives. */
export function registerLiveDiagnostics(app: App): Disposable {
	const collection = languages.createDiagnosticCollection('quorum-live');
	let timer: NodeJS.Timeout | undefined;
	let shown: readonly SessionRun[] = [];
	const update = async () => {
		if (shown.length + app.clusters.runs().length === 0) {
			return;
		}
		const locations = await import('./finding-location.ts');
		shown = app.clusters.runs();
		const byFile = Map.groupBy(
			shown.flatMap(run => entriesOf(run, locations)),
			({ uri }) => uri.toString(),
		);
		collection.clear();
		collection.set([...byFile].map(([uri, each]) => [Uri.parse(uri), each.map(({ diagnostic }) => diagnostic)]));
	};
	const soon = () => {
		clearTimeout(timer);
		timer = setTimeout(() => void update().catch(error => app.log.bug(error)), 0);
	};
	const onCluster = (key: string | undefined) => {
		const run = key === undefined ? undefined : app.clusters.stateOf(key).shown;
		if (run) {
			app.documents.refresh(statusUri(run));
		}
		soon();
	};
	// An object is read again when it is opened, and its lines can differ from those of the run.
	const onDocument = ({ uri }: { readonly uri: Uri }) => uri.scheme === 'quorum' && soon();
	return Disposable.from(
		collection,
		followFiles(app),
		app.clusters.onDidChange(onCluster),
		workspace.onDidOpenTextDocument(onDocument),
		workspace.onDidChangeTextDocument(({ document }) => onDocument(document)),
		{ dispose: () => clearTimeout(timer) },
	);
}

interface Entry {
	readonly uri: Uri;
	readonly diagnostic: Diagnostic;
}

function entriesOf(run: SessionRun, { finderOf, statusLocation }: typeof import('./finding-location.ts')): Entry[] {
	const find = finderOf(run);
	return findingsOf(run.report).map(finding => {
		const { uri, range } = find(finding);
		const diagnostic = diagnosticOf(run, finding, range);
		if (finding.subject.kind === 'member') {
			const { name, endpoint } = finding.subject;
			const where = statusLocation(run, statusDocumentOf(run).lineOf(finding.subject));
			const message = t('Status of member {0}', name ? `${name} (${endpoint})` : endpoint);
			diagnostic.relatedInformation = [new DiagnosticRelatedInformation(where, message)];
		}
		return { uri, diagnostic };
	});
}

/** Contains the cluster and the time of the run, so it identifies a finding. */
export function liveMessageOf({ source, report }: SessionRun, finding: Finding): string {
	const [first, ...more] = causeOfFinding(report, finding)?.steps ?? [];
	const advice = first ? [stepText(first), ...(first.commands ?? [])] : [finding.remedy];
	if (more.length > 0) {
		advice.push(t('The cluster page shows the next steps.'));
	}
	const time = dayAndTime(Math.max(report.takenAt, finding.firstSeenAt ?? 0));
	return `${t('{0}: {1} ({2})', source.name, finding.message, time)}\n${advice.join('\n')}`;
}

function diagnosticOf(run: SessionRun, finding: Finding, range: Range): Diagnostic {
	const diagnostic = new Diagnostic(range, liveMessageOf(run, finding), levels[finding.severity]);
	diagnostic.source = 'etcd';
	diagnostic.code = { value: finding.check, target: checkLink(finding.check) };
	return diagnostic;
}
