import { Command } from 'commander';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { stopGrowingYoungHeap } from '../base/node/young-heap.ts';
import { encryptionOption } from './encryption-option.ts';
import { notify, printLines } from './print.ts';
import { terminalHost } from './terminal.ts';

interface HistoryFlags {
	readonly all?: boolean;
	readonly encryptionProviderConfig?: string;
}

export function historyCommand(exit: (code: number) => void): Command {
	return new Command('history')
		.description(t('Show who changed a Kubernetes object, when and what, from the files of etcd'))
		.argument('<path>', t('snapshot, database or data directory of etcd, or state.db of K3s'))
		.argument('[kind]', t('kind, plural or short name, such as deploy; without it, show who writes most'))
		.argument('[name]', t('NAMESPACE/NAME, or NAME if the kind has no namespace'))
		.addOption(encryptionOption())
		.option('--all', t('also show versions in which only the status changed'))
		.action(
			async (
				path: string,
				kind: string | undefined,
				name: string | undefined,
				{ all = false, ...reading }: HistoryFlags,
			) => {
				if (kind !== undefined && name === undefined) {
					throw new ExpectedError(t('Specify the object: history PATH KIND NAMESPACE/NAME.'));
				}
				const { withBackup } = await import('../backup/node/open-backup.ts');
				const { signal } = terminalHost();
				stopGrowingYoungHeap();
				await withBackup(
					path,
					signal,
					async backup => {
						notify(...backup.notes);
						if (kind === undefined || name === undefined) {
							const { writeReport } = await import('../backup/node/write-report.ts');
							await printLines(await writeReport(backup, signal));
							return;
						}
						const { historyLines, historyOf } = await import('../backup/node/object-history.ts');
						const { lines, notes } = historyLines(historyOf(backup, { kind, name }), all);
						await printLines(lines);
						notify(...notes);
					},
					reading,
				);
				exit(0);
			},
		);
}
