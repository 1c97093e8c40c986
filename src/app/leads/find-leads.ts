import type { LeadFinder } from '../../engine/leads.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { layerHeight } from '../../model/layer.ts';
import type { Lead, LeadItem } from '../../model/shapes/lead-shape.ts';
import { findRecentChanges } from '../recent-changes.ts';
import { listOpenAnomalies } from './account.ts';
import { findDifferences } from './differences.ts';
import type { Change, LeadSource, LoggedError } from './lead-source.ts';
import { toAnomalyItems, toChangeItem, toDifferenceItem, toErrorItem } from './lead-words.ts';
import { findSuspect } from './suspect-setting.ts';
import { findEarliest, findTrouble, type Trouble } from './trouble.ts';

const maxErrors = 2;
export const maxItems = 10;
/** The logs of further parts are not read. */
const maxParts = 10;
/** Beside a cause, older changes only distract. Quorum default. */
const evidenceMs = 600_000;

export function createLeadFinder(facts: Partial<Facts>, sources: readonly LeadSource[]): LeadFinder {
	return {
		findLeads: findings => findLeads(facts, findings, sources),
		compareWithPeers: findings => {
			const items = findLeads(facts, findings, sources).flatMap(lead => lead.items);
			return toLead(
				'difference',
				items.filter(({ peers = [] }) => peers.length > 0),
				item => [item],
			);
		},
		findSuspect: cause => findSuspect(facts, cause, sources),
		findOpenErrors: (explained, leads) => {
			const quoted = leads.flatMap(({ items }) => items.map(({ text }) => text));
			const kinds = [...Map.groupBy(listOpenAnomalies(facts, explained, sources), ({ kind }) => kind).values()];
			const unquoted = kinds.filter(alike => !alike.some(({ line }) => quoted.some(text => text.includes(line))));
			return toLead('error', unquoted, alike => toAnomalyItems(alike, facts.now ?? 0))[0];
		},
		listChanges: findings => {
			const { now = 0 } = facts;
			const trouble = findTrouble(facts, findings, sources);
			const canMatter = (change: Change): boolean =>
				canHaveCaused(change, trouble) && (change.kind !== 'object' || isInvolved(change, trouble, findings));
			const changes = findRecentChanges(facts, trouble, sources, canMatter).filter(
				({ at }) => at > (trouble.since ?? now) - evidenceMs,
			);
			// If the closest change is one of the broken component, those of other parts only distract.
			const telling = changes.filter(({ isOwn }) => isOwn || !changes[0]?.isOwn);
			return toLead('change', telling, each => [toChangeItem(each, trouble.since, now)]);
		},
	};
}

/** A change of a component can break that component and those above it. Everything needs an API server. Nodes that work are left out. */
function canHaveCaused(
	{ kind, layer = 'host', node, components = [] }: Change,
	{ parts, lowest, suspects }: Trouble,
): boolean {
	// A start matters only to peers, such as the other members of etcd.
	if (kind === 'start' && !components.includes(parts[0]?.component ?? 'etcd')) {
		return false;
	}
	if (node !== undefined && suspects.length > 0 && parts.every(part => part.node !== node)) {
		return false;
	}
	// A part of a node that does not even run has not failed because of an object.
	if (
		kind === 'object' &&
		parts[0]?.isObserved &&
		layerHeight(parts[0].layer) <= layerHeight('api-server') &&
		parts[0].isDown
	) {
		return false;
	}
	const height = layerHeight(layer);
	return height <= layerHeight('api-server') || lowest.some(part => height <= layerHeight(part.layer));
}

/**
 * Objects change all the time. Beside a cause, one counts if it is named after the broken component, or if a finding is about it.
 * Findings about objects are only effects of a fault that a host shows.
 */
function isInvolved({ name: label }: Change, { lowest }: Trouble, findings: readonly Finding[]): boolean {
	const name = label.slice(label.lastIndexOf('/') + 1);
	const isSubject = findings.some(({ subject }) => subject.kind === 'object' && subject.name === name);
	return (
		lowest.some(({ component }) => name.includes(component)) ||
		(isSubject && !lowest.some(({ isObserved }) => isObserved))
	);
}

/** The error that recurs, what differs, and what changed. A lead without facts is left out. */
function findLeads(facts: Partial<Facts>, findings: readonly Finding[], sources: readonly LeadSource[]): Lead[] {
	const { now = 0 } = facts;
	const found = findTrouble(facts, findings, sources);
	const errors = findErrors(facts, found, sources);
	const trouble = { ...found, since: dateSymptom(found, errors) };
	// Without the time of a symptom, a start can as well be an effect.
	const changes = findRecentChanges(facts, trouble, sources).filter(
		({ kind }) => kind !== 'start' || trouble.since !== undefined,
	);
	const differences = findDifferences(facts, trouble, sources, { errors: errors.map(({ line }) => line), changes });
	return [
		...toLead('error', errors.slice(0, maxErrors), each => [toErrorItem(each, now)]),
		...toLead('difference', differences, ([first, ...others]) => (first ? [toDifferenceItem(first, others)] : [])),
		...toLead('change', changes, each => [toChangeItem(each, trouble.since, now)]),
	];
}

/** Undefined if no symptom has a time. */
export function findFirstSymptom(
	facts: Partial<Facts>,
	trouble: Trouble,
	sources: readonly LeadSource[],
): number | undefined {
	return dateSymptom(trouble, findErrors(facts, trouble, sources));
}

/** An event also counts the failed probes of a pod's start. So for a pod, the last transition of Ready bounds the trouble. */
function dateSymptom({ since, lowest: [part] }: Trouble, [error]: readonly LoggedError[]): number | undefined {
	const isOfPods = part?.object?.namespace !== undefined && !part.isObserved;
	return isOfPods && since !== undefined ? since : findEarliest([since, error?.first]);
}

function toLead<T>(kind: Lead['kind'], all: readonly T[], toItems: (each: T) => LeadItem[]): Lead[] {
	return all.length === 0 ? [] : [{ kind, items: all.slice(0, maxItems).flatMap(toItems), total: all.length }];
}

/** Those of the lowest part that has any, from the first source that has them. */
function findErrors(facts: Partial<Facts>, { parts }: Trouble, sources: readonly LeadSource[]): LoggedError[] {
	for (const part of parts.slice(0, maxParts)) {
		for (const source of sources) {
			const errors = source.readErrors?.(facts, part) ?? [];
			if (errors.length > 0) {
				return errors.toSorted((a, b) => Number(a.isSymptom ?? false) - Number(b.isSymptom ?? false));
			}
		}
	}
	return [];
}
