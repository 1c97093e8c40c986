import { atOnce } from '../base/at-once.ts';
import { once } from '../base/memoize.ts';
import { installationOf } from '../procedures/find-installation.ts';
import type { Installation } from '../procedures/installation.ts';
import { factsOf, isEnabled, paramsOf, pause, severityIn, type Check, type CheckSettings } from './check.ts';
import { withAnchorsOfCauses } from './anchor-findings.ts';
import type { Refutation } from './candidate.ts';
import { findCauses, listCautions, toFoundCause, type Cause } from './cause.ts';
import type { Collected } from './collect.ts';
import type { FoundCause } from '../model/cause.ts';
import type { FactName, Facts } from '../model/facts.ts';
import {
	severities,
	type Finding,
	type Outcome,
	type Problem,
	type Severity,
	type Subject,
	type Verdict,
} from '../model/finding.ts';
import { clusterIdOf, summarizeMembers } from '../model/members.ts';
import { t } from '../base/localize.ts';
import { confirmSteps } from './confirm-steps.ts';
import { Crashes } from './crashes.ts';
import type { CommandWriter } from './commands.ts';
import { withKeys } from './finding-keys.ts';
import { withinLimits, type AccessLimits } from './limits.ts';
import { withSafeRemedies } from './off-limits.ts';
import { completeReport, type LeadFinder } from './leads.ts';
import { factsFor } from './partial-facts.ts';
import { findingsOf, type CheckVerdict, type Report } from './report.ts';
import { describeRemedy, hasOneVoter } from './remedy.ts';
import { createActionWriter, type CopyFinder } from './write-action.ts';

// Code that loads with the extension imports these from their own file, which needs no engine.
export * from './report.ts';

/** The parts of a report that describe the run and the cluster. */
type Described =
	'takenAt' | 'state' | 'kubernetes' | 'hostSummary' | 'unreadSources' | 'isDataUncompared' | 'votes' | 'planOptions';

export interface About extends Pick<Report, Described> {
	readonly name: string;
	readonly notes?: readonly string[];
	/** Evaluated after the checks. Of equally good causes, the first is preferred. */
	readonly causes?: readonly Cause[];
	readonly refutations?: readonly Refutation[];
	/** Whether the findings of a cause leave a workload without a ready pod. */
	readonly stopsWorkload?: (findings: readonly Finding[]) => boolean;
	/** More evidence for a cause: who manages its objects. */
	readonly describeManagers?: (cause: FoundCause, findings: readonly Finding[]) => readonly string[];
	readonly writer?: CommandWriter;
	/** Without it, Quorum cannot look for a better copy, as with a paste. */
	readonly findCopy?: CopyFinder | undefined;
	readonly leadFinder?: LeadFinder | undefined;
	readonly limits?: AccessLimits | undefined;
	/** What the facts leave open. If no cause and no specific error is found, the report is unexplained, with these notes. */
	readonly doubts?: readonly string[];
	/** For the first line of such a report. */
	readonly openError?: string | undefined;
	/** Secrets that are still in the facts, to remove them from the error of a check that throws. */
	readonly secrets?: () => readonly string[];
}

/** Runs every enabled check whose facts are available. The others, and those that throw, are unknown, with the reason. */
export function diagnose(
	checks: readonly Check[],
	collected: Collected,
	settings: CheckSettings,
	about: About,
): Report {
	return atOnce(diagnosing(checks, collected, settings, about));
}

/** `diagnose` in steps of at most one check: a cluster can have tens of thousands of objects. */
export function* diagnosing(
	checks: readonly Check[],
	collected: Collected,
	settings: CheckSettings,
	about: About,
): Generator<void, Report> {
	const { facts } = collected;
	const {
		name,
		notes = [],
		causes = [],
		refutations,
		stopsWorkload,
		describeManagers,
		writer,
		findCopy = () => 'unseen',
		limits,
		doubts = [],
		openError,
		secrets,
		leadFinder,
		...described
	} = about;
	const crashes = new Crashes(secrets);
	const installationAt = findInstallations(facts);
	const isAlone = hasOneVoter(facts);
	const verdicts = verdictsOfFiles(facts.fileErrors, crashes);
	for (const check of checks.filter(each => isEnabled(each, settings))) {
		const advise = ({ subject }: Problem): string => describeRemedy(check, installationAt(subject), isAlone, findCopy);
		const verdict = yield* crashes.contain(
			check.id,
			judging(check, collected, settings, limits, installationAt, advise),
			unknown,
		);
		verdicts.push({ check: check.id, verdict: withPreparedRemedies(verdict, writer) });
		yield;
	}
	const findings = findingsOf({ verdicts });
	const write = createActionWriter(findCopy, installationAt, writer);
	const found = yield* findCauses(causes, facts, findings, { settings, crashes, refutations, write });
	const isSpecific = ({ check, severity }: Finding): boolean =>
		severity === 'error' && !checks.some(({ id, isCatchAll }) => isCatchAll && id === check);
	const isUnexplained = doubts.length > 0 && found.length === 0 && !findings.some(isSpecific);
	const standing = found.filter(each => each.findings.length > 0);
	const stored = standing.map(each => {
		const cause = toFoundCause(each);
		const managers = crashes.attempt(each.id, () => describeManagers?.(cause, each.findings), []) ?? [];
		return {
			...cause,
			evidence: [...cause.evidence, ...managers],
			...(crashes.attempt(each.id, () => stopsWorkload?.(each.findings), false) && { stopsWorkload: true as const }),
		};
	});
	const report: Report = {
		votes: [],
		...described,
		cluster: { id: clusterIdOf({ statuses: facts.statuses ?? [] }), name },
		members: summarizeMembers(facts),
		verdicts: withAnchorsOfCauses(withSafeRemedies(verdicts, found), found),
		causes: confirmSteps(stored, facts),
		notes: [...crashes.notes.values(), ...listCautions(causes, crashes), ...notes, ...(isUnexplained ? doubts : [])],
		...(isUnexplained && { isUnexplained, ...(openError !== undefined && { openError }) }),
		...(crashes.notes.size > 0 && { crashed: [...crashes.notes.keys()] }),
	};
	if (!leadFinder) {
		return report;
	}
	yield;
	// A bug in the leads must not cost the report, and is logged.
	return new Crashes(secrets).attempt('leads', () => completeReport(report, found, checks, leadFinder), report);
}

