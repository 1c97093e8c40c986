import type { Command } from 'commander';
import { t } from '../../base/localize.ts';
import type { HostsFile } from '../../operations/recovery/hosts-file.ts';
import type { Survey } from '../../operations/run/recover/recover.ts';
import { notify } from '../print.ts';
import { enterWithoutEndpoints } from '../enter.ts';
import type { OperationFlags } from './flags.ts';
import type { Entered } from './operate.ts';

export interface HostsFlags extends OperationFlags {
	readonly hosts: string;
	readonly sshConfig?: string;
	readonly lost?: readonly string[];
}

export function withHosts(command: Command): Command {
	return command
		.requiredOption('--hosts <file>', t('path to hosts.json, which defines how to connect to each host'))
		.option('--ssh-config <file>', t('SSH configuration file to use instead of ~/.ssh/config'))
		.option(
			'--lost <name>',
			t('host or member whose data is lost for good, although Quorum could not read it (repeatable)'),
			(name: string, names: readonly string[] = []) => [...names, name],
		);
}

/** The hosts and the access to etcd that the options name. */
export interface OpenedHosts {
	readonly file: HostsFile;
	readonly entered: Entered;
}

export async function openHosts(flags: HostsFlags): Promise<OpenedHosts> {
	const { readHostsFile } = await import('../hosts-file.ts');
	const { withLost } = await import('../../operations/recovery/hosts-file.ts');
	const file = await readHostsFile(flags.hosts, flags.sshConfig);
	return { file: withLost(file, flags.lost ?? []), entered: await enterWithoutEndpoints(flags) };
}

export async function surveyHosts({ file, entered }: OpenedHosts): Promise<Survey> {
	const { survey } = await import('../../operations/run/recover/recover.ts');
	const { accessOf } = await import('../../connect/connect.ts');
	const access = await accessOf(entered.connection, entered.secrets);
	const abort = new AbortController();
	const stop = () => abort.abort();
	process.once('SIGINT', stop);
	try {
		return await survey(file, {
			signal: abort.signal,
			access,
			progress: (host, message) => notify(`${host}: ${message}`),
		});
	} finally {
		process.removeListener('SIGINT', stop);
	}
}
