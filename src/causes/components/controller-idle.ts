import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { cause } from '../../engine/cause.ts';
import { manual, type Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { backendOf } from '../../kubernetes/analysis/backends.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { lookUp, namedOf } from '../../kubernetes/analysis/lookup.ts';
import { flagAnchor } from '../../kubernetes/analysis/problem.ts';
import { isPodReady } from '../../kubernetes/analysis/recovery.ts';
import {
	createBinding,
	describeRoleFault,
	findRoleRepair,
	roleRepairFacts,
} from '../../kubernetes/analysis/roles/role-repair.ts';
import { inNamespace } from '../../kubernetes/analysis/selectors.ts';
import { deploymentsWithoutPods, isUnobserved } from '../../kubernetes/analysis/workloads/silent-workloads.ts';
import { objectChangeStep, withoutChanges, withRetry } from '../../kubernetes/steps/change-steps.ts';
import { listRoleSteps } from '../../kubernetes/steps/role-steps.ts';
import { covers, textOf, type KubeObject } from '../../model/kubernetes.ts';

/** Objects that wait for the controller of `kind`. */
interface UndoneWork {
	readonly kind: string;
	/** What it has to create. */
	readonly resource: string;
	readonly idle: readonly KubeObject[];
	readonly effect: string;
}

/** The controller manager runs, but Deployments get no pods, or Services with ready pods get no endpoints. */
export default cause({
	id: 'kubernetes/controller-idle',
	title: 'Not creating its objects',
	needs: ['now'],
	uses: [...dependencyFacts, ...roleRepairFacts],
	acceptsPartial: true,
	explains: [...dependentChecks, 'host/error-recurs', 'kubernetes/api-access-fails'],
	isFallback: true,
	*find(facts, findings) {
		const work = findMissingPods(facts) ?? findMissingEndpoints(facts, findings);
		if (!work) {
			return;
		}
		const { kind, idle, effect } = work;
		const { findings: explains, links } = dependentsOf(facts, findings, idle);
		const controller = kind.toLowerCase();
		const lost = findLostPermission(work, facts);
		const inspect = manual(
			t(
				'Search the log of kube-controller-manager for "{0}", and check its flag --controllers. On a managed cluster, contact the provider.',
				controller,
			),
		);
		const anchor = flagAnchor('kube-controller-manager', 'controllers');
		const sign = explains.find(({ check }) => check === 'kubernetes/pods-not-created');
		yield {
			...(lost && { variant: { fault: 'permission-denied' } }),
			about: t('{0} controller', kind),
			effect,
			because: lost
				? t('the {0} controller has lost its permissions: {1}', kind, lost.reason)
				: t('the {0} controller in kube-controller-manager is not creating them', kind),
			evidence: sign ? [sign.message, ...links] : links,
			action: lost ? withRetry(lost.steps, facts, idle.map(namedOf), facts.now) : [inspect],
			impact: 'workloads',
			layer: 'controllers',
			isFallback: !lost,
			isProved: lost !== undefined,
			misses: kind === 'EndpointSlice' && !lost ? [{ program: 'kube-controller-manager' }] : [],
			...(!lost && { anchor }),
			explains: [...explains, ...(lost ? findings.filter(isOfManager) : [])],
		};
	},
});

/** Without a known version, only a missing binding shows, and a person decides. */
function findLostPermission(
	{ kind, resource }: UndoneWork,
	facts: Partial<Facts>,
): { readonly reason: string; readonly steps: readonly Step[] } | undefined {
	const name = `${kind.toLowerCase()}-controller`;
	const repair = findRoleRepair({ user: `system:serviceaccount:kube-system:${name}`, verb: 'create', resource }, facts);
	if (repair) {
		return { reason: allNamesOf(repair.changes.map(describeRoleFault)), steps: listRoleSteps(repair) };
	}
	const role = `system:controller:${name}`;
	const bindings = facts.clusterRoleBindings?.objects.map(({ metadata }) => metadata.name) ?? [];
	const isUnbound =
		covers(facts.clusterRoleBindings) &&
		bindings.some(each => each.startsWith('system:controller:')) &&
		!bindings.includes(role);
	const change = createBinding({
		name: role,
		role,
		subject: { kind: 'ServiceAccount', namespace: 'kube-system', name },
	});
	return isUnbound
		? { reason: describeRoleFault(change), steps: [withoutChanges(objectChangeStep(change))] }
		: undefined;
}

function findMissingPods(facts: Partial<Facts> & Pick<Facts, 'now'>): UndoneWork | undefined {
	const idle = deploymentsWithoutPods(facts, facts.now);
	if (idle.length === 0) {
		return undefined;
	}
	return {
		...(idle.some(isUnobserved)
			? { kind: 'Deployment', resource: 'replicasets' }
			: { kind: 'ReplicaSet', resource: 'pods' }),
		idle,
		effect: t('Pods of {0} are missing', workloadsInWords(idle.map(namedOf))),
	};
}

/** Quorum default. */
const observedMs = 30_000;

/** The controller gives each Service with a selector an EndpointSlice, even if the selector or a port is wrong. */
function findMissingEndpoints(
	facts: Partial<Facts> & Pick<Facts, 'now'>,
	findings: readonly Finding[],
): UndoneWork | undefined {
	const { endpointSlices, now } = facts;
	const lacksSlice = ({ metadata: { namespace, name, creationTimestamp = '' } }: KubeObject): boolean =>
		covers(endpointSlices, namespace) &&
		now - Date.parse(creationTimestamp) > observedMs &&
		inNamespace(endpointSlices?.objects ?? [], namespace).every(
			slice => textOf(slice, 'metadata', 'labels', 'kubernetes.io/service-name') !== name,
		);
	const idle = findings
		.filter(({ check }) => check === 'kubernetes/service-without-endpoints')
		.flatMap(({ subject }) => (subject.kind === 'object' && lookUp(facts, { ...subject, kind: 'Service' })) || [])
		.filter(service => lacksSlice(service) && backendOf(facts, service).pods.some(isPodReady));
	// Without any slice of this controller, nothing shows that the cluster has one.
	const isOfController = (slice: KubeObject): boolean =>
		textOf(slice, 'metadata', 'labels', 'endpointslice.kubernetes.io/managed-by') === 'endpointslice-controller.k8s.io';
	if (idle.length === 0 || !endpointSlices?.objects.some(isOfController)) {
		return undefined;
	}
	return {
		kind: 'EndpointSlice',
		resource: 'endpointslices',
		idle,
		effect: t('The endpoints of {0} are missing', workloadsInWords(idle.map(namedOf))),
	};
}

function isOfManager({ data }: Finding): boolean {
	return data?.['component'] === 'kube-controller-manager';
}
