import { ExpectedError } from '../../../base/errors.ts';
import { exactJsonText } from '../../../base/formats/exact-json.ts';
import { t } from '../../../base/localize.ts';
import { withoutSecretsIn } from '../../../base/secrets.ts';
import { findManager } from '../../../kubernetes/analysis/managers/find-manager.ts';
import {
	describeManager,
	describePlaceOfChange,
	kindAndName,
} from '../../../kubernetes/analysis/managers/manager-words.ts';
import { controllerOf } from '../../../kubernetes/analysis/owners.ts';
import { containersOf } from '../../../kubernetes/analysis/pods.ts';
import { isProtectedRole } from '../../../kubernetes/analysis/roles/role-repair.ts';
import { listDifferences, templateOfRevision } from '../../../kubernetes/analysis/workloads/bad-rollout.ts';
import { ApiError } from '../../../kubernetes/client/api-client.ts';
import {
	listChangedFields,
	pointerOf,
	toOperation,
	type ChangedField,
	type FieldChange,
} from '../../../kubernetes/steps/change-steps.ts';
import { retryAnnotation } from '../../../kubernetes/steps/object-steps.ts';
import type { ObjectChange, Retry, RollBack } from '../../../model/changes/object-change.ts';
import type { YamlPath } from '../../../model/finding.ts';
import {
	fieldOf,
	itemsOf,
	jsonEntriesOf,
	numberOf,
	textOf,
	type Json,
	type KubeObject,
} from '../../../model/kubernetes.ts';
import type { LiveObjects } from './live-objects.ts';

export const changingManager = 'quorum';

/** The request for a change. It fails with a conflict if the object is no longer `before`. */
export interface ObjectWrite {
	readonly how: 'create' | 'json-patch' | 'delete';
	/** It can have secrets, as can the object. */
	readonly body: string;
	readonly before: KubeObject | undefined;
	/** The values that the object has afterward. */
	readonly sets: readonly Pick<ChangedField, 'path' | 'to'>[];
}

type Creation = Extract<ObjectChange, { kind: 'create-role' | 'create-binding' | 'create-account' }>;
type Removal = Extract<ObjectChange, { kind: 'delete-object' }>;

/**
 * Reads the object, and returns what makes the change or takes it back; undefined if the object is already so. Throws
 * `ExpectedError` if a field that the change sets or relies on has another value. Other fields and the status do not matter.
 */
export async function findWrite(
	change: ObjectChange,
	isUndo: boolean,
	live: LiveObjects,
): Promise<ObjectWrite | undefined> {
	const before = await live.read(change.object);
	if (change.kind === 'create-role' || change.kind === 'create-binding' || change.kind === 'create-account') {
		return isUndo ? findDeletion(change, before) : findCreation(change, before);
	}
	if (change.kind === 'delete-object') {
		return isUndo ? findCreation(change, before) : findRemoval(change, before);
	}
	if (change.kind === 'retry' && isUndo) {
		return before && findRetry(change, isUndo, before);
	}
	if (!before || before.metadata.uid !== change.uid || before.metadata.deletionTimestamp !== undefined) {
		throw new ExpectedError(t('{0} was deleted or replaced meanwhile.', kindAndName(change.object)));
	}
	return change.kind === 'retry' ? findRetry(change, isUndo, before) : findPatch(change, isUndo, before, live);
}

async function findPatch(
	change: FieldChange | RollBack,
	isUndo: boolean,
	before: KubeObject,
	live: LiveObjects,
): Promise<ObjectWrite | undefined> {
	const fields =
		change.kind === 'roll-back' ? await readTemplates(change, isUndo, live) : listChangedFields(change, isUndo);
	if (fields.every(({ path, to }) => hasValue(before, path, to))) {
		return undefined;
	}
	if (!fields.every(({ path, from }) => hasValue(before, path, from)) || !meetsExpectations(change, before)) {
		throw changedMeanwhile(change);
	}
	if (!isUndo) {
		refuseObstacles(before);
	}
	if (!isUndo && change.kind === 'roll-back') {
		await refuseEndedRollout(change, before, live);
	}
	return patchOf(before, fields.map(toOperation), fields);
}

function patchOf(before: KubeObject, operations: readonly Json[], sets: ObjectWrite['sets']): ObjectWrite {
	const version = textOf(before, 'metadata', 'resourceVersion') ?? '';
	const body = exactJsonText([{ op: 'replace', path: '/metadata/resourceVersion', value: version }, ...operations]);
	return { how: 'json-patch', body, before, sets };
}

