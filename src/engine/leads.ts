import type { FoundCause } from '../model/cause.ts';
import type { CheckId } from '../model/check-ids.ts';
import type { Finding } from '../model/finding.ts';
import type { Lead } from '../model/shapes/lead-shape.ts';
import { spreadingSymptoms } from '../model/symptom-checks.ts';
import { isAboutApplication, isOfApplications } from './applications.ts';
import type { Candidate } from './candidate.ts';
import type { Check } from './check.ts';
import { explain, type Explained, type ExplainedCause } from './explain.ts';
import { decideFirstLine, isFailing } from './first-line.ts';
import type { Report } from './report.ts';
import { addSuspects, type Suspect } from './suspects.ts';
import { canWait } from './urgency.ts';

/** Looks behind findings, at errors, settings and changes. */
export interface LeadFinder {
	findLeads(findings: readonly Finding[]): Lead[];
	/** Only the settings in which the broken nodes differ from the others. */
	compareWithPeers(findings: readonly Finding[]): Lead[];
	/** Only the changes shortly before a fault whose cause is known. */
	listChanges(findings: readonly Finding[]): Lead[];
	/** The difference that the evidence of a cause points to. */
	findSuspect(cause: ExplainedCause): Suspect | undefined;
	/** The errors that go on, and that nothing in the report accounts for. */
	findOpenErrors(explained: Explained, leads: readonly Lead[]): Lead | undefined;
}

/** A part of the cluster does not work, also if the finding is only a warning. */
const failures: readonly CheckId[] = [
	...spreadingSymptoms,
	'etcd/member-unreachable',
	'etcd/peer-inactive',
	'host/component-down',
	'host/error-recurs',
	'kubernetes/api-server-missing',
	'kubernetes/control-plane-pod-missing',
	'kubernetes/control-plane-pod-not-ready',
	'kubernetes/leader-lost',
	'kubernetes/node-agent-down',
	'kubernetes/node-not-ready',
	'kubernetes/pods-not-created',
	'kubernetes/pods-not-scheduled',
];

export function isFailure({ check }: Finding): boolean {
	return failures.some(each => each === check);
}

/** Adds what the causes leave open. */
export function completeReport(
	report: Report,
	found: readonly Candidate[],
	checks: readonly Check[],
	finder: LeadFinder,
): Report {
	const standing = found.filter(each => each.findings.length > 0);
	const shown = explain(report);
	const hints = findHints(report, shown, standing, checks, finder);
	const anomalies = finder.findOpenErrors(shown, hints.leads ?? []);
	// No step may change a host that is off limits.
	const isRestricted = report.crashed !== undefined || found.some(({ proposed }) => proposed.offLimits);
	const located = isRestricted ? report : addSuspects(report, shown, finder.findSuspect);
	return { ...located, ...hints, ...(anomalies && { anomalies }) };
}

/**
 * Leads if the reason is open, and else the changes that came before the causes, and what differs if no line is known.
 * `standing` has the order of `causes`.
 */
function findHints(
	report: Report,
	shown: Explained,
	standing: readonly Candidate[],
	checks: readonly Check[],
	finder: LeadFinder,
): Pick<Report, 'leads'> {
	const quotes = (report.causes ?? []).filter((_, index) => standing[index]?.proposed.isQuote);
	const open = findOpenFindings(shown, checks, quotes);
	if (open) {
		const leads = finder.findLeads(open);
		return leads.length > 0 ? { leads } : {};
	}
	const explained = standing.flatMap(each => each.findings);
	const unlocated = standing.filter(isUnlocated).flatMap(each => each.findings);
	const leads = [
		...(unlocated.length > 0 ? finder.compareWithPeers(unlocated) : []),
		...(explained.length > 0 ? finder.listChanges(explained) : []),
	];
	return leads.length > 0 ? { leads } : {};
}

/** A host shows what fails, but not the setting that makes it fail. */
function isUnlocated({ id, proposed }: Candidate): boolean {
	return ['host/component-fails', 'host/peer-connections-fail'].includes(id) && !proposed.location;
}

/**
 * The symptoms whose reason is not known. Undefined if nothing is broken, or if the first cause gives a reason. `quotes` are
 * the causes that only quote an error.
 */
function findOpenFindings(
	explained: Explained,
	checks: readonly Check[],
	quotes: readonly FoundCause[],
): Finding[] | undefined {
	const { cause, status } = decideFirstLine(explained);
	const isOpen = (each: ExplainedCause): boolean =>
		quotes.some(({ explains }) => explains === each.explains) ||
		(each.isFallback && !(each.impact === 'load' && canWait(each, explained)));
	const canFollow = new Set<string>(checks.flatMap(({ id, symptomOf }) => (symptomOf ? [id] : [])));
	const isSymptom = (finding: Finding): boolean =>
		isFailure(finding) ||
		(finding.severity === 'error' && (finding.subject.kind === 'cluster' || canFollow.has(finding.check)));
	const symptoms = explained.risks.flatMap(({ findings }) => findings).filter(isSymptom);
	const isBroken = symptoms.length > 0 || isFailing(status);
	const isOfCluster = isFailing(status) || !symptoms.every(isAboutApplication);
	const isNeeded =
		[cause, explained.causes[0]].some(each => each !== undefined && isOpen(each)) ||
		(isBroken && explained.causes.every(each => canWait(each, explained) || (isOfCluster && isOfApplications(each))));
	return isNeeded ? [...explained.causes.filter(isOpen).flatMap(({ findings }) => findings), ...symptoms] : undefined;
}
