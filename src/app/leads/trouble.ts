import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { layers } from '../../model/layer.ts';
import type { LeadSource, Part } from './lead-source.ts';

/** What is broken. */
export interface Trouble {
	/** Lowest first. */
	readonly parts: readonly Part[];
	/** The first of them, and those that fail in the same way on other nodes. */
	readonly lowest: readonly Part[];
	/** The nodes of `lowest`; empty if nothing points to a node. */
	readonly suspects: readonly string[];
	/** The time of the earliest symptom of `lowest`; missing if none has a time. */
	readonly since: number | undefined;
}

export function findTrouble(
	facts: Partial<Facts>,
	findings: readonly Finding[],
	sources: readonly LeadSource[],
): Trouble {
	const seen = sources.flatMap(source => source.findParts(facts, findings));
	const located = new Set(seen.flatMap(({ component, node }) => (node === undefined ? [] : [component])));
	const observed = seen.filter(({ isObserved }) => isObserved);
	const isOutdated = ({ component, node }: Part): boolean =>
		observed.some(each => each.node === node) &&
		!observed.some(each => each.node === node && each.component === component);
	const known = seen.filter(part => (part.node === undefined ? !located.has(part.component) : !isOutdated(part)));
	const parts = [...Map.groupBy(known, ({ component, node }) => `${component} ${node}`).values()]
		.flatMap(joinParts)
		.sort((a, b) => rank(a) - rank(b));
	const [first] = parts;
	const lowest = parts.filter(
		each => first && rank(each) === rank(first) && (each.component === first.component || each.layer === 'workloads'),
	);
	const nodes = [...new Set(lowest.map(({ node }) => node))];
	// Pods say something about their node only if several fail, and all of them there.
	const isOfNodes = first?.layer !== 'workloads' || (nodes.length === 1 && lowest.length > 1);
	return {
		parts,
		lowest,
		suspects: isOfNodes ? nodes.filter(node => node !== undefined) : [],
		since: findEarliest(lowest.filter(each => each.component === first?.component).map(({ since }) => since)),
	};
}

function rank({ layer, isDown }: Part): number {
	return layers.indexOf(layer) * 2 + (isDown ? 0 : 1);
}

function joinParts(alike: readonly Part[]): Part[] {
	return alike.slice(0, 1).map(first => ({
		...first,
		isDown: alike.some(({ isDown }) => isDown),
		since: findEarliest(alike.map(({ since }) => since)),
		object: alike.find(({ object }) => object)?.object,
	}));
}

export function findEarliest(times: readonly (number | undefined)[]): number | undefined {
	const known = times.filter((time): time is number => time !== undefined && time > 0);
	return known.length > 0 ? Math.min(...known) : undefined;
}