/** It need not last, so a manager is no obstacle. */
function findRetry({ at }: Retry, isUndo: boolean, before: KubeObject): ObjectWrite | undefined {
	const path = ['metadata', 'annotations', retryAnnotation];
	const isSet = hasValue(before, path, at);
	if (isUndo) {
		return isSet ? patchOf(before, [{ op: 'remove', path: pointerOf(path) }], []) : undefined;
	}
	const parent = before.metadata.annotations ? [] : [{ op: 'add', path: '/metadata/annotations', value: {} }];
	const operations = [...parent, { op: 'add', path: pointerOf(path), value: at }];
	return isSet ? undefined : patchOf(before, operations, [{ path, to: at }]);
}

/** The API server returns no value, or null, for an empty list. */
function hasValue(object: KubeObject, path: YamlPath, value: Json | undefined): boolean {
	return listDifferences(fieldOf(object, ...path) ?? [], value ?? []).length === 0;
}

function meetsExpectations(change: FieldChange | RollBack, object: KubeObject): boolean {
	return change.kind !== 'patch-object' || change.expects.every(({ path, value }) => hasValue(object, path, value));
}

function changedMeanwhile({ object }: ObjectChange): ExpectedError {
	return new ExpectedError(t('{0} was changed meanwhile, so Quorum has left it as it is.', kindAndName(object)));
}

function refuseObstacles(object: KubeObject): void {
	const manager = findManager({}, object);
	if (manager) {
		throw new ExpectedError(`${describeManager(manager)} ${describePlaceOfChange(manager)}`);
	}
	const name = kindAndName({ kind: object.kind, ...object.metadata });
	if (isProtectedRole(object)) {
		throw new ExpectedError(t('Automatic updates of {0} are turned off, so its content may be intended.', name));
	}
	if (fieldOf(object, 'spec', 'paused') === true) {
		throw new ExpectedError(t('The rollout of {0} is paused.', name));
	}
}

function contentOf(change: Creation | Removal): Record<string, Json> {
	if (change.kind === 'delete-object') {
		return { spec: change.spec };
	}
	if (change.kind === 'create-account') {
		// The default. Without any field, the API server would not record who has created the account.
		return { automountServiceAccountToken: true };
	}
	return change.kind === 'create-role'
		? { rules: change.rules }
		: {
				roleRef: {
					apiGroup: 'rbac.authorization.k8s.io',
					kind: change.object.kind.replace('Binding', ''),
					name: change.role,
				},
				subjects: change.subjects,
			};
}

function listContent(change: Creation | Removal): ObjectWrite['sets'] {
	return Object.entries(contentOf(change)).map(([field, to]) => ({ path: [field], to }));
}

function findCreation(change: Creation | Removal, before: KubeObject | undefined): ObjectWrite | undefined {
	const { apiVersion, kind, name, namespace } = change.object;
	const sets = listContent(change);
	if (!before) {
		const labels = change.kind === 'delete-object' ? change.labels : undefined;
		const body = JSON.stringify({ apiVersion, kind, metadata: { name, namespace, labels }, ...contentOf(change) });
		return { how: 'create', body, before, sets };
	}
	if (!sets.every(({ path, to }) => hasValue(before, path, to))) {
		throw changedMeanwhile(change);
	}
	return undefined;
}

/** Only an object that nobody but Quorum has written. An API server that starts creates or labels the same ones. */
function findDeletion(change: Creation, before: KubeObject | undefined): ObjectWrite | undefined {
	if (!before) {
		return undefined;
	}
	const managers = new Set(itemsOf(before, 'metadata', 'managedFields').map(entry => textOf(entry, 'manager')));
	const isOurs = managers.size === 1 && managers.has(changingManager);
	if (!isOurs || !listContent(change).every(({ path, to }) => hasValue(before, path, to))) {
		throw changedMeanwhile(change);
	}
	return deletionOf(before);
}

/** Only an object that Undo can create again as it is. */
function findRemoval(change: Removal, before: KubeObject | undefined): ObjectWrite | undefined {
	if (!before) {
		return undefined;
	}
	const { uid, annotations = {}, finalizers, ownerReferences } = before.metadata;
	const hasMore = Object.keys(annotations).some(name => !name.endsWith('/last-applied-configuration'));
	const isKnown = hasValue(before, ['spec'], change.spec) && hasValue(before, ['metadata', 'labels'], change.labels);
	if (uid !== change.uid || !isKnown || hasMore || finalizers || ownerReferences) {
		throw changedMeanwhile(change);
	}
	refuseObstacles(before);
	return deletionOf(before);
}

