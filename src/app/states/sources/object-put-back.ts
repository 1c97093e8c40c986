import { t } from '../../../base/localize.ts';
import { isMasked } from '../../../base/masks.ts';
import { findByName } from '../../../kubernetes/analysis/lookup.ts';
import { findManager } from '../../../kubernetes/analysis/managers/find-manager.ts';
import type { ObjectChange } from '../../../model/changes/object-change.ts';
import type { Facts } from '../../../model/facts.ts';
import { resourceNames } from '../../../model/kubernetes-resources.ts';
import { fieldOf, type Json, type KubeObject, type ObjectReference } from '../../../model/kubernetes.ts';
import type { StateItem } from '../../../model/states/kept-state.ts';
import type { PutBack } from '../../../model/states/suspect-change.ts';
import type { FieldDifference } from '../field-differences.ts';
import type { Difference } from '../state-source.ts';
import { isRoutineField, listObjectFields } from './object-differences.ts';
import { isSystemObject } from './object-relations.ts';

/** Not those with data, such as a StatefulSet or a volume, and not definitions. */
const patchedKinds =
	/^(?:Deployment|DaemonSet|Service|ConfigMap|Ingress|HTTPRoute|HorizontalPodAutoscaler|APIService)$/;
/** These give or limit access, so a change of them can be a measure for safety. */
const guardingKinds =
	/^(?:(?:Cluster)?Role(?:Binding)?|NetworkPolicy|ResourceQuota|LimitRange|Namespace|Node|PodDisruptionBudget|\w+WebhookConfiguration|FlowSchema|PriorityLevelConfiguration)$/;
/** They hold no data and no secret, so the state has all that Undo needs to create them again. */
const deletedKinds = /^(?:NetworkPolicy|ResourceQuota|LimitRange|FlowSchema)$/;

/** The API server refuses a change of these, and a kubelet owns the last. */
const fixedField = /^(?:spec\.(?:clusterIP|podCIDRs?|providerID|selector\.match)|roleRef|nodeInfo)/;

/** A deleted object is not created again, because a state lacks fields. */
export function proposeObjectPutBack(difference: Difference, facts: Partial<Facts>): PutBack | undefined {
	const { before, after } = difference;
	const object = after?.object;
	const live = object && findLive(facts, object);
	if (!after || !object || !live || findManager(facts, live) || live.metadata.ownerReferences) {
		return undefined;
	}
	const change = before ? proposePatch(difference, object, live) : proposeDeletion(after, object, live);
	const isOwnRole = /Role/.test(object.kind) && isSystemObject(object) && /^(?:system|kubeadm):/.test(object.name);
	const isGuarding =
		(guardingKinds.test(object.kind) && !isOwnRole) ||
		/securityContext|host(?:Network|PID|Path)|serviceAccount/.test(JSON.stringify(change ?? ''));
	const warning = t(
		'Someone may have made this change on purpose, to limit access or load. Putting it back lifts that limit.',
	);
	return change && { changes: [change], ...(isGuarding && { warning }) };
}

function findLive(facts: Partial<Facts>, { kind, namespace, name }: ObjectReference): KubeObject | undefined {
	const list = resourceNames.map(fact => facts[fact]).find(each => each?.objects[0]?.kind === kind);
	return list && findByName(list, namespace, name);
}

/** All fields or none: a part of an old state can be one that never worked. */
function proposePatch(difference: Difference, object: ObjectReference, live: KubeObject): ObjectChange | undefined {
	const fields = listObjectFields(difference).filter(field => !isRoutineField(field));
	const isPatched = patchedKinds.test(object.kind) || guardingKinds.test(object.kind);
	if (!isPatched || fields.length === 0 || !fields.every(canPutBack)) {
		return undefined;
	}
	const edits = fields.map(({ path, before, after }) => ({
		path,
		...(after !== undefined && { from: after }),
		...(before !== undefined && { to: before }),
	}));
	const places = fields.flatMap(({ path }) =>
		path.flatMap((step, index) => (typeof step === 'number' ? [[...path.slice(0, index + 1), 'name']] : [])),
	);
	const expects = [...new Map(places.map(path => [path.join(), path])).values()].flatMap(path => {
		const value = fieldOf(live, ...path);
		return typeof value === 'string' ? [{ path, value }] : [];
	});
	return { kind: 'patch-object', object, uid: live.metadata.uid, edits, expects };
}

function canPutBack({ path, label, before, after }: FieldDifference): boolean {
	// Such a taint evicts the pods of its node.
	const harms = JSON.stringify(before ?? '').includes('NoExecute') && path.includes('taints');
	return !fixedField.test(label) && !path.includes('env') && !harms && isWholeValue(before) && isWholeValue(after);
}

/** The values of variables are not read, and a comment in a ConfigMap is only a sign. */
function isWholeValue(value: Json | undefined): boolean {
	const text = JSON.stringify(value ?? '');
	return !isMasked(text) && !text.includes('"env":') && !text.includes('#');
}

function proposeDeletion({ content }: StateItem, object: ObjectReference, live: KubeObject): ObjectChange | undefined {
	const spec = fieldOf(content, 'spec');
	const { uid, labels, annotations = {}, finalizers } = live.metadata;
	const isWhole = spec !== undefined && isWholeValue(spec) && Object.keys(annotations).length === 0 && !finalizers;
	return deletedKinds.test(object.kind) && isWhole
		? { kind: 'delete-object', object, uid, spec, ...(labels && { labels }) }
		: undefined;
}
