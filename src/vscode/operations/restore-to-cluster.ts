import { window } from 'vscode';
import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import {
	assertFound,
	builtInObjects,
	findDeletions,
	fullNameOf,
	type Deletion,
	type Wanted,
} from '../../backup/node/undelete.ts';
import { StoredCluster } from '../../backup/stored-cluster.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { ClusterChoice } from '../../kubernetes/client/open-cluster.ts';
import { objectLabel, referenceOf } from '../../model/kubernetes.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { prepareUndelete, type Prepared } from '../../operations/run/kubernetes/prepare-undelete.ts';
import type { App } from '../app.ts';
import { timeInWords, timeOfDeletion, type DeletionRow } from '../backups/backup-node.ts';
import { chooseBackup } from '../backups/choose-backup.ts';
import { chooseMissing } from '../backups/choose-missing.ts';
import { chooseContext } from '../kubernetes/choose-context.ts';
import { missingObjects } from '../page/command-link.ts';
import { readRunSettings } from '../settings.ts';
import { withProgress } from '../ui/progress.ts';
import { runAtApiServer } from './run-plan.ts';

/** `what` is a backup, or one of its deleted objects. */
export async function restoreToCluster(
	app: App,
	what: unknown,
	context: unknown,
	which?: unknown,
): Promise<PlanEnd | undefined> {
	// Only rows of deleted objects have these properties.
	const { backupKey, deletion } = Object(what) as Partial<DeletionRow>;
	const backup = await chooseBackup(app, backupKey ?? what);
	const given = deletion ? wantedFor(deletion) : which === missingObjects ? which : undefined;
	const chosen = backup && (given ?? (await chooseWanted(backup)));
	const entry = chosen && (await chooseContext(app, context));
	if (!backup || !chosen || !entry) {
		return undefined;
	}
	const wanted = chosen === missingObjects ? await chooseMissing(app, backup, entry) : chosen;
	return wanted && restoreWanted(app, backup, wanted, entry);
}

/** Tries the objects in a dry run, and runs their plan on the page of the context. */
export async function restoreWanted(
	app: App,
	backup: BackupCluster,
	given: Wanted,
	entry: ContextEntry,
): Promise<PlanEnd | undefined> {
	let wanted = given;
	if (entry.workload) {
		throw new ExpectedError(t('Add the kubeconfig of this workload cluster, and run the plan on its context.'), {
			next: 'add-kubeconfig',
		});
	}
	const through = entry.choice;
	for (;;) {
		const prepared: Prepared | undefined = await prepare(backup, wanted, through);
		if (prepared?.outcome === 'plan') {
			return runAtApiServer(app, entry, prepared.plan);
		}
		if (prepared?.outcome === 'nothing') {
			void window.showInformationMessage(t('Nothing to restore.'), { modal: true, detail: prepared.notes.join('\n') });
		}
		if (prepared?.outcome !== 'rejected') {
			return undefined;
		}
		const detail = prepared.rejected.map(({ label, why }) => `${label}: ${why}`).join('\n');
		const others = wanted.name === undefined ? [t('Restore the Others')] : [];
		if (
			!(await window.showErrorMessage(
				t('The dry run failed. No changes were made.'),
				{ modal: true, detail },
				...others,
			))
		) {
			return undefined;
		}
		wanted = { ...wanted, exclude: [...(wanted.exclude ?? []), ...prepared.rejected.map(({ label }) => label)] };
	}
}

function wantedFor({ parts }: Deletion): Wanted {
	if (parts.builtIn?.kind === 'CustomResourceDefinition') {
		return { definition: parts.name, all: false };
	}
	return parts.builtIn?.kind === 'Namespace'
		? { namespace: parts.name, all: false }
		: { kind: parts.definition ?? parts.plural, name: fullNameOf(parts), all: false };
}

/** Offers what the backup shows as deleted, and its namespaces at the shown moment, which may have been deleted later. */
async function chooseWanted(cluster: BackupCluster): Promise<Wanted | typeof missingObjects | undefined> {
	const { backup, revision } = cluster;
	const { found } = await cluster.deletions();
	const stored = new StoredCluster(backup.history, backup.root, revision, { showSecrets: false });
	const items = [
		{ label: t('Everything Deleted Since This Backup…'), wanted: missingObjects } as const,
		...found
			.filter(({ candidate }) => candidate)
			.map(each => ({
				label: each.label,
				description: t('deleted {0}', timeOfDeletion(each)),
				wanted: wantedFor(each),
			})),
		...builtInObjects(stored, 'namespaces').map(namespace => ({
			label: objectLabel(referenceOf(namespace)),
			description: t('everything deleted from it since this backup ({0})', timeInWords(cluster)),
			wanted: { namespace: namespace.metadata.name, at: revision, all: false },
		})),
	];
	const placeHolder = t('Select an object, or a namespace with its objects');
	return (await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true }))?.wanted;
}

async function prepare(
	{ backup }: BackupCluster,
	wanted: Wanted,
	through: ClusterChoice,
): Promise<Prepared | undefined> {
	return withProgress(t('Restore deleted objects'), async ({ signal, report }) => {
		const deletions = await findDeletions(backup, wanted, signal);
		assertFound(deletions);
		return prepareUndelete(deletions, through, {
			...{ env: process.env, signal, confirmOtherCluster, isDialog: true },
			timeoutMs: readRunSettings().timeoutMs,
			progress: message => report(message),
		});
	});
}

async function confirmOtherCluster(warning: string): Promise<boolean> {
	const restore = t('Use This Cluster');
	return (
		(await window.showWarningMessage(t('Restore to another cluster?'), { modal: true, detail: warning }, restore)) ===
		restore
	);
}
