import { memoize } from '../../base/memoize.ts';
import { groupOf } from '../../model/anchor.ts';
import type { Facts } from '../../model/facts.ts';
import type { Anchor, Problem, Subject } from '../../model/finding.ts';
import { objectLabel, referenceOf, type KubeObject, type ObjectReference } from '../../model/kubernetes.ts';
import { resourceNames } from '../../model/kubernetes-resources.ts';
import { etcdPodsIn } from './etcd/etcd-pods.ts';
import { controlPlanePods, flagsOf, nodeNameOf } from './pods.ts';
import { findByName } from './lookup.ts';

type CollectedFacts = Partial<Facts>;

/** The object in the facts that has the setting of a problem, or else the one that the problem is about. */
export function objectOfProblem(
	{ anchor, subject }: Pick<Problem, 'anchor' | 'subject'>,
	facts: CollectedFacts,
): KubeObject | undefined {
	return (anchor && objectOfAnchor(anchor, subject, facts)) ?? objectOfSubject(subject, facts);
}

export function objectIn(facts: CollectedFacts, reference: ObjectReference): KubeObject | undefined {
	return findObject(facts, groupOf(reference.apiVersion), reference);
}

/** By name, or by client URL if the name is not known. */
export function podOfMember(name: string | undefined, endpoint: string, facts: CollectedFacts): KubeObject | undefined {
	const pod = membersOf(facts).find(each => (name ? each.memberName === name : each.clientUrl === endpoint));
	return pod && objectIn(facts, { apiVersion: 'v1', kind: 'Pod', namespace: pod.namespace, name: pod.name });
}

const membersOf = memoize((facts: CollectedFacts) => etcdPodsIn(facts.pods?.objects ?? []));

function findObject(
	facts: CollectedFacts,
	group: string,
	named: Omit<ObjectReference, 'apiVersion'>,
): KubeObject | undefined {
	const { lists, others } = indexObjects(facts);
	const own = lists.get(`${group} ${named.kind}`) ?? [];
	const listed = own.map(list => findByName(list, named.namespace, named.name)).findLast(each => each !== undefined);
	return others.get(keyOf(group, named)) ?? listed;
}

/** Each poll has new facts with the same large lists, so this reads only the first object of a list, which has one kind. */
const indexObjects = memoize((facts: CollectedFacts) => {
	const lists = Map.groupBy(
		resourceNames.flatMap(name => facts[name] ?? []),
		({ objects: [first] }) => first && `${groupOf(first.apiVersion)} ${first.kind}`,
	);
	const others = [...(facts.clusterApiReferences?.objects ?? []), ...kubeadmConfigOf(facts)];
	return { lists, others: new Map(others.map(each => [keyOf(groupOf(each.apiVersion), referenceOf(each)), each])) };
});

/** The facts have the fields of this ConfigMap by their paths, not its text. */
function kubeadmConfigOf({ kubeadmConfig }: CollectedFacts): KubeObject[] {
	const fields = kubeadmConfig?.config?.fields;
	const metadata = { name: 'kubeadm-config', namespace: 'kube-system', uid: '' };
	return fields ? [{ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { ClusterConfiguration: fields } }] : [];
}

function keyOf(group: string, reference: Omit<ObjectReference, 'apiVersion'>): string {
	return `${group} ${objectLabel({ ...reference, apiVersion: '' })}`;
}

function objectOfSubject(subject: Subject, facts: CollectedFacts): KubeObject | undefined {
	switch (subject.kind) {
		case 'object':
			return objectIn(facts, { ...subject, kind: subject.kindName });
		case 'member':
			return podOfMember(subject.name, subject.endpoint, facts);
		default:
			return undefined;
	}
}

function objectOfAnchor(anchor: Anchor, subject: Subject, facts: CollectedFacts): KubeObject | undefined {
	if (anchor.kind === 'object-field') {
		return findObject(facts, anchor.group, { ...anchor, kind: anchor.kindName });
	}
	if (anchor.kind !== 'flag' && anchor.kind !== 'image') {
		return undefined;
	}
	const pods = controlPlanePods(facts.pods?.objects ?? [], anchor.component);
	if (anchor.member !== undefined) {
		return anchor.component === 'etcd'
			? podOfMember(anchor.member, '', facts)
			: pods.find(pod => nodeNameOf(pod) === anchor.member);
	}
	const about = objectOfSubject(subject, facts);
	if (about && ['Pod', 'Node'].includes(about.kind)) {
		return pods.find(pod => pod === about || nodeNameOf(pod) === about.metadata.name);
	}
	const named = anchor.kind === 'flag' ? anchor.document : undefined;
	const flags = anchor.kind === 'flag' ? anchor.flags : [];
	return (
		pods.find(({ metadata }) => named === `kube-system/${metadata.name}`) ??
		kubeadmConfigFor(anchor.component, flags, facts) ??
		pods.find(pod => flags.some(flag => flagsOf(pod)[flag] !== undefined)) ??
		pods[0]
	);
}

const kubeadmSections: Readonly<Record<string, string>> = {
	etcd: 'etcd.local',
	'kube-apiserver': 'apiServer',
	'kube-controller-manager': 'controllerManager',
	'kube-scheduler': 'scheduler',
};

/** kubeadm writes the pods again at each upgrade, so its configuration is the source of a flag that it has. */
function kubeadmConfigFor(component: string, flags: readonly string[], facts: CollectedFacts): KubeObject | undefined {
	const fields = facts.kubeadmConfig?.config?.fields ?? {};
	const isSet = flags.some(flag => `${kubeadmSections[component]}.extraArgs.${flag}` in fields);
	return isSet || component === 'kubeadm'
		? objectIn(facts, { apiVersion: 'v1', kind: 'ConfigMap', namespace: 'kube-system', name: 'kubeadm-config' })
		: undefined;
}
