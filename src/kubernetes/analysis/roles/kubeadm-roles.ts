import * as v from 'valibot';
import {
	roleRuleShape,
	roleSubjectShape,
	type ObjectChange,
	type RoleRule,
	type RoleSubject,
} from '../../../model/changes/object-change.ts';
import type { Facts } from '../../../model/facts.ts';
import { itemsOf, textOf, type KubeObject, type ObjectReference } from '../../../model/kubernetes.ts';
import { findByName } from '../lookup.ts';
import data from './kubeadm-roles.json' with { type: 'json' };
import { listLacking } from './rules.ts';
import { listSystemBindings } from './system-roles.ts';

/** A role or a binding with which kubeadm lets nodes join and renew their certificates. */
interface KubeadmRole extends Omit<ObjectReference, 'apiVersion'> {
	readonly rules?: readonly RoleRule[];
	readonly role?: string;
	readonly subjects?: readonly RoleSubject[];
}

/** Written by `scripts/update-kubernetes.ts`. */
const table: readonly KubeadmRole[] = data;

export const kubeadmRoleFacts = ['roles', 'roleBindings', 'clusterRoles', 'clusterRoleBindings'] as const;

type RoleFacts = Pick<Facts, (typeof kubeadmRoleFacts)[number] | 'apiServerVersion'>;

const lists = {
	Role: 'roles',
	RoleBinding: 'roleBindings',
	ClusterRole: 'clusterRoles',
	ClusterRoleBinding: 'clusterRoleBindings',
} as const;

/** The manual of kubeadm describes how to delete these, to end anonymous discovery and the approval of new nodes. */
export function isOptionalForKubeadm({ name }: Pick<ObjectReference, 'name'>): boolean {
	return name === 'kubeadm:bootstrap-signer-clusterinfo' || name === 'kubeadm:node-autoapprove-bootstrap';
}

function find(facts: RoleFacts, { kind, namespace, name }: KubeadmRole): KubeObject | undefined {
	const fact = Object.entries(lists).find(([each]) => each === kind)?.[1];
	return fact && findByName(facts[fact], namespace, name);
}

/** What gives the roles and bindings of kubeadm their content back. Undefined unless kubeadm of a known release has created most of them. */
export function listKubeadmRepairs(facts: RoleFacts): ObjectChange[] | undefined {
	const found = table.map(wanted => ({ wanted, present: find(facts, wanted) }));
	const isKnown = listSystemBindings(facts.apiServerVersion.minor).length > 0;
	const isCurrent = kubeadmRoleFacts.every(name => !facts[name].cached);
	if (!isKnown || !isCurrent || 2 * found.filter(({ present }) => present).length <= table.length) {
		return undefined;
	}
	return found.flatMap(({ wanted, present }) => repair(wanted, present));
}

function repair(
	{ rules, role = '', subjects = [], ...named }: KubeadmRole,
	found: KubeObject | undefined,
): ObjectChange[] {
	const object = { apiVersion: 'rbac.authorization.k8s.io/v1', ...named };
	if (!found) {
		return [rules ? { kind: 'create-role', object, rules } : { kind: 'create-binding', object, role, subjects }];
	}
	const { uid } = found.metadata;
	if (rules) {
		const present = itemsOf(found, 'rules').flatMap(rule => (v.is(roleRuleShape, rule) ? [rule] : []));
		const added = listLacking(rules, present);
		return added.length > 0 ? [{ kind: 'add-rules', object, uid, present, added }] : [];
	}
	// Installers give the tokens of nodes groups of their own, but every kubelet is in `system:nodes`.
	const present = itemsOf(found, 'subjects').flatMap(each => (v.is(roleSubjectShape, each) ? [each] : []));
	const subject = subjects.find(({ name }) => name === 'system:nodes');
	const lacks =
		subject && textOf(found, 'roleRef', 'name') === role && present.every(({ name }) => name !== subject.name);
	return lacks ? [{ kind: 'add-subject', object, uid, present, subject }] : [];
}
