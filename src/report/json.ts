import type { CheckVerdict, Report } from '../engine/diagnose.ts';
import { explain, type ExplainedCause } from '../engine/explain.ts';
import { decideUrgency } from '../engine/urgency.ts';
import { identifyFault } from './fault-ids.ts';
import type { Finding, Subject } from '../model/finding.ts';
import type { MemberSummary } from '../model/members.ts';
import type { Lead, LeadItem } from '../model/shapes/lead-shape.ts';
import { summarize } from './headline.ts';
import { roleFor } from './minimal-role.ts';
import { objectKey } from '../model/subject.ts';

/** The report for scripts; its schema is `docs/report.schema.json`. Unknown IDs are empty. */
export function toJson(report: Report, quorum: string): string {
	return `${JSON.stringify(jsonReportOf(report, quorum), undefined, 2)}\n`;
}

export function jsonReportOf(report: Report, quorum: string): Record<string, unknown> {
	const explained = explain(report);
	const summary = summarize(report, explained);
	return {
		schemaVersion: 1,
		quorum,
		takenAt: timeOf(report.takenAt),
		...(summary !== undefined && { summary }),
		...(explained.state && { state: explained.state }),
		causes: explained.causes.map(each => causeOf(each, report)),
		...(report.leads && { leads: report.leads.map(formatLead) }),
		...(report.anomalies && { anomalies: formatLead(report.anomalies) }),
		cluster: report.cluster,
		members: report.members.map(memberOf),
		verdicts: report.verdicts.map(verdict => verdictOf(verdict, report)),
		...(report.notes.length > 0 && { notes: report.notes }),
		uncheckedFiles: report.uncheckedFiles,
		unreadSources: report.unreadSources?.map(({ sentence }) => sentence),
		...(report.saved && {
			saved: {
				...report.saved,
				incidents: report.saved.incidents.map(each => ({
					...each,
					first: timeOf(each.first),
					last: timeOf(each.last),
				})),
			},
		}),
		...(report.refused && { missingRole: roleFor(report.refused) }),
		...(report.previous && {
			previousRun: {
				takenAt: timeOf(report.previous.takenAt),
				resolved: report.previous.resolved.map(finding => briefly(finding, report)),
			},
		}),
	};
}

function causeOf(each: ExplainedCause, report: Report): Record<string, unknown> {
	const { cause, title, because, impact, evidence, action, steps, certainty, location, findings } = each;
	return {
		cause,
		fault: identifyFault(each),
		title,
		because,
		impact,
		urgency: decideUrgency(each, report),
		...(certainty && { certainty }),
		evidence,
		action,
		steps,
		...(location && { location }),
		explains: findings.map(finding => briefly(finding, report)),
	};
}

function formatLead({ items, ...lead }: Lead): Record<string, unknown> {
	const formatItem = (item: LeadItem) => ({
		...item,
		...(item.at !== undefined && { at: timeOf(item.at) }),
		...(item.since !== undefined && { since: timeOf(item.since) }),
	});
	return { ...lead, items: items.map(formatItem) };
}

function briefly({ check, message, subject }: Finding, report: Report): Record<string, unknown> {
	return { check, message, subject: subjectOf(subject, report) };
}

function timeOf(ms: number): string {
	return new Date(ms).toISOString();
}

function memberOf({ asked: _asked, isLeaderless: _isLeaderless, ...member }: MemberSummary): Record<string, unknown> {
	return member;
}

function verdictOf({ check, verdict }: CheckVerdict, report: Report): Record<string, unknown> {
	switch (verdict.kind) {
		case 'failed':
			return {
				check,
				verdict: verdict.kind,
				...(verdict.reason !== undefined && { reason: verdict.reason }),
				findings: verdict.findings.map(finding => findingOf(finding, report)),
			};
		case 'passed':
			return { check, verdict: verdict.kind };
		case 'notApplicable':
			return { check, verdict: verdict.kind, reason: verdict.reason };
		case 'unknown':
			return { check, verdict: verdict.kind, reason: verdict.reason, missing: verdict.missing };
	}
}

function findingOf(finding: Finding, report: Report): Record<string, unknown> {
	return {
		severity: finding.severity,
		message: finding.message,
		remedy: finding.remedy,
		subject: subjectOf(finding.subject, report),
		...(finding.location && { location: finding.location }),
		...(finding.firstSeenAt !== undefined && { firstSeen: timeOf(finding.firstSeenAt) }),
		...(finding.previousSeverity && { previousSeverity: finding.previousSeverity }),
	};
}

/** A member with an unknown ID is identified by its index in `members`. */
function subjectOf(subject: Subject, report: Report): Record<string, string> {
	switch (subject.kind) {
		case 'cluster':
			return { kind: 'cluster', id: report.cluster.id };
		case 'member':
			return { kind: 'member', id: subject.id ?? '', endpoint: subject.endpoint };
		case 'file':
			return { kind: 'file', id: subject.document };
		case 'object': {
			const { apiVersion, kindName, namespace, name } = subject;
			const where = namespace === undefined ? {} : { namespace };
			return { kind: 'object', id: objectKey(subject), apiVersion, kindName, ...where, name };
		}
	}
}
