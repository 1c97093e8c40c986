import { once } from 'node:events';
import { existsSync, fstatSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Command } from 'commander';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import { utcTime } from '../base/utc-time.ts';
import { replaceFile } from '../base/node/write-file.ts';
import { encryptionOption } from './encryption-option.ts';
import { notify, print } from './print.ts';
import { terminalHost } from './terminal.ts';

interface ServeFlags {
	readonly encryptionProviderConfig?: string;
	readonly at: readonly string[];
	readonly output?: string;
	readonly showSecrets?: boolean;
}

/** Whether standard output is a file that other users can read, as after `>` with the usual umask. */
function canOthersReadOutput(): boolean {
	const output = fstatSync(process.stdout.fd);
	return process.platform !== 'win32' && output.isFile() && (output.mode & 0o044) !== 0;
}

function readableWarning(): string {
	return t('Other users can read this kubeconfig, and with it the backup. Stop, and use --output instead of >.');
}

export function serveCommand(exit: (code: number) => void): Command {
	return new Command('serve')
		.description(t('Let kubectl read a backup of etcd like a cluster (read-only, only on this machine)'))
		.argument('<path>', t('snapshot, database or data directory'))
		.option(
			'--at <revision or time>',
			t('also serve the cluster at this revision or time, as a context; can be repeated'),
			(value: string, before: readonly string[]) => [...before, value],
			[],
		)
		.addOption(encryptionOption())
		.option('--show-secrets', t('return the values of Secrets, which Helm needs'))
		.option(
			'--output <file>',
			t('write the kubeconfig to a new file, which is deleted at the end, instead of standard output'),
		)
		.action(async (path: string, { at, output, ...reading }: ServeFlags) => {
			if (output !== undefined && existsSync(output)) {
				// The file can be the user's own kubeconfig.
				throw new ExpectedError(t('{0} already exists. Choose another file.', output));
			}
			const { serveBackup } = await import('../backup/node/serve-backup.ts');
			const { signal } = terminalHost(['SIGINT', 'SIGTERM']);
			const served = await serveBackup(path, at, signal, reading);
			try {
				// The kubeconfig is private, because its address gives access to the backup.
				await (output === undefined
					? print(served.kubeconfig)
					: replaceFile(output, served.kubeconfig, { isPrivate: true }));
				const lines = served.moments.map(({ name, revision, writtenAt, errorSeconds }) =>
					errorSeconds === undefined
						? t('Context {0}: revision {1}, {2}', name, revision, utcTime(writtenAt))
						: t(
								'Context {0}: revision {1}, {2} or up to {3} s later',
								name,
								revision,
								utcTime(writtenAt),
								errorSeconds,
							),
				);
				notify(
					...served.warnings.map(warning => `! ${warning}`),
					...(output === undefined && canOthersReadOutput() ? [`! ${readableWarning()}`] : []),
					...lines,
					t('Read it with: kubectl --kubeconfig {0} get pods -A', shellCommand([output ?? 'FILE'])),
					reading.showSecrets
						? t('Press Ctrl-C to stop. Every client with this kubeconfig can read the Secrets.')
						: t('Press Ctrl-C to stop. Secret values are hidden.'),
				);
				await (signal.aborted || once(signal, 'abort'));
			} finally {
				served.close();
				// The address in the kubeconfig is no longer valid.
				await (output === undefined || rm(output, { force: true }));
			}
			exit(0);
		});
}
