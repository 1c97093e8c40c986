import { Command } from 'commander';
import type { Deletions } from '../backup/node/undelete.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { utcTime } from '../base/utc-time.ts';
import { encryptionOption } from './encryption-option.ts';
import { notify, print, printLines } from './print.ts';
import { terminalHost } from './terminal.ts';

interface UndeleteFlags {
	readonly encryptionProviderConfig?: string;
	readonly namespace?: string;
	readonly yaml?: boolean;
	readonly all?: boolean;
	readonly reveal?: boolean;
}

export function undeleteCommand(exit: (code: number) => void): Command {
	return new Command('undelete')
		.description(t('List the Kubernetes objects that were deleted, and print them as YAML to apply again'))
		.argument('<path>', t('snapshot, database or data directory of etcd'))
		.argument('[kind]', t('print the deleted object of this kind'))
		.argument('[name]', t('NAMESPACE/NAME, or NAME if the kind has no namespace'))
		.option('--namespace <name>', t('only this namespace and its objects'))
		.option('--yaml', t('print all listed objects as YAML, owners first'))
		.option('--all', t('also list objects that controllers create again, such as the pods of a Deployment'))
		.addOption(encryptionOption())
		.option('--reveal', t('print the values of Secrets'))
		.action(async (path: string, kind: string | undefined, name: string | undefined, flags: UndeleteFlags) => {
			if (kind !== undefined && name === undefined) {
				throw new ExpectedError(t('Specify the object: undelete PATH KIND NAMESPACE/NAME.'));
			}
			const { withBackup } = await import('../backup/node/open-backup.ts');
			const { findDeletions, onlyOne } = await import('../backup/node/undelete.ts');
			const { namespace, yaml = false, all = false, reveal = false, ...reading } = flags;
			const wanted = {
				...(kind !== undefined && { kind }),
				...(name !== undefined && { name }),
				...(namespace !== undefined && { namespace }),
				all,
			};
			const { signal } = terminalHost();
			await withBackup(
				path,
				signal,
				async backup => {
					const deletions = await findDeletions(backup, wanted, signal);
					if (kind !== undefined && name !== undefined) {
						const object = onlyOne(deletions, kind, name);
						if (object.kind === 'Secret' && !reveal) {
							throw new ExpectedError(t('The values of Secrets are hidden. Use --reveal to print them.'));
						}
						await print(deletions.manifestOf(object));
					} else {
						await (yaml ? printManifests(deletions, reveal) : printList(deletions, path));
					}
				},
				reading,
			);
			exit(0);
		});
}

async function printManifests(deletions: Deletions, reveal: boolean): Promise<void> {
	const readable = deletions.found.flatMap(({ object }) => object ?? []);
	const shown = readable.filter(({ kind }) => reveal || kind !== 'Secret');
	await print(shown.map(object => deletions.manifestOf(object)).join('---\n'));
	const [hidden, unreadable] = [readable.length - shown.length, deletions.found.length - readable.length];
	notify(
		...(hidden > 0 ? [t('! Secrets left out: {0}. Use --reveal to print them.', hidden)] : []),
		...(unreadable > 0 ? [t('! Objects left out because they cannot be read: {0}.', unreadable)] : []),
	);
}

async function printList({ found, since }: Deletions, path: string): Promise<void> {
	const newestFirst = found.toSorted((a, b) => b.revision - a.revision);
	await printLines(
		newestFirst.map(({ label, time, isCompacted }) =>
			isCompacted
				? `${t('before {0}', utcTime(time))}  ${t('{0} (from a free page)', label)}`
				: `${utcTime(time)}  ${label}`,
		),
	);
	notify(
		t('Deleted objects: {0}. The backup shows deletions since {1}.', found.length, utcTime(since.time)),
		...(found.length > 0 ? [t('Print one as YAML: quorum undelete {0} KIND NAMESPACE/NAME', path)] : []),
	);
}
