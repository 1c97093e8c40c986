import { applicable } from '../backup/applicable.ts';
import { releaseArguments, type Release } from '../backup/claim-volume.ts';
import { groupKindOf } from '../backup/recreated.ts';
import { labelOf, type Restored } from '../backup/restoration.ts';
import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import { referenceOf, type KubeObject, type KubeOwner, type ObjectReference } from '../model/kubernetes.ts';
import type { BackupFiles, Owner, RestoreAction } from './kubernetes-step.ts';
import { callMs, planId } from './maintenance/parts.ts';
import type { Plan, PlanCluster, Step } from './plan.ts';

/** The first step of a resumed plan reads the backup again. */
const restoreMs = 600_000;

/** The owners that an object gets again. */
export interface Adoption {
	readonly restored: Restored;
	readonly owners: readonly Owner[];
}

export interface Undeletion {
	readonly cluster: PlanCluster;
	readonly files: BackupFiles;
	/** The oldest revision that `--at` accepts. */
	readonly oldest: number;
	/** The flags of kubectl that select the cluster. */
	readonly kubectl: readonly string[];
	/** In the order in which they must be created. */
	readonly objects: readonly Restored[];
	readonly adoptions: readonly Adoption[];
	readonly notes: readonly string[];
	readonly losses: readonly string[];
}

/** The object in the version in which it is created. */
export function targetOf({ object, adjustments }: Restored): ObjectReference {
	return { ...referenceOf(object), apiVersion: String(applicable(object, () => false, adjustments)['apiVersion']) };
}

export function isDefaultAccount(object: KubeObject): boolean {
	return groupKindOf(object) === 'ServiceAccount' && object.metadata.name === 'default';
}

export function withoutUid({ uid: _, ...owner }: KubeOwner): Owner {
	return owner;
}

export function undeletePlan(undeletion: Undeletion, createdAt: number): Plan {
	const { cluster, objects, adoptions, kubectl } = undeletion;
	const about = (each: Restored, sentences: readonly string[]) =>
		sentences.map(text => `${labelOf(each.object)}: ${text}`);
	const steps = [
		// First, because a provisioner may be about to delete the data.
		...objects.flatMap(({ release, object }) => (release ? [releaseStep(release, object, kubectl)] : [])),
		...withParts(objects.map(each => restoreStep(each, undeletion))),
		...adoptions.map(each => adoptStep(each, kubectl)),
	];
	const ofOperators = objects.some(({ definition }) => definition !== undefined)
		? [
				t(
					'Operators treat restored custom resources as new. One that starts work, such as a backup or a restore, starts it again.',
				),
			]
		: [];
	return {
		id: planId(createdAt, 'undelete'),
		title: t('Restore deleted objects'),
		cluster,
		createdAt,
		notes: [...undeletion.notes, ...ofOperators, ...objects.flatMap(each => about(each, each.notes))],
		losses: [...objects.flatMap(each => about(each, each.loss === undefined ? [] : [each.loss])), ...undeletion.losses],
		steps,
	};
}

function releaseStep(release: Release, claim: KubeObject, kubectl: readonly string[]): Step {
	const names = [release.volume, labelOf(claim)];
	return {
		id: `release/${release.volume}`,
		title: release.retain
			? t('Patch PersistentVolume/{0}: retain it, and free it for {1}', ...names)
			: t('Patch PersistentVolume/{0}: free it for {1}', ...names),
		action: { kind: 'kubernetes', release },
		command: shellCommand(['kubectl', ...kubectl, ...releaseArguments(release)]),
		canRepeat: true,
		timeoutMs: callMs,
	};
}

type RestoreStep = Step & { readonly action: RestoreAction };

function restoreStep(restored: Restored, { files, oldest, kubectl, objects }: Undeletion): RestoreStep {
	const { key, revision, object, adjustments } = restored;
	const restore = targetOf(restored);
	const fillsBlank = isDefaultAccount(object);
	const { path, encryptionProviderConfig: config } = files;
	const print = [
		...['quorum', 'undelete', path, restore.kind, [restore.namespace, restore.name].filter(Boolean).join('/')],
		...(restored.isCompacted ? [] : ['--at', String(Math.max(revision, oldest))]),
		...(config === undefined ? [] : ['--encryption-provider-config', config]),
		...(restore.kind === 'Secret' ? ['--reveal'] : []),
		// They have their own steps, or the user has left them out.
		...(restore.kind === 'StatefulSet' ? ['--without-claims'] : []),
	];
	const create = ['kubectl', ...kubectl, ...(fillsBlank ? ['apply', '--server-side'] : ['create']), '-f', '-'];
	const step: RestoreStep = {
		id: `restore${key}`,
		title: fillsBlank
			? t('Create {0}, or patch it if it has no settings', labelOf(object))
			: t('Create {0}', labelOf(object)),
		action: {
			kind: 'kubernetes',
			restore,
			from: { ...files, key, revision, uid: object.metadata.uid },
			adjustments,
			fillsBlank,
		},
		command: `${shellCommand(print)} | ${shellCommand(create)}`,
		canRepeat: true,
		timeoutMs: restoreMs,
	};
	const instance =
		restore.kind === 'CustomResourceDefinition' && objects.find(each => each.definition === restore.name);
	if (!instance) {
		return step;
	}
	const { apiVersion, kind } = targetOf(instance);
	return { ...step, postcheck: { kind: 'kubernetes', serves: { apiVersion, kind } } };
}

/** Consecutive creations are one line of the summary. A step that can patch has its own. */
function withParts(steps: readonly RestoreStep[]): Step[] {
	let run = 0;
	const runs = Map.groupBy(steps, ({ action }) => (action.fillsBlank ? (run += 2) - 1 : run));
	return [...runs.values()].flatMap(own => {
		const kinds = Map.groupBy(own, ({ action }) => action.restore.kind);
		const part = t('Create {0}', [...kinds].map(([kind, all]) => `${all.length} ${kind}`).join(', '));
		return own.length > 1 ? own.map(step => ({ ...step, part })) : own;
	});
}

function adoptStep({ restored, owners }: Adoption, kubectl: readonly string[]): Step {
	const adopt = targetOf(restored);
	const run = (...words: readonly string[]) =>
		shellCommand([
			'kubectl',
			...kubectl,
			...(adopt.namespace === undefined ? [] : ['--namespace', adopt.namespace]),
			...words,
		]);
	const uids = owners.map(
		owner => `"$(${run('get', resourceOf(owner), owner.name, '-o', 'jsonpath={.metadata.uid}')})"`,
	);
	const patch = JSON.stringify({ metadata: { ownerReferences: owners.map(owner => ({ ...owner, uid: '\0' })) } });
	const pieces = patch.split(String.raw`\u0000`).map((piece, index) => `${shellCommand([piece])}${uids[index] ?? ''}`);
	const names = owners.map(({ kind, name }) => `${kind}/${name}`).join(', ');
	return {
		id: `adopt${restored.key}`,
		title: t('Patch {0}: set its owner {1}', labelOf(restored.object), names),
		part: t('Patch the restored objects to set their owners again'),
		action: { kind: 'kubernetes', adopt, owners },
		command: `${run('patch', resourceOf(adopt), adopt.name, '--type=merge', '-p')} ${pieces.join('')}`,
		canRepeat: true,
		timeoutMs: callMs,
	};
}

function resourceOf(kind: Pick<Owner, 'apiVersion' | 'kind'>): string {
	return groupKindOf(kind).toLowerCase();
}
