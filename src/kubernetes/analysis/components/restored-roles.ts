import type { Denial } from '../../../logs/denial.ts';
import type { Facts } from '../../../model/facts.ts';
import { itemsOf, textOf, type Json, type KubeObject } from '../../../model/kubernetes.ts';

export const roleFacts = ['clusterRoles', 'clusterRoleBindings'] as const;

export type RoleFacts = Partial<Pick<Facts, (typeof roleFacts)[number]>>;

/** The times of objects are whole seconds, and an API server needs a moment to use a new rule. */
const takesEffectMs = 2000;

/** Whether the role and a binding allow the request, and one of them has changed since it was last denied. */
export function isRestored(
	denial: Denial,
	deniedAt: number,
	{ clusterRoles, clusterRoleBindings }: RoleFacts,
): boolean {
	const role = clusterRoles?.objects.find(({ metadata }) => metadata.name === denial.role);
	if (!role || !itemsOf(role, 'rules').some(rule => allows(rule, denial))) {
		return false;
	}
	return (clusterRoleBindings?.objects ?? [])
		.filter(binding => textOf(binding, 'roleRef', 'name') === denial.role)
		.filter(binding => itemsOf(binding, 'subjects').some(subject => userOf(subject) === denial.user))
		.some(binding => Math.max(findChangeTime(role), findChangeTime(binding)) + takesEffectMs > deniedAt);
}

function allows(rule: Json, { verb, resource }: Denial): boolean {
	const has = (field: string, wanted: string): boolean =>
		itemsOf(rule, field).some(each => each === wanted || each === '*');
	return has('verbs', verb) && has('resources', resource);
}

export function userOf(subject: Json): string | undefined {
	const name = textOf(subject, 'name');
	return textOf(subject, 'kind') === 'ServiceAccount'
		? `system:serviceaccount:${textOf(subject, 'namespace')}:${name}`
		: name;
}

function findChangeTime({ metadata }: KubeObject): number {
	return Date.parse(metadata.lastChange?.time ?? metadata.creationTimestamp ?? '') || 0;
}
