import type { RoleRule } from '../../../model/changes/object-change.ts';

function has(list: readonly string[] | undefined, wanted: string): boolean {
	return list?.some(each => each === wanted || each === '*') === true;
}

/** Whether a rule has this verb and resource, in any group and for any name. */
export function isAbout(
	{ verbs, resources }: RoleRule,
	{ verb, resource }: { readonly verb: string; readonly resource: string },
): boolean {
	return has(verbs, verb) && has(resources, resource);
}

/** The parts of `wanted` that `present` does not allow. Resources that lack the same verbs stay in one rule. */
export function listLacking(wanted: readonly RoleRule[], present: readonly RoleRule[]): RoleRule[] {
	return wanted.flatMap(rule => {
		const field = rule.resources ? 'resources' : 'nonResourceURLs';
		const isAllowed = (verb: string, target: string): boolean =>
			(rule.apiGroups ?? [undefined]).every(group =>
				present.some(
					each =>
						has(each.verbs, verb) &&
						has(each[field], target) &&
						(group === undefined || has(each.apiGroups, group)) &&
						(!each.resourceNames || rule.resourceNames?.every(name => each.resourceNames?.includes(name))),
				),
			);
		const byVerbs = Map.groupBy(rule[field] ?? [], target =>
			rule.verbs.filter(verb => !isAllowed(verb, target)).join(),
		);
		return [...byVerbs].flatMap(([verbs, targets]) =>
			verbs === '' ? [] : [{ ...rule, verbs: verbs.split(','), [field]: targets }],
		);
	});
}
