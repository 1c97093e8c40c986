import type { CheckId } from '../model/check-ids.ts';
import type { FactName, Facts, ListFact } from '../model/facts.ts';
import type { Finding, Outcome, ProblemData, Severity } from '../model/finding.ts';
import type { Symptom } from '../model/symptom.ts';
import type { Installation } from '../procedures/installation.ts';
import type { Remedy } from '../procedures/remedy.ts';

/** A threshold that the user can set. */
export interface Param {
	readonly default: number;
	readonly unit:
		'percent' | 'milliseconds' | 'seconds' | 'minutes' | 'hours' | 'days' | 'bytes' | 'entries' | 'count' | 'ratio';
	/** What it limits, in one sentence. */
	readonly description: string;
	/** Source of the default. */
	readonly source: string;
}

/** One possible problem of a cluster, and how to detect it. */
export interface Check<
	Need extends FactName = FactName,
	P extends string = string,
	Help extends ListFact = ListFact,
	Use extends FactName = FactName,
	Data extends ProblemData = ProblemData,
> {
	/** ID and file name of the check. Also the diagnostic code, the settings key and the anchor in the docs. */
	readonly id: CheckId;
	readonly title: string;
	/** What the user should do about it, in one sentence. */
	readonly remedy: Remedy;
	/** The remedy takes effect after a restart of the members. `describeRemedy` adds how to do that safely. */
	readonly needsRestart?: true;
	readonly severity: Severity;
	/** About a possible improvement, never about an outage: reports show it last, on one line. */
	readonly isHygiene?: true;
	/** It reports what no other check knows, so its findings explain nothing. */
	readonly isCatchAll?: true;
	/**
	 * Its findings stop plans. `identity`: this is not one cluster with one history. `data`: the copies of the data differ. A finding
	 * has a member as its subject only if the others outvote that member.
	 */
	readonly guards?: 'identity' | 'data';
	/** The kinds of fault elsewhere that its findings can follow from. Write it as a literal: the generator reads it. */
	readonly symptomOf?: readonly Symptom[];
	/** Facts that `run` reads. If one is missing, `run` is not called and the verdict is `unknown`. */
	readonly needs: readonly Need[];
	/** Optional lists that `run` reads. A missing one is empty; at least one of `needs` and `helps` must be present. */
	readonly helps?: readonly Help[];
	/** Optional facts of any type that make a finding more exact. A missing one is undefined. */
	readonly uses?: readonly Use[];
	/**
	 * It asks `covers` and `isWhole` before it concludes from a missing object or field. So it also gets the partial listings of
	 * saved output, and an empty one for a kind that was not saved. For other checks, such listings are missing.
	 * `kube-system`: it reads no other namespace, so it gets those that have all of this one in detail.
	 */
	readonly acceptsPartial?: true | 'kube-system';
	readonly params: Readonly<Record<P, Param>>;
	/** The check compares files: an editor also runs it on the files next to the open one. */
	readonly comparesFiles?: true;
	/**
	 * Yields problems, and what it could not see; nothing if all is well. Pure: no I/O, no clock, no exceptions. The
	 * verdict is failed if there is any problem, else unknown if anything is unknown, else not applicable if that was
	 * yielded. If it reads very many objects, it yields `pause` between them to let other work run. `at` is
	 * only for the remedies that it yields.
	 */
	run(
		facts: Pick<Facts, Need | Help> & Partial<Pick<Facts, Use>>,
		params: Readonly<Record<P, number>>,
		at: Installation,
	): Iterable<Outcome<Data> | typeof pause>;
}

/** No result; lets other work run. */
export const pause = undefined;

/** A check whose problems have `Data`. It fits into a `readonly Check[]`. */
export type CheckWith<Data extends ProblemData> = Check<FactName, string, ListFact, FactName, Data>;

/** Infers the facts that a check needs and the data that it yields, then widens the type so that checks fit into one list. */
export function check<
	const Need extends FactName,
	P extends string = never,
	const Help extends ListFact = never,
	const Use extends FactName = never,
	Data extends ProblemData = ProblemData,
>(value: Omit<Check<Need, P, Help, Use, Data>, 'params'> & Partial<Pick<Check<Need, P>, 'params'>>): CheckWith<Data> {
	// Safe because `diagnose` calls `run` only with every fact of `needs` and `helps` and every one of `params`.
	return { params: {}, ...value } as unknown as CheckWith<Data>;
}

/** The findings of one check that have data, with its type. */
export function findingsFrom<Data extends ProblemData>(
	source: CheckWith<Data>,
	findings: readonly Finding[],
): (Finding & { readonly data: Data })[] {
	return findings.filter(
		(finding): finding is Finding & { readonly data: Data } =>
			finding.check === source.id && finding.data !== undefined,
	);
}

/** Severities and thresholds that the user set. */
export interface CheckSettings {
	/** By check ID; `off` disables the check. */
	readonly severity: Readonly<Record<string, Severity | 'off'>>;
	/** By `id.param`. */
	readonly params: Readonly<Record<string, number>>;
}

export const defaultSettings: CheckSettings = { severity: {}, params: {} };

/** All facts that a check reads. */
export function factsOf({
	needs,
	helps = [],
	uses = [],
}: Pick<Check, 'needs' | 'helps' | 'uses'>): readonly FactName[] {
	return [...needs, ...helps, ...uses];
}

export function paramsOf(check: Check, settings: CheckSettings): Record<string, number> {
	return Object.fromEntries(
		Object.entries(check.params).map(([name, param]) => [
			name,
			settings.params[`${check.id}.${name}`] ?? param.default,
		]),
	);
}

export function isEnabled(check: Check, settings: CheckSettings): boolean {
	return severityIn(settings, check) !== 'off';
}

/** The severity that the user set for a check; undefined if not set. */
export function severityIn({ severity }: CheckSettings, { id }: Check): Severity | 'off' | undefined {
	return severity[id];
}
