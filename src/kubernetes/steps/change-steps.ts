import { t } from '../../base/localize.ts';
import { allNamesOf, namesOf } from '../../base/name-list.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { kubectl, type Call, type ManualStep, type Step } from '../../model/action.ts';
import type { ObjectChange, RoleSubject } from '../../model/changes/object-change.ts';
import type { YamlPath } from '../../model/finding.ts';
import { jsonEntriesOf, referenceOf, type Json } from '../../model/kubernetes.ts';
import { lookUp, type Lists, type Named } from '../analysis/lookup.ts';
import { kindAndName } from '../analysis/managers/manager-words.ts';
import { maxJoined, onObject, retryAnnotation, retryCreation, scopeOf } from './object-steps.ts';

/** The only way to make a step that changes an object. */
export function objectChangeStep(change: ObjectChange): Step {
	const isOfUser = change.kind === 'patch-object' || change.kind === 'roll-back';
	const words = describeObjectChange(change);
	return {
		kind: 'run',
		text: isOfUser ? t('{0}. Make the same change in its manifest.', words) : t('{0}.', words),
		calls: listChangeCalls(change),
		changes: [change],
	};
}

/** A repair, and then the retry for the workloads that waited for it. A plan that makes the repair also retries the first few. */
export function withRetry(repair: readonly Step[], lists: Lists, workloads: readonly Named[], now: number): Step[] {
	const at = new Date(now).toISOString();
	const changes = workloads.slice(0, maxJoined).flatMap((named): ObjectChange[] => {
		const workload = /^(?:Deployment|DaemonSet)$/.test(named.kind) ? lookUp(lists, named) : undefined;
		return workload ? [{ kind: 'retry', object: referenceOf(workload), uid: workload.metadata.uid, at }] : [];
	});
	const isPlanned = changes.length > 0 && repair.every(step => step.changes);
	return [...repair, ...retryCreation(workloads, now).map(step => (isPlanned ? { ...step, changes } : step))];
}

/** The same words and commands, for a person who has to decide first. */
export function withoutChanges({ changes: _, ...step }: Step): ManualStep {
	return { ...step, kind: 'manual' };
}

/** `condition` ends with a colon. Only a person can check it. */
export function onlyIf(condition: string, step: Step): ManualStep {
	return { ...withoutChanges(step), text: `${condition} ${step.text}` };
}

/** An imperative without a full stop. */
export function describeObjectChange(change: ObjectChange): string {
	const name = kindAndName(change.object);
	switch (change.kind) {
		case 'patch-object': {
			const edits = change.edits.map(({ path, from, to }) =>
				t('{0} from {1} to {2}', nameField(path), showValue(from), showValue(to)),
			);
			return t('In {0}, change {1}', name, allNamesOf(edits));
		}
		case 'roll-back':
			return change.revision === undefined
				? t('Roll back {0} to its previous revision', name)
				: t('Roll back {0} to revision {1}', name, change.revision);
		case 'add-rules': {
			const resources = change.added.flatMap(rule => rule.resources ?? rule.nonResourceURLs ?? []);
			return t('Add the missing default rules for {0} to {1}', namesOf(resources), name);
		}
		case 'add-subject':
			return t('Add {0} to {1}', kindAndName(change.subject), name);
		case 'create-role':
			return t('Create {0} with its default rules', name);
		case 'create-binding':
			return t('Create {0} for {1}', name, allNamesOf(change.subjects.map(kindAndName)));
		case 'delete-object':
			return t('Delete {0}', name);
		case 'create-account':
			return t('Create {0} as kubeadm does', name);
		case 'retry':
			return t('Annotate {0}, so that its controller tries again now', name);
	}
}

/** Without the path to the pod template, which is the same for all fields of a container. */
export function nameField(path: YamlPath): string {
	const own = path.slice(path.indexOf('containers') + 2);
	return formatPath(path.includes('containers') && own.length > 0 ? own : path);
}

/** `spec.ports[0].targetPort` */
export function formatPath(path: YamlPath): string {
	return path.map((step, index) => (typeof step === 'number' ? `[${step}]` : index > 0 ? `.${step}` : step)).join('');
}

function showValue(value: Json | undefined): string {
	if (typeof value !== 'object') {
		return value === undefined ? t('(not set)') : String(value);
	}
	const entries = jsonEntriesOf(value);
	const isFlat = entries.length > 0 && entries.every(([, each]) => typeof each !== 'object');
	return isFlat ? entries.map(entry => entry.join('=')).join(',') : wholeMessage(JSON.stringify(value), maxValueLength);
}

const maxValueLength = 200;

/** A field before and after a change. A missing value is not set. */
export interface ChangedField {
	readonly path: YamlPath;
	readonly from?: Json | undefined;
	readonly to?: Json | undefined;
}

