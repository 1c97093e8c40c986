import { t } from '../base/localize.ts';
import type { FoundCause } from '../model/cause.ts';
import type { FactName } from '../model/facts.ts';
import { findingKey } from '../model/finding.ts';
import { resourceNames, watchedNames } from '../model/kubernetes-resources.ts';
import { factsOf, type Check } from './check.ts';
import type { Collected } from './collect.ts';
import { withholdSteps } from './confirm-steps.ts';
import { explain } from './explain.ts';
import { provedPart } from './proved-part.ts';
import { findingsOf, type CheckVerdict, type Report } from './report.ts';

/** What is current among facts that were read at different times. */
export interface Freshness {
	/** The previous report of the cluster. */
	readonly earlier: Report | undefined;
	/** Whether the cluster has changed since, which ends its steps. */
	readonly hasChanged: boolean;
	/** The names of the details, if they were read since that report and since the last change. */
	readonly details: readonly FactName[] | undefined;
	/** Whether a sampling window has ended since then. */
	readonly hasWindow: boolean;
}

export interface Confirmed {
	readonly report: Report;
	/** What must be read before the report is complete. */
	readonly awaits: 'details' | 'window' | undefined;
	/** The facts of the checks whose findings are held back or need attention. */
	readonly wanted: readonly FactName[];
}

/**
 * Keeps of a live report what a diagnosis would show. A cause has steps if it was found on details that were read just then,
 * and as long as the cluster does not change. As in a diagnosis, one that depends on rates also waits for a sampling window.
 */
export function confirmLive(
	judged: Report,
	checks: readonly Check[],
	{ gaps }: Collected,
	fresh: Freshness,
): Confirmed {
	const { verdicts, doubted } = confirmFindings(judged, checks, gaps, fresh);
	const keys = new Set(findingsOf({ verdicts }).map(findingKey));
	const found = (judged.causes ?? []).filter(({ explains }) => explains.some(key => keys.has(key)));
	const whole = { ...judged, verdicts, causes: found };
	const before = fresh.hasChanged ? [] : (fresh.earlier?.causes ?? []).filter(({ isUnconfirmed }) => !isUnconfirmed);
	const added = found.filter(cause => !before.some(each => isSameCause(each, cause)));
	const proved = new Set(added.length > 0 ? provedPart(whole, checks)?.causes : []);
	const waiting = added.filter(cause => !(proved.has(cause) ? fresh.details : fresh.hasWindow));
	const report = { ...whole, causes: found.map(cause => (waiting.includes(cause) ? withholdSteps(cause) : cause)) };
	const isShown = waiting.length > 0 && explain(report).causes.some(({ isUnconfirmed }) => isUnconfirmed);
	const needsDetails = doubted.length > 0 || waiting.some(cause => proved.has(cause));
	const pressing = findingsOf(report).filter(({ severity, isHygiene }) => severity !== 'info' && !isHygiene);
	const ids = new Set([...doubted, ...pressing.map(({ check }) => check)]);
	return {
		report,
		awaits: needsDetails ? 'details' : isShown ? 'window' : undefined,
		// An error in a file has no check here.
		wanted: ids.size > 0 ? ['manifests', ...new Set(checks.filter(({ id }) => ids.has(id)).flatMap(factsOf))] : [],
	};
}

/** Its findings come and go with the load, so one in common is enough. */
function isSameCause(before: FoundCause, now: FoundCause): boolean {
	const explained = new Set(before.explains);
	return before.cause === now.cause && before.impact === now.impact && now.explains.some(key => explained.has(key));
}

const isWatched = (name: FactName) => watchedNames.some(each => each === name);
const isList = (name: FactName) => resourceNames.some(each => each === name);

/** A watched object can be newer than a list that is not watched, in which its Secret would then be missing. */
function confirmFindings(
	report: Report,
	checks: readonly Check[],
	gaps: Collected['gaps'],
	{ earlier, details = [] }: Freshness,
): { readonly verdicts: CheckVerdict[]; readonly doubted: string[] } {
	const known = new Set(findingsOf(earlier ?? { verdicts: [] }).map(findingKey));
	const doubted: string[] = [];
	const verdicts = report.verdicts.map(({ check, verdict }): CheckVerdict => {
		const read = checks.filter(({ id }) => id === check).flatMap(factsOf);
		// Beside its gap, the list has only the pods of the control plane.
		if (verdict.kind === 'passed' && gaps.pods !== undefined && read.includes('pods')) {
			return { check, verdict: { kind: 'unknown', missing: ['pods'], reason: gaps.pods } };
		}
		const old = read.filter(name => isList(name) && !isWatched(name) && !gaps[name] && !details.includes(name));
		if (verdict.kind !== 'failed' || old.length === 0 || !read.some(isWatched)) {
			return { check, verdict };
		}
		const findings = verdict.findings.filter(finding => known.has(findingKey(finding)));
		doubted.push(...(findings.length < verdict.findings.length ? [check] : []));
		const reason = t('The data is being read again.');
		return { check, verdict: findings[0] ? { ...verdict, findings } : { kind: 'unknown', missing: old, reason } };
	});
	return { verdicts, doubted };
}
