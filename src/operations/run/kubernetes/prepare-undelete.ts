import { resolve } from 'node:path';
import { leftOutInWords, type LeftOut } from '../../../backup/left-out.ts';
import { hintsOf } from '../../../backup/node/undelete-hints.ts';
import { builtInObjects, selected, type Deletions } from '../../../backup/node/undelete.ts';
import { isRecreated } from '../../../backup/recreated.ts';
import { labelOf, restorationOf, unusedVolumes, type Restored } from '../../../backup/restoration.ts';
import { stillDeleting } from '../../../backup/still-deleting.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { openCluster, signInMs, type ClusterChoice } from '../../../kubernetes/client/open-cluster.ts';
import type { KubernetesHost } from '../../../app/kubernetes/diagnose.ts';
import { textOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { BackupFiles, Owner } from '../../kubernetes-step.ts';
import type { Plan, PlanCluster } from '../../plan.ts';
import { isDefaultAccount, targetOf, undeletePlan, withoutUid, type Adoption } from '../../undelete-plan.ts';
import { keepObject } from './backup-objects.ts';
import { tryAll, type Rejected } from './dry-run.ts';
import { readStoppedPlans } from './earlier-plans.ts';
import { LiveObjects } from './live-objects.ts';
import { identifyCluster } from './plan-cluster.ts';
import { readSurroundings, type Reader } from './surroundings.ts';

export interface UndeleteHost extends Pick<KubernetesHost, 'env' | 'onMessage' | 'signal'> {
	/** Time limit for the start of each response. */
	readonly timeoutMs: number;
	readonly encryptionProviderConfig?: string | undefined;
	/** Whether the notes are shown in a dialog, where options of the command line do not help. */
	readonly isDialog?: boolean;
	progress(message: string): void;
	/** Whether the user restores to this cluster, although it is not known to be that of the backup. Asked before any object is sent. */
	confirmOtherCluster(warning: string, cluster: PlanCluster): Promise<boolean>;
}

export type Prepared =
	| { readonly outcome: 'plan'; readonly plan: Plan }
	| { readonly outcome: 'nothing'; readonly notes: readonly string[]; readonly isComplete: boolean }
	| { readonly outcome: 'rejected'; readonly rejected: readonly Rejected[] }
	| { readonly outcome: 'refused' };

/** The default time limit of an admission webhook, and some time for the rest of the request. */
const admissionMs = 15_000;

/** Compares deleted objects with a cluster, tries them in a dry run, and makes the plan. Changes nothing. */
export async function prepareUndelete(
	deletions: Deletions,
	choice: ClusterChoice,
	host: UndeleteHost,
): Promise<Prepared> {
	const opened = await openCluster(choice, {
		...host,
		timeoutMs: signInMs,
		requestMs: signInMs,
		responseMs: Math.max(host.timeoutMs, admissionMs),
	});
	try {
		const live = new LiveObjects(opened.client, host.signal);
		// An unreachable server must fail here, not count as another cluster.
		await live.serves({ apiVersion: 'v1', kind: 'Namespace' });
		const cluster = await identifyCluster(opened, host.signal);
		const warning = otherClusterWarning(deletions, cluster);
		if (warning !== undefined && !(await host.confirmOtherCluster(warning, cluster))) {
			return { outcome: 'refused' };
		}
		const kubectl = [...(choice.file === undefined ? [] : ['--kubeconfig', choice.file]), '--context', cluster.name];
		const target = { live, lists: opened.lists, signal: host.signal, kubectl, isOwnCluster: warning === undefined };
		const { objects, existing, leftOut, notes, losses } = await findMissing(deletions, target, host);
		const hints = hintsOf(deletions, !host.isDialog);
		const omissions = [...leftOutInWords(leftOut.filter(each => !isLoss(each))), ...hints];
		losses.push(...leftOutInWords(leftOut.filter(isLoss)));
		const wasRestored = await readStoppedPlans(cluster.id, why => notes.push(why));
		const earlier = existing.filter(({ restored, present }) => wasRestored(restored.object, present));
		const adoptions = await findOwners(objects, earlier, live);
		if (objects.length === 0 && adoptions.length === 0) {
			return { outcome: 'nothing', notes: [...losses, ...notes, ...omissions], isComplete: losses.length === 0 };
		}
		const { accepted, rejected } = await tryAll(objects, live, host.progress);
		if (rejected.length > 0) {
			return { outcome: 'rejected', rejected };
		}
		const tried = t('The API server accepts {0} of {1} {1|object|objects} in a dry run.', accepted, objects.length);
		const untried = t('The others need their namespace, definition or another object first.');
		const plan = undeletePlan(
			{
				...{ cluster, objects, adoptions, kubectl, losses },
				files: filesOf(deletions, host),
				oldest: deletions.since.revision,
				notes: [warning, accepted < objects.length ? `${tried} ${untried}` : tried, ...notes, ...omissions].flatMap(
					each => each ?? [],
				),
			},
			Date.now(),
		);
		keepObjects(plan, objects);
		return { outcome: 'plan', plan };
	} finally {
		opened.close();
	}
}

function otherClusterWarning({ cluster: backup }: Deletions, { name, id }: PlanCluster): string | undefined {
	const own = builtInObjects(backup, 'namespaces').find(({ metadata }) => metadata.name === 'kube-system')?.metadata
		.uid;
	if (own === id) {
		return undefined;
	}
	// Without the permission to read kube-system, the ID is the URL.
	return own === undefined || id.includes('://')
		? t(
				'It is unknown whether {0} is the cluster of the backup: the namespace kube-system cannot be read in one of them.',
				name,
			)
		: t('{0} is not the cluster of the backup: its ID is {1}, that of the backup is {2}.', name, id, own);
}

function filesOf({ backup }: Deletions, { encryptionProviderConfig: config }: UndeleteHost): BackupFiles {
	const path = resolve(backup.path);
	return config === undefined ? { path } : { path, encryptionProviderConfig: resolve(config) };
}

/** Whether the user wanted the object, and cannot get it. */
function isLoss({ reason }: LeftOut): boolean {
	return ['unreadable', 'not-served', 'other-volume', 'needs-claim'].includes(reason);
}

interface TargetCluster extends Reader {
	readonly kubectl: readonly string[];
	readonly isOwnCluster: boolean;
}

interface Existing {
	readonly restored: Restored;
	readonly present: KubeObject;
}

async function findMissing(deletions: Deletions, target: TargetCluster, host: UndeleteHost) {
	const { candidates, leftOut } = selected(deletions);
	const around = await readSurroundings(candidates, target, target.isOwnCluster);
	const restoration = restorationOf(candidates, around);
	const objects: Restored[] = [];
	const existing: Existing[] = [];
	const losses: string[] = [];
	for (const each of restoration.objects) {
		const label = labelOf(each.object);
		host.progress(t('Checking {0}', label));
		const present = await target.live.read(targetOf(each));
		if (present?.metadata.deletionTimestamp) {
			throw new ExpectedError(stillDeleting(present, around.volumes.present ?? [], target.kubectl));
		}
		if (!present || (isDefaultAccount(present) && isRecreated(present))) {
			objects.push(each);
			continue;
		}
		leftOut.push({ label, reason: 'exists' });
		existing.push({ restored: each, present });
		const [old, now] = [each.object, present].map(object => textOf(object, 'spec', 'volumeName'));
		if (old !== undefined && old !== now && each.loss === undefined) {
			losses.push(
				t(
					'{0} exists without its data, which is on the volume {1}. To use that volume, copy what the claim has now, delete the claim, and restore again. Deleting it can delete its present volume.',
					label,
					old ?? '',
				),
			);
		}
	}
	const namespaces = [...new Set(candidates.flatMap(({ object }) => object.metadata.namespace ?? []))];
	const notes = deletions.wanted.name === undefined ? unusedVolumes(restoration, namespaces, around.volumes) : [];
	return { objects, existing, leftOut: [...leftOut, ...restoration.leftOut], notes, losses };
}

/** The owners that the plan restores, and those that still exist. Another object with the name of an owner is not one. */
async function findOwners(
	objects: readonly Restored[],
	earlier: readonly Existing[],
	live: LiveObjects,
): Promise<Adoption[]> {
	const restored = new Map(
		[...objects, ...earlier.map(each => each.restored)].map(each => [each.object.metadata.uid, each]),
	);
	const orphans = earlier.filter(({ present }) => !present.metadata.ownerReferences?.length);
	const adoptions: Adoption[] = [];
	for (const each of [...orphans.map(orphan => orphan.restored), ...objects]) {
		const own: Owner[] = [];
		for (const owner of each.object.metadata.ownerReferences ?? []) {
			const planned = restored.get(owner.uid);
			const present = planned ? undefined : await live.read({ ...targetOf(each), ...owner });
			if (planned || present?.metadata.uid === owner.uid) {
				const { apiVersion } = planned && !(await live.serves(owner)) ? targetOf(planned) : owner;
				own.push({ ...withoutUid(owner), apiVersion });
			}
		}
		if (own.length > 0) {
			adoptions.push({ restored: each, owners: own });
		}
	}
	return adoptions;
}

function keepObjects({ steps }: Plan, objects: readonly Restored[]): void {
	const byKey = new Map(objects.map(({ key, object }) => [key, object]));
	for (const { action } of steps) {
		const object = 'restore' in action && byKey.get(action.from.key);
		if (object) {
			keepObject(action, object);
		}
	}
}
