import { DiagnosticRelatedInformation, workspace, type Diagnostic, type Uri, type Location } from 'vscode';
import { finish } from '../../base/node/yielding.ts';
import { t } from '../../base/localize.ts';
import { withoutCodeMarks } from '../../config/editor/marker-text.ts';
import { stepText } from '../../engine/action-text.ts';
import type { ExplainedCause } from '../../engine/explain.ts';
import { shownCommands } from '../../engine/shown-commands.ts';
import { causeOfFinding } from '../../engine/cause-of-finding.ts';
import { findingsOf } from '../../engine/report.ts';
import { severities, type Finding, type Severity } from '../../model/finding.ts';
import { gradeFinding } from '../../report/grade.ts';
import { statusDocumentOf } from '../documents/status-document.ts';
import { finderOf, statusLocation } from './finding-location.ts';
import { createMarker } from '../language/marker.ts';
import type { SessionRun } from '../session.ts';
import { findingFor } from './finding-place.ts';

export interface Marker {
	readonly uri: Uri;
	readonly diagnostic: Diagnostic;
}

/** What a marker stands for: the findings of one cause on one line, the most severe first. */
export interface MarkedFindings {
	readonly run: SessionRun;
	readonly findings: readonly [Finding, ...Finding[]];
}

const marked = new WeakMap<Diagnostic, MarkedFindings>();

/** Undefined if the marker is not from a cluster. */
export function findMarked(diagnostic: Diagnostic): MarkedFindings | undefined {
	return marked.get(diagnostic);
}

/** Lets markers that stay in the editor stand for the findings of the newer ones that look the same. */
export function passOnFindings(newer: readonly Diagnostic[], shown: readonly Diagnostic[]): void {
	for (const [index, diagnostic] of shown.entries()) {
		const findings = newer[index] && marked.get(newer[index]);
		if (findings) {
			marked.set(diagnostic, findings);
		}
	}
}

/** Omits the errors in files that lint marks itself: its markers follow each edit, and have the quick fixes. */
export async function markersOf(
	run: SessionRun,
	isCovered: (uri: string, check: string) => boolean,
): Promise<Marker[]> {
	const placed = (await finish(placeFindings(run), undefined, 1)).filter(
		({ finding: { check }, place }) => !check.startsWith('config/') || !isCovered(place.uri.toString(), check),
	);
	const groups = Map.groupBy(placed, ({ finding, place: { uri, range } }) =>
		[uri.toString(), range.start.line, causeOfFinding(run.report, finding)?.cause ?? finding.check].join(' '),
	);
	return [...groups.values()].flatMap(([first, ...others]) => {
		if (!first) {
			return [];
		}
		const { finding, place } = first;
		const diagnostic = createMarker(
			place.range,
			liveMessageOf(run, finding),
			decideSeverity(run, finding),
			finding.check,
		);
		diagnostic.relatedInformation = [
			...others.map(other => new DiagnosticRelatedInformation(other.place, withoutCodeMarks(other.finding.message))),
			...linkToMember(run, finding),
		];
		marked.set(diagnostic, { run, findings: [finding, ...others.map(other => other.finding)] });
		return [{ uri: place.uri, diagnostic }];
	});
}

/** On the scale of the cards, unless the user has chosen the severity of the check. */
function decideSeverity({ report }: SessionRun, finding: Finding): Severity {
	const chosen = Object(workspace.getConfiguration('quorum').get('severity'));
	return chosen[finding.check] === finding.severity ? finding.severity : gradeFinding(report, finding);
}

/** In steps, because each object is parsed to find its line. */
function* placeFindings(run: SessionRun): Generator<void, { finding: Finding; place: Location }[]> {
	const find = finderOf(run);
	const placed = [];
	for (const finding of findingsOf(run.report).toSorted(
		(a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity),
	)) {
		const cause = findGatheringCause(run, finding);
		placed.push({ finding, place: find((cause && findingFor(cause)) ?? finding) });
		yield;
	}
	return placed;
}

/** In the objects of a cluster, a cause with a flag has one marker on that flag, and none for each symptom. */
function findGatheringCause({ report }: SessionRun, finding: Finding): ExplainedCause | undefined {
	const cause = report.kubernetes && !finding.location ? causeOfFinding(report, finding) : undefined;
	return cause?.anchor?.kind === 'flag' && !cause.location ? cause : undefined;
}

function linkToMember(run: SessionRun, { subject }: Finding): DiagnosticRelatedInformation[] {
	if (subject.kind !== 'member') {
		return [];
	}
	const { name, endpoint } = subject;
	const where = statusLocation(run, statusDocumentOf(run).lineOf(subject));
	return [
		new DiagnosticRelatedInformation(where, t('Status of member {0}', name ? `${name} (${endpoint})` : endpoint)),
	];
}

function liveMessageOf(run: SessionRun, finding: Finding): string {
	const { source, report } = run;
	const [first, ...more] = causeOfFinding(report, finding)?.steps ?? [];
	const advice = first ? [stepText(first), ...shownCommands(first)] : [finding.remedy];
	if (more.length > 0) {
		advice.push(t('The cluster page shows the next steps.'));
	}
	return `${t('{0}: {1}', source.name, findGatheringCause(run, finding)?.because ?? finding.message)}\n${advice.join('\n')}`;
}