export type FieldChange = Extract<ObjectChange, { kind: 'patch-object' | 'add-rules' | 'add-subject' }>;

export function listChangedFields(change: FieldChange, isUndo: boolean): ChangedField[] {
	const fields: readonly ChangedField[] =
		change.kind === 'patch-object'
			? change.edits
			: change.kind === 'add-rules'
				? [{ path: ['rules'], from: change.present, to: [...change.present, ...change.added] }]
				: [{ path: ['subjects'], from: change.present, to: [...change.present, change.subject] }];
	return fields.map(({ path, from, to }) => (isUndo ? { path, from: to, to: from } : { path, from, to }));
}

/** The path of a JSON patch. */
export function pointerOf(path: YamlPath): string {
	return path.map(step => `/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}

/** The operation of a JSON patch for a field that has its old value. */
export function toOperation({ path, from, to }: ChangedField): Json {
	// The API server stores no empty list.
	const isSet = from !== undefined && !(Array.isArray(from) && from.length === 0);
	return to === undefined
		? { op: 'remove', path: pointerOf(path) }
		: { op: isSet ? 'replace' : 'add', path: pointerOf(path), value: to };
}

export function listChangeCalls(change: ObjectChange): Call[] {
	const { object } = change;
	switch (change.kind) {
		case 'patch-object':
			return [replaceFields(change, false)];
		case 'roll-back': {
			const flags = change.revision === undefined ? [] : [`--to-revision=${change.revision}`];
			return [onObject(['rollout', 'undo'], object, ...flags)];
		}
		case 'add-rules':
			return [patchCall(change, append('rules', change.present, change.added))];
		case 'add-subject':
			return [patchCall(change, append('subjects', change.present, [change.subject]))];
		case 'create-role':
			return createRole(change);
		case 'create-binding': {
			const kind = object.kind.toLowerCase();
			const flags = [`--${kind.replace('binding', '')}=${change.role}`, ...change.subjects.map(toSubjectFlag)];
			return [kubectl(...scopeOf(object.namespace), 'create', kind, object.name, ...flags)];
		}
		case 'delete-object':
			return [onObject('delete', object)];
		case 'create-account':
			return [kubectl(...scopeOf(object.namespace), 'create', 'serviceaccount', object.name)];
		case 'retry':
			return [onObject(['annotate', '--overwrite'], object, `${retryAnnotation}=${change.at}`)];
	}
}

function toSubjectFlag({ kind, namespace, name }: RoleSubject): string {
	return `--${kind.toLowerCase()}=${kind === 'ServiceAccount' ? `${namespace}:${name}` : name}`;
}

/** None if kubectl needs a file for it. */
export function listUndoCalls(change: ObjectChange): Call[] {
	switch (change.kind) {
		case 'delete-object':
			return [];
		case 'roll-back':
			return [onObject(['rollout', 'undo'], change.object)];
		case 'create-role':
		case 'create-binding':
		case 'create-account':
			return [onObject('delete', change.object)];
		case 'retry':
			return [onObject('annotate', change.object, `${retryAnnotation}-`)];
		default:
			return [replaceFields(change, true)];
	}
}

function patchCall({ object }: ObjectChange, operations: readonly unknown[]): Call {
	return onObject('patch', object, '--type=json', `--patch=${JSON.stringify(operations)}`);
}

function replaceFields(change: FieldChange, isUndo: boolean): Call {
	return patchCall(change, listChangedFields(change, isUndo).map(toOperation));
}

/** The API server stores no empty list, so there is nothing to append to. */
function append(field: string, present: readonly object[], added: readonly object[]): object[] {
	return present.length === 0
		? [{ op: 'add', path: `/${field}`, value: added }]
		: added.map(value => ({ op: 'add', path: `/${field}/-`, value }));
}

/** kubectl creates a role only with a single rule, so it gets a part of the first one, and then all. */
function createRole(change: Extract<ObjectChange, { kind: 'create-role' }>): Call[] {
	const { object, rules } = change;
	const { verbs = [], apiGroups = [], resources = [], resourceNames = [] } = rules.find(rule => rule.resources) ?? {};
	const [resource, ...subresource] = (resources[0] ?? '').split('/');
	const qualified = [[resource, apiGroups[0]].filter(Boolean).join('.'), ...subresource].join('/');
	const names = resourceNames.map(name => `--resource-name=${name}`);
	return [
		kubectl(
			...scopeOf(object.namespace),
			'create',
			object.kind.toLowerCase(),
			object.name,
			`--verb=${verbs[0]}`,
			`--resource=${qualified}`,
			...names,
		),
		patchCall(change, [{ op: 'replace', path: '/rules', value: rules }]),
	];
}
