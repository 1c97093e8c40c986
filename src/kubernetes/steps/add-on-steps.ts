import { nearest } from '../../base/nearest.ts';
import type { Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { covers, itemsOf, referenceOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { servedServicesOf } from '../analysis/dependency-graph.ts';
import { keyOf, lookUp, namedOf, topWorkload, type Lists, type Named } from '../analysis/lookup.ts';
import { addOns } from '../analysis/upgrade/add-on-changes.ts';
import { followsTemplate, hasReadyTwin } from '../analysis/workloads/bad-rollout.ts';
import { objectChangeStep } from './change-steps.ts';

/** Repairs of CoreDNS and kube-proxy with the values that kubeadm gives them. */
export type AddOnFacts = Lists & Partial<Pick<Facts, 'kubeadmConfig'>>;

const namespace = 'kube-system';
/** Source: `phases/addons/dns` of kubeadm. */
const dnsReplicas = 2;

/** The workload of an add-on that kubeadm has installed, and that can take a change. */
function findAddOn(facts: AddOnFacts, name: string): KubeObject | undefined {
	const addOn = addOns.find(each => each.name === name);
	const fields = facts.kubeadmConfig?.config?.fields;
	const workload = addOn && lookUp(facts, { kind: addOn.kind, namespace, name });
	return workload && fields && fields[addOn.disabledBy] !== 'true' && followsTemplate(workload) ? workload : undefined;
}

/** kubeadm gives these accounts neither annotations nor pull secrets. */
export function restoreAccount(facts: AddOnFacts, account: Named): Step | undefined {
	const { kind, name } = account;
	const workload = kind === 'ServiceAccount' && account.namespace === namespace ? findAddOn(facts, name) : undefined;
	const isUsed = textOf(workload, 'spec', 'template', 'spec', 'serviceAccountName') === name;
	return isUsed && covers(facts.serviceAccounts, namespace)
		? objectChangeStep({ kind: 'create-account', object: { apiVersion: 'v1', kind, namespace, name } })
		: undefined;
}

/** If another server answers for the Service, CoreDNS was stopped on purpose. */
export function restoreDnsReplicas(facts: AddOnFacts, workload: KubeObject): Step | undefined {
	const service = lookUp(facts, { kind: 'Service', namespace, name: 'kube-dns' });
	const isUnserved = service && covers(facts.endpointSlices, namespace) && !servedServicesOf(facts).has(keyOf(service));
	if (!isUnserved || findAddOn(facts, 'coredns') !== workload) {
		return undefined;
	}
	const edits = [{ path: ['spec', 'replicas'], from: 0, to: dnsReplicas }];
	const { uid } = workload.metadata;
	return objectChangeStep({ kind: 'patch-object', object: referenceOf(workload), uid, edits, expects: [] });
}

/** For a pod whose image cannot be pulled from the repository of kubeadm, because its name is misspelled. The tag stays. */
export function correctAddOnImage(facts: AddOnFacts, pod: KubeObject): Step | undefined {
	const owner = topWorkload(facts, namedOf(pod));
	const workload = findAddOn(facts, owner.name);
	if (!workload || keyOf(workload) !== keyOf(owner) || hasReadyTwin(facts, pod)) {
		return undefined;
	}
	const container = ['spec', 'template', 'spec', 'containers', 0];
	const from = textOf(workload, ...container, 'image') ?? '';
	const [, folder = '', name = '', tag = ''] = /^(.+\/)([^/:@]+)(:[^/:@]+)$/.exec(from) ?? [];
	const repository = facts.kubeadmConfig?.config?.fields['imageRepository'];
	const isWaitedFor = itemsOf(pod, 'status', 'containerStatuses').some(
		status =>
			textOf(status, 'name') === owner.name &&
			/^(?:ErrImagePull|ImagePullBackOff)$/.test(textOf(status, 'state', 'waiting', 'reason') ?? ''),
	);
	const isMisspelled = name !== owner.name && nearest(name, [owner.name], 1) !== undefined;
	const isOfPod = textOf(pod, 'spec', 'containers', 0, 'image') === from;
	if (!isWaitedFor || !isMisspelled || !isOfPod || !folder.startsWith(`${repository}/`)) {
		return undefined;
	}
	return objectChangeStep({
		kind: 'patch-object',
		object: referenceOf(workload),
		uid: workload.metadata.uid,
		edits: [{ path: [...container, 'image'], from, to: `${folder}${owner.name}${tag}` }],
		expects: [{ path: [...container, 'name'], value: owner.name }],
	});
}
