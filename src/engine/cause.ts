import type { FoundCause } from '../model/cause.ts';
import type { CheckId } from '../model/check-ids.ts';
import type { FactName, Facts } from '../model/facts.ts';
import { findingKey, type Finding } from '../model/finding.ts';
import { t } from '../base/localize.ts';
import type { CheckSettings } from './check.ts';
import type { Crashes } from './crashes.ts';
import { restoredBy, type ActionStep, type ManualStep, type Step } from '../model/action.ts';
import { actionText } from './action-text.ts';
import type { Candidate, Proposed, Refutation, Variant } from './candidate.ts';
import { foldCauses } from './fold.ts';
import { joinEqual } from './join-equal.ts';
import { factsFor } from './partial-facts.ts';
import type { ActionWriter } from './write-action.ts';

/** A cause answers "why, and what do I do first?"; a check answers "what is wrong?". One file each. */
export interface Cause<Need extends FactName = FactName, Use extends FactName = FactName, S extends Step = Step> {
	readonly id: string;
	readonly title: string;
	/** Facts without which the cause cannot be judged. */
	readonly needs: readonly Need[];
	/** Optional facts that give more certainty. */
	readonly uses?: readonly Use[];
	/** See `Check`. */
	readonly acceptsPartial?: true;
	/** IDs of the checks whose findings may follow from this cause. */
	readonly explains: readonly CheckId[];
	/** It gets the findings of all checks, and picks them by what they are about. */
	readonly explainsAny?: true;
	/** All its public IDs, if it has several. */
	readonly variants?: () => readonly Variant[];
	/** Names only the part that failed, not the reason: used if no other cause explains the findings. */
	readonly isFallback?: true;
	/** A measurement, a file or a member list shows it, not only a log. Otherwise, its steps discard no data without a check. */
	readonly isProved?: true;
	/** For a cause that puts hosts off limits: what the user must check by hand if it throws. */
	readonly cautionIfCrashed?: () => string;
	/** Set by `manualCause`. Any other cause needs an incident that runs its action on a real cluster. */
	readonly isManual?: true;
	/**
	 * Yields an explanation if the facts prove the cause. Pure. `findings` are those of the checks in `explains`. `listRestored`
	 * gives a fallback the IDs of the members that the actions of causes with a reason bring back.
	 */
	find(
		facts: Pick<Facts, Need> & Partial<Pick<Facts, Use>>,
		findings: readonly Finding[],
		listRestored: () => ReadonlySet<string>,
		settings: CheckSettings,
	): Iterable<Proposed<S>>;
}

/** Infers the facts that a cause needs, then widens the type so that causes fit into one list. */
export function cause<const Need extends FactName, const Use extends FactName = never>(value: Cause<Need, Use>): Cause {
	// Safe because `findCauses` calls `find` only with every fact of `needs`.
	return value as unknown as Cause;
}

/** A cause whose steps only a person can do. */
export function manualCause<const Need extends FactName, const Use extends FactName = never>(
	value: Cause<Need, Use, ManualStep>,
): Cause {
	return cause({ ...value, isManual: true });
}

/** What causes need besides facts and findings. */
export interface CauseContext {
	readonly settings: CheckSettings;
	readonly crashes: Crashes;
	readonly refutations?: readonly Refutation[] | undefined;
	/** Makes an action safe, and writes its commands. */
	readonly write: ActionWriter;
}

/** Every candidate that no fact refutes and that does not follow from another. */
export function* findCauses(
	causes: readonly Cause[],
	facts: Partial<Facts>,
	findings: readonly Finding[],
	context: CauseContext,
): Generator<void, Candidate[]> {
	const { crashes, refutations = [], write } = context;
	const proposals = new Map<Cause, Candidate[]>();
	const listStanding = (): Candidate[] => {
		const all = [...proposals.values()].flat();
		return [...proposals].flatMap(([{ id }, candidates]) => {
			const standing = candidates.flatMap(one =>
				crashes.attempt(one.id, () => refute(one, refutations, facts, all), [one]),
			);
			return crashes.attempt(id, () => joinEqual(standing, write), standing);
		});
	};
	for (const each of causes) {
		const finding = findCandidates(each, factsFor(each, facts), findings, () => restoredIn(listStanding()), context);
		proposals.set(each, yield* crashes.contain(each.id, finding, () => []));
	}
	const cautions = listCautions(causes, crashes).map((text): ActionStep => ({ kind: 'manual', text }));
	return foldCauses(listStanding(), findings, crashes).map(each => ({ ...each, steps: [...cautions, ...each.steps] }));
}

