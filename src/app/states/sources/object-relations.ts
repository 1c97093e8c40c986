import { keyOf, lookUp, namedOf, topWorkload, type Named } from '../../../kubernetes/analysis/lookup.ts';
import { kindAndName } from '../../../kubernetes/analysis/managers/manager-words.ts';
import { nodeNameOf } from '../../../kubernetes/analysis/pods.ts';
import { listReferences } from '../../../kubernetes/analysis/references.ts';
import { dependsOn } from '../../../model/dependencies/programs.ts';
import type { Facts } from '../../../model/facts.ts';
import { fieldOf, itemsOf, textOf, type Json, type ObjectReference } from '../../../model/kubernetes.ts';
import { mentions, type Closeness, type Difference, type Failing } from '../state-source.ts';

/** Each request, or each pod, passes through these. */
const ofCluster = /^(?:\w+WebhookConfiguration|APIService|FlowSchema|PriorityLevelConfiguration)$/;
/** They act on all pods of their namespace, or are what these pods call. */
const ofNamespace = /^(?:NetworkPolicy|ResourceQuota|LimitRange|Service)$/;

/** A cluster can have a fault in each of its workloads. */
const maxFindings = 200;

export function isSystemObject({ namespace, name }: ObjectReference): boolean {
	return namespace === undefined
		? /^(?:system|kubeadm):/.test(name)
		: /^kube-(?:system|public|flannel)$/.test(namespace);
}

/** The objects that fail, each as what a user has deployed. */
export function listFailingObjects(facts: Partial<Facts>, { findings }: Failing): Named[] {
	const named = findings
		.slice(0, maxFindings)
		.flatMap(({ subject }) =>
			subject.kind === 'object' ? topWorkload(facts, { ...subject, kind: subject.kindName }) : [],
		);
	return [...new Map(named.map(each => [keyOf(each), namedOf(each)])).values()];
}

export function relateObjects(facts: Partial<Facts>, failing: Failing): (difference: Difference) => Closeness {
	const { text, trouble } = failing;
	const objects = listFailingObjects(facts, failing);
	const own = new Set(objects.map(keyOf));
	const namespaces = new Set(objects.flatMap(({ namespace }) => namespace ?? []));
	const needed = new Set([
		...objects.flatMap(each => listReferences(findPodSpec(facts, each), each.namespace).map(keyOf)),
		...[...namespaces].map(name => keyOf({ kind: 'Namespace', name })),
		...listNodesOfPods(facts, failing).map(name => keyOf({ kind: 'Node', name })),
	]);
	const isUser = (subject: Json): boolean => {
		const [kind = '', namespace, name = ''] = ['kind', 'namespace', 'name'].map(field => textOf(subject, field));
		const user = namespace === undefined ? name : `system:serviceaccount:${namespace}:${name}`;
		return needed.has(keyOf({ kind, namespace, name })) || (user.includes(':') && mentions(text, user));
	};
	const bindings = [facts.roleBindings, facts.clusterRoleBindings].flatMap(list => list?.objects ?? []);
	const roles = new Set(
		bindings.filter(each => itemsOf(each, 'subjects').some(isUser)).map(each => textOf(each, 'roleRef', 'name')),
	);
	const isBelowApi = ['host', 'runtime', 'etcd'].includes(trouble.parts[0]?.layer ?? '');
	return ({ item, before }) => {
		const { object, components: [program = ''] = [] } = item;
		if (!object) {
			const parts = trouble.parts.filter(({ component }) => dependsOn(component, program));
			return parts.some(({ component, node }) => item.name === `${component} ${node}`) ? 'own' : 'shared';
		}
		const { kind, namespace, name } = object;
		// No object stops etcd or what is below it.
		if (isBelowApi) {
			return 'none';
		}
		if (own.has(item.name) || isNamedIn(text, object)) {
			return 'own';
		}
		const grants = kind.endsWith('Role') ? roles.has(name) : itemsOf(before?.content, 'subjects').some(isUser);
		const isBeside = namespace !== undefined && namespaces.has(namespace);
		if (needed.has(item.name) || grants || (isBeside && ofNamespace.test(kind))) {
			return 'needed';
		}
		const isWorkload = fieldOf(item.content, 'spec', 'template') !== undefined;
		return isSystemObject(object) || ofCluster.test(kind) || (isBeside && isWorkload) ? 'shared' : 'none';
	};
}

function isNamedIn(text: string, object: ObjectReference): boolean {
	const { kind, namespace, name } = object;
	const spellings = [
		kindAndName(object),
		keyOf(object),
		`${kind} ${name}`,
		`${kind.toLowerCase()} "${name}"`,
		...(kind === 'Service' ? [`${name}.${namespace}`] : []),
	];
	return text.includes(name) && spellings.some(each => mentions(text, each));
}

function findPodSpec(facts: Partial<Facts>, named: Named): Json | undefined {
	const spec = fieldOf(lookUp(facts, named), 'spec');
	return fieldOf(spec, 'jobTemplate', 'spec', 'template', 'spec') ?? fieldOf(spec, 'template', 'spec') ?? spec;
}

/** A pod that waits for a node can be kept from each of them. */
function listNodesOfPods(facts: Partial<Facts>, { findings }: Failing): string[] {
	if (findings.some(({ check }) => check === 'kubernetes/pod-unschedulable')) {
		return facts.nodes?.objects.map(({ metadata }) => metadata.name) ?? [];
	}
	return findings.slice(0, maxFindings).flatMap(({ subject, pods = [] }) => {
		const namespace = subject.kind === 'object' ? subject.namespace : undefined;
		const found = pods.slice(0, 10).flatMap(name => lookUp(facts, { kind: 'Pod', namespace, name }) ?? []);
		return found.flatMap(pod => nodeNameOf(pod) ?? []);
	});
}
