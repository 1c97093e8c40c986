import { t } from '../base/localize.ts';
import { kubectl, manual, type DeniedRequest, type ManualStep } from '../model/action.ts';

/** A request of a part of Kubernetes that its built-in role should allow. */
export interface Denial extends DeniedRequest {
	readonly role: string;
}

/** Only built-in groups: the garbage collector and others also try custom resources, for which they have no role. */
const denied =
	/User \\{0,3}"(system:[\w:-]{1,120})\\{0,3}" cannot (\w{1,20}) resource \\{0,3}"([\w/]{1,60})\\{0,3}" in API group \\{0,3}"(?:apps|batch|policy|(?:discovery|coordination)\.k8s\.io)?\\{0,3}"/;

/** The scheduler does not start without them, and has a second role for volumes. */
const deniedClasses =
	/User \\{0,3}"system:kube-scheduler\\{0,3}" cannot (list|watch) resource \\{0,3}"storageclasses\b/;

/** Source: the bootstrap policy of Kubernetes, and the add-ons of kubeadm. */
const roles: ReadonlyMap<string, string> = new Map([
	['kube-scheduler', 'system:kube-scheduler'],
	['kube-controller-manager', 'system:kube-controller-manager'],
	['kube-proxy', 'system:node-proxier'],
	['coredns', 'system:coredns'],
]);

/** Undefined unless the API server denies `program` itself, or one of its controllers. */
export function readDenial(line: string, program: string): Denial | undefined {
	const [, ofClasses] = (program === 'kube-scheduler' && deniedClasses.exec(line)) || [];
	if (ofClasses !== undefined) {
		return {
			user: 'system:kube-scheduler',
			verb: ofClasses,
			resource: 'storageclasses',
			role: 'system:volume-scheduler',
		};
	}
	// A webhook can quote the denial of its own account. That ConfigMap has a Role of its own.
	const isOfOther = line.includes('webhook') || line.includes('extension-apiserver-authentication');
	const [, user = '', verb = '', resource = ''] = (isOfOther ? undefined : denied.exec(line)) ?? [];
	const name = user.replace(/^system:(?:serviceaccount:kube-system:)?/, '');
	if (program === 'kube-controller-manager' && /^[\w-]+-controller$/.test(name)) {
		return { user, verb, resource, role: `system:controller:${name}` };
	}
	const role = name === program ? roles.get(program) : undefined;
	return role === undefined ? undefined : { user, verb, resource, role };
}

export function describeDenial({ user, verb, resource, role }: Denial): string {
	return t('{0} may not {1} {2}, which the ClusterRole {3} should allow', user, verb, resource, role);
}

/** One step for the whole cluster. */
export function restoreRole({ role, user, verb, resource }: Denial): ManualStep {
	const text = t(
		'Check that the ClusterRole {0} has its rules, and that a ClusterRoleBinding gives it to {1}. Restore what is missing from a cluster of the same version.',
		role,
		user,
	);
	const calls = [
		kubectl('get', 'clusterrole', role, '--output=yaml'),
		kubectl('get', 'clusterrolebindings', '--output=wide'),
	];
	return manual(text, { calls, denied: { user, verb, resource } });
}