/** The candidate with the findings that it can explain; nothing if it is refuted. */
function refute(
	candidate: Candidate,
	refutations: readonly Refutation[],
	facts: Partial<Facts>,
	all: readonly Candidate[],
): Candidate[] {
	const results = refutations.map(refutation => refutation(candidate, facts, all));
	const excluded = new Set(results.flatMap(result => (typeof result === 'boolean' ? [] : result)));
	const findings = excluded.size === 0 ? candidate.findings : candidate.findings.filter(each => !excluded.has(each));
	return results.includes(true) || (findings.length === 0 && !candidate.proposed.offLimits)
		? []
		: [{ ...candidate, findings }];
}

/** What no longer keeps advice away from hosts that are off limits, because it threw. */
export function listCautions(causes: readonly Cause[], crashes: Crashes): string[] {
	return causes.flatMap(({ id, cautionIfCrashed }) => (crashes.notes.has(id) ? (cautionIfCrashed?.() ?? []) : []));
}

function restoredIn(found: readonly Candidate[]): Set<string> {
	const members = found.flatMap(({ isFallback, steps }) => (isFallback ? [] : restoredBy(steps)));
	return new Set(members.map(({ id }) => id));
}

function* findCandidates(
	each: Cause,
	facts: Partial<Facts>,
	findings: readonly Finding[],
	listRestored: () => ReadonlySet<string>,
	{ settings, write }: CauseContext,
): Generator<void, Candidate[]> {
	const found: Candidate[] = [];
	const possible = each.explainsAny ? findings : findings.filter(({ check }) => each.explains.includes(check));
	if (possible.length > 0 && each.needs.every(name => facts[name] !== undefined)) {
		// Safe because every fact of `needs` is present.
		for (const proposed of each.find(facts as Facts, possible, listRestored, settings)) {
			const { explains = possible, variant } = proposed;
			const { id = each.id, title = t(each.title) } = variant ?? {};
			// Hosts are off limits even if no finding is about them.
			if (explains.length > 0 || proposed.offLimits) {
				const isFallback = proposed.isFallback ?? each.isFallback ?? false;
				const isProved = proposed.isProved ?? each.isProved ?? false;
				const steps = write(proposed.action, isProved);
				found.push({ id, title, isFallback, isProved, proposed, steps, findings: explains });
			}
		}
	}
	yield;
	return found;
}

/** A cause that names only the part that fails leaves the reason open. One about load names a reason, on weak evidence. */
function judgeCertainty({ isFallback, isProved, proposed }: Candidate): NonNullable<FoundCause['certainty']> {
	if (proposed.isQuote || proposed.isPointer || (isFallback && proposed.impact !== 'load')) {
		return 'open';
	}
	return isProved ? 'proved' : 'likely';
}

export function toFoundCause(candidate: Candidate): FoundCause {
	const { id, title, isFallback, proposed, steps, findings, after } = candidate;
	const { about, because, evidence, impact, layer, effect, anchor, location, urgentIf } = proposed;
	return {
		cause: id,
		...(proposed.variant?.fault !== undefined && { fault: proposed.variant.fault }),
		title: about === undefined ? title : t('{0}: {1}', about, title),
		because,
		evidence,
		impact,
		action: actionText(steps),
		steps,
		isFallback,
		certainty: judgeCertainty(candidate),
		explains: findings.map(findingKey),
		...(after && { after }),
		...(layer !== undefined && { layer }),
		...(effect !== undefined && { effect }),
		...(proposed.isUrgent && { isUrgent: true }),
		...(urgentIf !== undefined && { urgentIf }),
		...(anchor && { anchor }),
		...(location && { location }),
	};
}
