import type { RoleRule, RoleSubject } from '../../../model/changes/object-change.ts';
import { listLacking } from './rules.ts';
import data from './system-roles.json' with { type: 'json' };

/** A ClusterRoleBinding that the API server or kubeadm creates for a component. */
export interface SystemBinding {
	readonly name: string;
	readonly role: string;
	readonly subject: RoleSubject;
	/** `kubernetes` or `kubeadm` */
	readonly origin: string;
}

interface Row {
	readonly minors: readonly number[];
}

/** Written by `scripts/update-kubernetes.ts`. */
const table: {
	readonly origins: Readonly<Record<string, string>>;
	readonly bindings: readonly (Row & SystemBinding)[];
	readonly rules: readonly (Row & { readonly role: string; readonly rule: RoleRule })[];
} = data;

const knownMinors = Object.keys(table.origins).map(Number);

/** A release between two known ones has what both of them have. Nothing is known of an older or a newer one. */
function findNeighbors(minor: number): [number, number] {
	return [knownMinors.findLast(each => each <= minor) ?? NaN, knownMinors.find(each => each >= minor) ?? NaN];
}

export function listSystemBindings(minor: number): SystemBinding[] {
	return table.bindings.filter(({ minors }) => findNeighbors(minor).every(each => minors.includes(each)));
}

export function listSystemRules(role: string, minor: number): RoleRule[] {
	const [older = [], newer = []] = findNeighbors(minor).map(each =>
		table.rules.filter(row => row.role === role && row.minors.includes(each)).map(({ rule }) => rule),
	);
	const removedSince = listLacking(older, newer);
	return removedSince.length === 0 ? older : listLacking(older, removedSince);
}

/** An upgrade removes no rule from a role. */
export function listRulesOfAllReleases(role: string): RoleRule[] {
	return table.rules.filter(row => row.role === role).map(({ rule }) => rule);
}
