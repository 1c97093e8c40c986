import { Command } from 'commander';
import type { Deletions } from '../backup/node/undelete.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { stopGrowingYoungHeap } from '../base/node/young-heap.ts';
import { localCommand } from '../base/shell/local-command.ts';
import { utcTime } from '../base/utc-time.ts';
import { encryptionOption } from './encryption-option.ts';
import { withKubernetesFlags } from './kubernetes-flags.ts';
import { withApprovalFlags } from './operations/flags.ts';
import type { ApplyFlags } from './operations/undelete-apply.ts';
import { notify, print, printLines } from './print.ts';
import { terminalHost } from './terminal.ts';

interface UndeleteFlags extends ApplyFlags {
	readonly namespace?: string;
	readonly definition?: string;
	readonly at?: string;
	readonly exclude?: readonly string[];
	readonly withoutClaims?: boolean;
	readonly yaml?: boolean;
	readonly all?: boolean;
	readonly reveal?: boolean;
	readonly apply?: boolean;
}

export function undeleteCommand(exit: (code: number) => void): Command {
	const command = new Command('undelete')
		.description(t('List the Kubernetes objects that were deleted, print them as YAML, or restore them to a cluster'))
		.argument('<path>', t('snapshot, database or data directory of etcd, or state.db of K3s'))
		.argument('[kind]', t('print the deleted object of this kind'))
		.argument('[name]', t('NAMESPACE/NAME, or NAME if the kind has no namespace'))
		.option('--namespace <name>', t('only this namespace and its objects'))
		.option('--definition <name>', t('only this CustomResourceDefinition and its objects'))
		.option('--at <moment>', t('the objects that existed at this revision or time, deleted or not'))
		.option(
			'--exclude <object>',
			t('leave out KIND or KIND/NAMESPACE/NAME; can be repeated'),
			(each, all: string[] = []) => [...all, each],
		)
		.option('--without-claims', t('print a StatefulSet alone, after you have restored its claims'))
		.option('--yaml', t('print the objects as YAML, in an order that can be applied'))
		.option('--all', t('also list objects that controllers create again, such as the pods of a Deployment'))
		.addOption(encryptionOption())
		.option('--reveal', t('print the values of Secrets'))
		.option('--apply', t('create the missing objects in a cluster, after you approve the plan'))
		.option('--other-cluster', t('allow --apply in a cluster that is not the one of the backup'));
	return withApprovalFlags(withKubernetesFlags(command)).action(
		async (path: string, kind: string | undefined, name: string | undefined, flags: UndeleteFlags) => {
			assertUsage(kind, name, flags);
			const { resolveRevision, withBackup } = await import('../backup/node/open-backup.ts');
			const { assertFound, findDeletions } = await import('../backup/node/undelete.ts');
			const { namespace, definition, exclude, withoutClaims, all = false } = flags;
			const host = terminalHost();
			const undelete = async (backup: Deletions['backup']) => {
				const at = flags.at === undefined ? undefined : resolveRevision(backup, flags.at);
				const deletions = await findDeletions(
					backup,
					{ kind, name, namespace, definition, all, at, exclude, withoutClaims },
					host.signal,
				);
				assertFound(deletions);
				if (flags.apply) {
					return (await import('./operations/undelete-apply.ts')).applyDeletions(deletions, flags);
				}
				await (flags.yaml || name !== undefined ? printManifests(deletions, flags) : printList(deletions));
				return 0;
			};
			stopGrowingYoungHeap();
			exit(await withBackup(path, host.signal, undelete, flags).finally(() => host.done()));
		},
	);
}

function assertUsage(kind: string | undefined, name: string | undefined, flags: UndeleteFlags): void {
	if (kind !== undefined && name === undefined) {
		throw new ExpectedError(t('Specify the object: undelete PATH KIND NAMESPACE/NAME.'));
	}
	if (flags.definition !== undefined && (kind ?? flags.namespace) !== undefined) {
		throw new ExpectedError(t('Use --definition without --namespace, KIND and NAME.'));
	}
	if (flags.withoutClaims && (name === undefined || flags.apply)) {
		throw new ExpectedError(t('Use --without-claims with KIND and NAME, and without --apply.'));
	}
	if (flags.apply && flags.yaml) {
		throw new ExpectedError(t('Use either --apply or --yaml.'));
	}
	const { kubeconfig, context, cluster, otherCluster, dryRun, yes, unlock } = flags;
	if (!flags.apply && [kubeconfig, context, cluster, otherCluster, dryRun, yes, unlock].some(Boolean)) {
		throw new ExpectedError(t('Options for a cluster need --apply.'));
	}
}

async function printManifests(deletions: Deletions, { reveal = false }: UndeleteFlags): Promise<void> {
	const { comments, manifestsOf } = await import('../backup/node/manifests.ts');
	const { hintsOf } = await import('../backup/node/undelete-hints.ts');
	const { yaml, warnings, instructions, hiddenSecrets } = manifestsOf(deletions, reveal);
	if (deletions.wanted.name !== undefined && yaml === '') {
		throw new ExpectedError(
			hiddenSecrets > 0 ? t('The values of Secrets are hidden. Use --reveal to print them.') : warnings.join(' '),
		);
	}
	// Whoever applies the saved file may not have seen standard error.
	await print(`${comments(instructions)}${yaml}`);
	const hidden = hiddenSecrets > 0 ? [t('! Secrets left out: {0}. Use --reveal to print them.', hiddenSecrets)] : [];
	notify(
		...[...warnings, ...hintsOf(deletions)].map(each => `! ${each}`),
		...hidden,
		...(yaml === '' ? [t('Nothing to restore.')] : instructions),
	);
}

async function printList(deletions: Deletions): Promise<void> {
	const { leftOutInWords, reasonsInWords } = await import('../backup/left-out.ts');
	const { hintsOf } = await import('../backup/node/undelete-hints.ts');
	const { found, recreated, since, backup } = deletions;
	const reasons = reasonsInWords();
	await printLines(
		found
			.toSorted((a, b) => b.revision - a.revision)
			.map(({ label, time, isCompacted, isGone, existsAgain, reason, candidate }) => {
				const when = isCompacted ? t('before {0}', utcTime(time)) : isGone ? utcTime(time) : t('not deleted yet');
				const marks = [candidate && reason && t('left out: {0}', reasons[reason]), existsAgain && t('created again')];
				const what = isCompacted ? t('{0} (from a free page)', label) : label;
				return [when, what, ...marks.flatMap(mark => (mark ? [`(${mark})`] : []))].join('  ');
			}),
	);
	notify(
		t('Deleted objects: {0}. The backup shows deletions since {1}.', found.length, utcTime(since.time)),
		...leftOutInWords(recreated),
		...hintsOf(deletions),
	);
	if (found.length > 0) {
		notify(
			t('Print one as YAML: quorum undelete {0} KIND NAMESPACE/NAME', localCommand([backup.path])),
			t('To restore an object or a --namespace, add --apply --unlock. You approve a plan first.'),
		);
	}
}
