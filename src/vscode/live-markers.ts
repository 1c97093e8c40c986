import { DiagnosticRelatedInformation, type Diagnostic, type Uri } from 'vscode';
import { t } from '../base/localize.ts';
import { stepText } from '../engine/action-text.ts';
import { causeOfFinding } from '../engine/cause-of-finding.ts';
import { findingsOf } from '../engine/report.ts';
import type { Finding } from '../model/finding.ts';
import { statusDocumentOf } from './documents/status-document.ts';
import { finderOf, statusLocation } from './finding-location.ts';
import { createMarker } from './language/marker.ts';
import type { SessionRun } from './session.ts';
import { dayAndTime } from './time.ts';

export interface Marker {
	readonly uri: Uri;
	readonly diagnostic: Diagnostic;
}

export function markersOf(run: SessionRun): Marker[] {
	const find = finderOf(run);
	return findingsOf(run.report).map(finding => {
		const { uri, range } = find(finding);
		const diagnostic = createMarker(range, liveMessageOf(run, finding), finding.severity, finding.check);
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
