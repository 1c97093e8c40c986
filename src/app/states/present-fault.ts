import { once } from '../../base/memoize.ts';
import type { Failure } from '../../engine/failures.ts';
import type { Report } from '../../engine/report.ts';
import type { Facts } from '../../model/facts.ts';
import type { Run } from '../diagnosis.ts';
import { findFirstSymptom } from '../leads/find-leads.ts';
import type { LeadSource } from '../leads/lead-source.ts';
import { findTrouble, type Trouble } from '../leads/trouble.ts';
import type { FoundChange } from './change-words.ts';
import { isNamedBy } from './named-changes.ts';
import { closestOf, type Closeness, type Difference, type Failing } from './state-source.ts';

/** What a change has to do with the failures. */
export interface Relation {
	readonly closeness: Closeness;
	/** The report of one of them names it. */
	readonly isNamed: boolean;
}

/** What the ranking of changes knows of the failures. Most earlier states share one. */
export interface PresentFault {
	readonly failures: readonly Failure[];
	/** The differences from what the cluster itself remembers of the things that fail. */
	readonly revisions: readonly Difference[];
	relate(change: FoundChange): Relation;
	/** Undefined if no symptom has a time. */
	findSymptomTime(): number | undefined;
}

/** Each changed item is looked for in it. */
const maxTextLength = 20_000;
/** The same for the texts of this many failures. */
const maxNaming = 10;

export function describeFault(
	{ report, collected: { facts } }: Run,
	failures: readonly Failure[],
	sources: readonly LeadSource[],
): PresentFault {
	const failing = describeFailing(failures, report, facts, sources);
	const readRelations = once(() => new Map(sources.map(({ states }) => [states.name, states.relate(facts, failing)])));
	return {
		failures,
		revisions: sources.flatMap(({ states }) => states.listRevisions?.(facts, failing) ?? []),
		relate(change) {
			const alike = failures.length === 0 ? [] : change.alike;
			const closeness = closestOf(alike.map(each => readRelations().get(each.source)?.(each) ?? 'none'));
			const isNamed = closeness !== 'none' && failures.slice(0, maxNaming).some(each => isNamedBy(each, change));
			return { closeness, isNamed };
		},
		findSymptomTime: once(() => findFirstSymptom(facts, failing.trouble, sources)),
	};
}

function describeFailing(
	failures: readonly Failure[],
	{ leads = [], anomalies }: Report,
	facts: Partial<Facts>,
	sources: readonly LeadSource[],
): Failing & { readonly trouble: Trouble } {
	const findings = failures.flatMap(failure => failure.findings);
	const errors = [...leads.filter(({ kind }) => kind === 'error'), ...(anomalies ? [anomalies] : [])];
	const texts = [
		...failures.flatMap(({ texts }) => texts),
		...errors.flatMap(({ items }) => items.map(({ text }) => text)),
	];
	return { findings, trouble: findTrouble(facts, findings, sources), text: texts.join('\n').slice(0, maxTextLength) };
}