/** Decided once for the cluster and once for each host: a check can have thousands of findings. */
function findInstallations(facts: Partial<Facts>): (subject?: Subject) => Installation {
	const usual = once(() => installationOf(facts));
	const ofHosts = new Map(facts.hosts?.map(({ name }) => [name, once(() => installationOf(facts, name))]));
	return subject => ((subject && 'name' in subject && ofHosts.get(subject.name)) || usual)();
}

function unknown(reason: string): Verdict {
	return { kind: 'unknown', missing: [], reason };
}

/** Errors in the files of a cluster are findings like those of its checks. */
function verdictsOfFiles(files: Facts['fileErrors'] | undefined, crashes: Crashes): CheckVerdict[] {
	const errors = Map.groupBy(files?.errors.map(({ finding }) => finding) ?? [], ({ check }) => check);
	const verdicts: CheckVerdict[] = [...errors].map(([check, findings]) => ({
		check,
		verdict: { kind: 'failed', findings },
	}));
	for (const { check, note } of files?.crashes ?? []) {
		crashes.notes.set(check, note);
		if (!verdicts.some(each => each.check === check)) {
			verdicts.push({ check, verdict: unknown(note) });
		}
	}
	return verdicts;
}

/** The facts that the enabled checks read, and those that every report shows. */
export function factsNeeded(checks: readonly Check[], settings: CheckSettings): Set<FactName> {
	const shown: FactName[] = ['now', 'endpoints', 'statuses', 'memberLists'];
	return new Set([...shown, ...checks.filter(check => isEnabled(check, settings)).flatMap(factsOf)]);
}

function* judging(
	check: Check,
	{ facts: all, gaps }: Collected,
	settings: CheckSettings,
	limits: AccessLimits | undefined,
	installationAt: (subject?: Subject) => Installation,
	advise: (problem: Problem) => string,
): Generator<void, Verdict> {
	const facts = factsFor(check, all);
	const explain = (names: readonly FactName[]): string => {
		const reasons = names.map(
			name => gaps[name] ?? (all[name] ? t('Only a part of this data was saved.') : t('This data was not collected.')),
		);
		return [...new Set(reasons)].join(' ');
	};
	const { needs, helps = [] } = check;
	const isThere = (name: FactName) => facts[name] !== undefined;
	const read = [...needs, ...helps];
	const missing = read.some(isThere) ? needs.filter(name => !isThere(name)) : read;
	if (missing.length > 0) {
		return withinLimits(check.id, { kind: 'unknown', missing, reason: explain(missing) }, limits);
	}
	const unsaved = needs.filter(name => all[name] === undefined);
	const outcomes: Outcome[] = unsaved.length > 0 ? [{ unknown: explain(unsaved), missing: unsaved }] : [];
	const empty = Object.fromEntries(helps.map(name => [name, []]));
	// Safe because every fact of `needs` is present.
	for (const outcome of check.run({ ...empty, ...facts } as Facts, paramsOf(check, settings), installationAt())) {
		if (outcome !== pause) {
			outcomes.push(outcome);
		}
		yield;
	}
	return withinLimits(check.id, verdictOf(check, outcomes, severityIn(settings, check), advise), limits);
}

function withPreparedRemedies(verdict: Verdict, { prepareRemedy }: Partial<CommandWriter> = {}): Verdict {
	return prepareRemedy && verdict.kind === 'failed'
		? { ...verdict, findings: verdict.findings.map(finding => ({ ...finding, remedy: prepareRemedy(finding) })) }
		: verdict;
}

function verdictOf(
	check: Check,
	outcomes: readonly Outcome[],
	override: Severity | 'off' | undefined,
	advise: (problem: Problem) => string,
): Verdict {
	const unknowns = outcomes.filter(outcome => 'unknown' in outcome);
	const problems = outcomes.filter(outcome => 'message' in outcome);
	const findings = withKeys(problems.map(problem => findingOf(check, problem, override, advise))).sort(
		(a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity),
	);
	const reason = [...new Set(unknowns.map(outcome => outcome.unknown))].join(' ');
	if (findings.length > 0) {
		return { kind: 'failed', findings, ...(reason !== '' && { reason }) };
	}
	if (unknowns.length > 0) {
		return { kind: 'unknown', missing: [...new Set(unknowns.flatMap(outcome => outcome.missing ?? []))], reason };
	}
	const notApplicable = outcomes.find(outcome => 'notApplicable' in outcome);
	return notApplicable ? { kind: 'notApplicable', reason: notApplicable.notApplicable } : { kind: 'passed' };
}

function findingOf(
	check: Check,
	problem: Problem,
	override: Severity | 'off' | undefined,
	advise: (problem: Problem) => string,
): Finding {
	const severity = override && override !== 'off' ? override : (problem.severity ?? check.severity);
	return {
		...problem,
		check: check.id,
		title: t(check.title),
		...(check.isHygiene && { isHygiene: true }),
		severity,
		remedy: problem.remedy ?? advise(problem),
	};
}
