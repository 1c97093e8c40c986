import type { FactName, Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { Layer } from '../../model/layer.ts';
import type { StateGroup, StateItem } from '../../model/states/kept-state.ts';
import type { PutBack } from '../../model/states/suspect-change.ts';
import type { DescribedField } from './field-differences.ts';

/** What members, hosts or an API server show of the things that people set, and what a difference in them means. */
export interface StateSource {
	readonly name: StateGroup['source'];
	/** `readAt` gives the time of a fact; undefined if that is not known, so that the fact cannot be used. */
	readGroups(facts: Partial<Facts>, readAt: ReadAt): Generator<void, StateGroup[]>;
	/** The differences from what the cluster itself remembers of the things that fail. */
	listRevisions?(facts: Partial<Facts>, failing: Failing): Difference[];
	/** Undefined if nothing that matters differs. */
	describe(difference: Difference, facts: Partial<Facts>): Described | undefined;
	/** Returns the function that says how closely what fails depends on the subject of a difference. */
	relate(facts: Partial<Facts>, failing: Failing): (difference: Difference) => Closeness;
	proposePutBack?(difference: Difference, facts: Partial<Facts>): PutBack | undefined;
}

/** The search for changes reads these, also if no check does. */
export const factsOfChanges: readonly FactName[] = [
	'controllerRevisions',
	'limitRanges',
	'flowSchemas',
	'priorityLevels',
];

export type ReadAt = (fact: keyof Facts) => number | undefined;

/** An item in two states. It is missing on one side if it was created or deleted. */
export interface Difference {
	readonly source: StateGroup['source'];
	readonly node?: string | undefined;
	readonly before?: StateItem | undefined;
	readonly after?: StateItem | undefined;
	/** Either of the two, the present one if it exists. */
	readonly item: StateItem;
	/** It was still as `before` at this time. */
	readonly since: number;
}

export interface Described {
	/** Such as "Service kube-system/kube-dns". */
	readonly subject: string;
	readonly fields: readonly DescribedField[];
	/** What happened, if the subject with its fields would not say it. `hosts` names those that have the change. */
	readonly toClauses?: ((hosts: string) => readonly string[]) | undefined;
	/** Clusters have such changes every day: scaling, restarts, new applications, renewed certificates. */
	readonly isRoutine: boolean;
}

interface BrokenPart {
	readonly component: string;
	readonly node?: string | undefined;
	readonly layer: Layer;
}

/** The fault for which changes are ranked. */
export interface Failing {
	readonly findings: readonly Finding[];
	/** What is broken, the lowest layer first, and the time of its first symptom. */
	readonly trouble: { readonly parts: readonly BrokenPart[]; readonly since: number | undefined };
	/** What the report says about it, with the errors that it quotes. */
	readonly text: string;
}

/** From the loosest. `shared`: everything in its cluster, namespace or node depends on it. `own`: it fails itself, or an error names it. */
export const closenesses = ['none', 'shared', 'needed', 'own'] as const;
export type Closeness = (typeof closenesses)[number];

export function closestOf(all: readonly Closeness[]): Closeness {
	return closenesses.findLast(each => all.includes(each)) ?? 'none';
}

/** Whether the text has this name whole, and not as a part of a longer name or path. */
export function mentions(text: string, name: string): boolean {
	const parts = text.split(name);
	return parts.slice(1).some((rest, index) => !/^[\w-]/.test(rest) && !/[\w-]$/.test(parts[index]?.slice(-1) ?? ''));
}
