import type { CheckId } from '../model/check-ids.ts';
import type { FactName } from '../model/facts.ts';
import type { Verdict } from '../model/finding.ts';

/** What a source cannot provide, although nothing is wrong. */
export interface AccessLimits {
	/** Why a check does not apply to this cluster, which lacks these facts; undefined if it applies. */
	whyNotApplicable(check: CheckId, missing: readonly FactName[]): string | undefined;
	/** Whether a fact needs deeper access than the user chose. */
	isBeyondAccess(name: FactName): boolean;
}

/** An unknown verdict that is explained by the limits says nothing against the run. */
export function withinLimits(check: CheckId, verdict: Verdict, limits: AccessLimits | undefined): Verdict {
	if (verdict.kind !== 'unknown' || !limits) {
		return verdict;
	}
	const reason = limits.whyNotApplicable(check, verdict.missing);
	if (reason !== undefined) {
		return { kind: 'notApplicable', reason };
	}
	const isBeyond = verdict.missing.length > 0 && verdict.missing.every(name => limits.isBeyondAccess(name));
	return isBeyond ? { ...verdict, isBeyondAccess: true } : verdict;
}
