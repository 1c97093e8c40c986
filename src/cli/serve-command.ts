import { once } from 'node:events';
import { existsSync, fstatSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Command } from 'commander';
import type { Serving } from '../backup/node/serve-clusters.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { stopGrowingYoungHeap } from '../base/node/young-heap.ts';
import { localCommand } from '../base/shell/local-command.ts';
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
	return t('Other users can read this kubeconfig, and with it the objects. Stop, and use --output instead of >.');
}

interface Started extends Serving {
	readonly warnings: readonly string[];
	/** A line for each. */
	readonly contexts: readonly string[];
}

/** Undefined if the path is not a bundle. */
async function startBundle(path: string, flags: ServeFlags, signal: AbortSignal): Promise<Started | undefined> {
	const { bundleContext, serveBundle } = await import('../app/saved/serve-saved.ts');
	const served = await serveBundle(path, signal, flags.showSecrets ?? false);
	if (!served) {
		return undefined;
	}
	if (flags.at.length > 0 || flags.encryptionProviderConfig !== undefined) {
		served.close();
		throw new ExpectedError(t('{0} is not a backup of etcd, which --at and --encryption-provider-config need.', path));
	}
	const context =
		served.collectedAt === undefined
			? t('Context {0}: the time of collection is not known, so ages count from now', bundleContext)
			: t('Context {0}: collected at {1}', bundleContext, utcTime(served.collectedAt));
	return { ...served, contexts: [context] };
}

async function startBackup(path: string, { at, ...reading }: ServeFlags, signal: AbortSignal): Promise<Started> {
	const { serveBackup } = await import('../backup/node/serve-backup.ts');
	stopGrowingYoungHeap();
	const served = await serveBackup(path, at, signal, reading);
	const contexts = served.moments.map(({ name, revision, writtenAt, errorSeconds }) =>
		errorSeconds === undefined
			? t('Context {0}: revision {1}, {2}', name, revision, utcTime(writtenAt))
			: t('Context {0}: revision {1}, {2} or up to {3} s later', name, revision, utcTime(writtenAt), errorSeconds),
	);
	return { ...served, contexts };
}

export function serveCommand(exit: (code: number) => void): Command {
	return new Command('serve')
		.description(
			t('Let kubectl read a backup of etcd or a support bundle like a cluster (read-only, only on this machine)'),
		)
		.argument('<path>', t('snapshot, database, data directory, support bundle or saved output of kubectl'))
		.option(
			'--at <revision or time>',
			t('also serve the cluster at this revision or time, as a context; can be repeated'),
			(value: string, before: readonly string[]) => [...before, value],
			[],
		)
		.addOption(encryptionOption())
		.option('--show-secrets', t('return the values of Secrets, which Helm needs, and do not remove secrets from logs'))
		.option(
			'--output <file>',
			t('write the kubeconfig to a new file, which is deleted at the end, instead of standard output'),
		)
		.action(async (path: string, { output, ...flags }: ServeFlags) => {
			if (output !== undefined && existsSync(output)) {
				// The file can be the user's own kubeconfig.
				throw new ExpectedError(t('{0} already exists. Choose another file.', output));
			}
			const { signal } = terminalHost(['SIGINT', 'SIGTERM']);
			const served = (await startBundle(path, flags, signal)) ?? (await startBackup(path, flags, signal));
			try {
				// The kubeconfig is private, because its address gives access to the backup.
				await (output === undefined
					? print(served.kubeconfig)
					: replaceFile(output, served.kubeconfig, { isPrivate: true }));
				notify(
					...served.warnings.map(warning => `! ${warning}`),
					...(output === undefined && canOthersReadOutput() ? [`! ${readableWarning()}`] : []),
					...served.contexts,
					t('Read it with: kubectl --kubeconfig {0} get pods -A', localCommand([output ?? 'FILE'])),
					flags.showSecrets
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