function deletionOf(before: KubeObject): ObjectWrite {
	const preconditions = { uid: before.metadata.uid, resourceVersion: textOf(before, 'metadata', 'resourceVersion') };
	return { how: 'delete', body: JSON.stringify({ preconditions }), before, sets: [] };
}

async function readRevision({ object, uid }: RollBack, name: string, live: LiveObjects): Promise<KubeObject> {
	const reference = { ...object, kind: object.kind === 'Deployment' ? 'ReplicaSet' : 'ControllerRevision', name };
	const revision = await live.read(reference);
	if (!revision || controllerOf(revision)?.uid !== uid) {
		throw new ExpectedError(t('{0} was deleted or replaced meanwhile.', kindAndName(reference)));
	}
	return revision;
}

async function readTemplates(change: RollBack, isUndo: boolean, live: LiveObjects): Promise<ChangedField[]> {
	const failing = templateOfRevision(await readRevision(change, change.from, live));
	const working = templateOfRevision(await readRevision(change, change.to, live));
	return [{ path: ['spec', 'template'], from: isUndo ? working : failing, to: isUndo ? failing : working }];
}

/** If the new pods have become ready after all, a rollback would replace pods that work. */
async function refuseEndedRollout(change: RollBack, workload: KubeObject, live: LiveObjects): Promise<void> {
	const count = (field: string): number => numberOf(workload, 'status', field) ?? 0;
	const hasOldPods =
		workload.kind === 'Deployment'
			? numberOf(await readRevision(change, change.to, live), 'spec', 'replicas') !== 0
			: count('updatedNumberScheduled') < count('desiredNumberScheduled');
	if (!hasOldPods) {
		throw new ExpectedError(t('The rollout of {0} has replaced the old pods meanwhile.', kindAndName(change.object)));
	}
}

/** Each write of a status changes the resource version, and a controller writes several in a row. */
const attempts = 5;

/** Sends the write for a change, and reads the object again after a conflict. Undefined if the object is already so. */
export async function sendWrite<T>(
	find: () => Promise<ObjectWrite | undefined>,
	send: (write: ObjectWrite) => Promise<T>,
): Promise<{ readonly write: ObjectWrite; readonly result: T } | undefined> {
	for (let attempt = 1; ; attempt++) {
		const write = await find();
		try {
			return write && { write, result: await send(write) };
		} catch (error) {
			if (!(error instanceof ApiError) || !write) {
				throw error;
			}
			if (error.status !== 409 || attempt >= attempts) {
				throw new ExpectedError(withoutSecretsIn(error.message, listPossibleSecrets(write)));
			}
		}
	}
}

/** A policy or webhook can quote the object in its message. */
function listPossibleSecrets({ before, sets }: ObjectWrite): string[] {
	const templates = [fieldOf(before, 'spec', 'template'), ...sets.map(({ to }) => to)];
	const variables = templates
		.flatMap(each => containersOf(fieldOf(each, 'spec')))
		.flatMap(each => itemsOf(each, 'env'));
	const annotations = [before, ...templates].flatMap(each => jsonEntriesOf(each, 'metadata', 'annotations'));
	const values = [
		...variables.map(each => textOf(each, 'value') ?? ''),
		...annotations.map(([, value]) => String(value)),
	];
	// A value such as "1" is in any message.
	return values.filter(value => value.length > 3);
}

/** The object before and after a server-side dry run. Throws `ExpectedError` if the change cannot be made as planned. */
export async function tryChange(
	change: ObjectChange,
	live: LiveObjects,
): Promise<{ readonly before: KubeObject | undefined; readonly after: KubeObject | undefined }> {
	const sent = await sendWrite<KubeObject | undefined>(
		() => findWrite(change, false, live),
		({ how, body }) => {
			if (how === 'delete') {
				return live.dryRunDelete(change.object);
			}
			return how === 'create' ? live.dryRun(change.object, body) : live.dryRunPatch(change.object, body);
		},
	);
	if (!sent) {
		throw changedMeanwhile(change);
	}
	const { write, result: after } = sent;
	// The way back would take that for a change by someone else.
	if (after && !write.sets.every(({ path, to }) => hasValue(after, path, to))) {
		throw new ExpectedError(t('An admission webhook or policy alters this change of {0}.', kindAndName(change.object)));
	}
	return { before: write.before, after };
}
