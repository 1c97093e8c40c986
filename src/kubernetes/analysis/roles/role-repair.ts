import * as v from 'valibot';
import { t } from '../../../base/localize.ts';
import type { DeniedRequest } from '../../../model/action.ts';
import {
	roleRuleShape,
	roleSubjectShape,
	type ObjectChange,
	type RoleRule,
} from '../../../model/changes/object-change.ts';
import type { Facts } from '../../../model/facts.ts';
import {
	coversInDetail,
	fieldOf,
	isWhole,
	itemsOf,
	referenceOf,
	textOf,
	type KubeObject,
} from '../../../model/kubernetes.ts';
import { userOf } from '../components/restored-roles.ts';
import { findByName } from '../lookup.ts';
import { isAbout, listLacking } from './rules.ts';
import { listRulesOfAllReleases, listSystemBindings, listSystemRules, type SystemBinding } from './system-roles.ts';

export const roleRepairFacts = ['clusterRoles', 'clusterRoleBindings', 'apiServerVersion', 'kubeadmConfig'] as const;

type RepairFacts = Partial<Pick<Facts, (typeof roleRepairFacts)[number]>>;

export interface RoleRepair {
	/** Those of the role come first. */
	readonly changes: readonly ObjectChange[];
	/** Someone may have changed the objects on purpose, or the binding would grant more than the default rules. */
	readonly needsReview: boolean;
}

const apiVersion = 'rbac.authorization.k8s.io/v1';

/** The API server does not restore such a role or binding when it starts. */
export function isProtectedRole({ metadata }: KubeObject): boolean {
	return metadata.annotations?.['rbac.authorization.kubernetes.io/autoupdate'] === 'false';
}

/** What gives a component a request back that its default role allows. Undefined if the role and its binding are not the reason. */
export function findRoleRepair(request: DeniedRequest, facts: RepairFacts): RoleRepair | undefined {
	const { clusterRoles, clusterRoleBindings, apiServerVersion, kubeadmConfig } = facts;
	const minor = apiServerVersion?.minor ?? NaN;
	const system = listSystemBindings(minor).find(
		({ role, subject, origin }) =>
			userOf(subject) === request.user &&
			(origin === 'kubernetes' || kubeadmConfig?.config !== undefined) &&
			listSystemRules(role, minor).some(rule => isAbout(rule, request)),
	);
	if (!system || !clusterRoles || !clusterRoleBindings || ![clusterRoles, clusterRoleBindings].every(isComplete)) {
		return undefined;
	}
	const role = findByName(clusterRoles, undefined, system.role);
	const binding = findByName(clusterRoleBindings, undefined, system.name);
	const isBound = clusterRoleBindings.objects.some(
		each =>
			textOf(each, 'roleRef', 'name') === system.role &&
			itemsOf(each, 'subjects').some(subject => userOf(subject) === request.user),
	);
	// The role of a binding cannot be changed.
	const isTaken = !isBound && binding !== undefined && textOf(binding, 'roleRef', 'name') !== system.role;
	const changes = [...repairRole(system.role, role, request, minor), ...(isBound ? [] : [bind(system, binding)])];
	if (changes.length === 0 || isTaken || fieldOf(role, 'aggregationRule') !== undefined) {
		return undefined;
	}
	const hasMore = listLacking(rulesOf(role), listRulesOfAllReleases(system.role)).length > 0;
	const isProtected = [role, binding].some(each => each && isProtectedRole(each));
	return { changes, needsReview: isProtected || (!isBound && hasMore) };
}

function isComplete(listing: Facts['clusterRoles']): boolean {
	return listing.served && !listing.cached && coversInDetail(listing) && listing.objects.every(isWhole);
}

function rulesOf(role: KubeObject | undefined): RoleRule[] {
	return itemsOf(role, 'rules').flatMap(rule => (v.is(roleRuleShape, rule) ? [rule] : []));
}

/** Adds all missing rules, because the component would be denied the next one a moment later. */
function repairRole(name: string, role: KubeObject | undefined, request: DeniedRequest, minor: number): ObjectChange[] {
	const rules = listSystemRules(name, minor);
	if (!role) {
		return [{ kind: 'create-role', object: { apiVersion, kind: 'ClusterRole', name }, rules }];
	}
	const present = rulesOf(role);
	const added = listLacking(rules, present);
	return added.some(rule => isAbout(rule, request))
		? [{ kind: 'add-rules', object: referenceOf(role), uid: role.metadata.uid, present, added }]
		: [];
}

export function createBinding({ name, role, subject }: Omit<SystemBinding, 'origin'>): ObjectChange {
	return {
		kind: 'create-binding',
		object: { apiVersion, kind: 'ClusterRoleBinding', name },
		role,
		subjects: [subject],
	};
}

function bind(system: SystemBinding, binding: KubeObject | undefined): ObjectChange {
	if (!binding) {
		return createBinding(system);
	}
	const present = itemsOf(binding, 'subjects').flatMap(each => (v.is(roleSubjectShape, each) ? [each] : []));
	return {
		kind: 'add-subject',
		object: referenceOf(binding),
		uid: binding.metadata.uid,
		present,
		subject: system.subject,
	};
}

/** What a change of a repair cures. */
export function describeRoleFault(change: ObjectChange): string {
	const { kind, name } = change.object;
	if (change.kind === 'add-subject') {
		return t('the ClusterRoleBinding {0} does not list {1}', name, change.subject.name);
	}
	return change.kind === 'add-rules'
		? t('the ClusterRole {0} lacks some of its rules', name)
		: t('the {0} {1} does not exist', kind, name);
}
