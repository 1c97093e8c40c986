import { resolve } from 'node:path';
import type { Command } from 'commander';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { HostsFile } from '../../operations/recovery/hosts-file.ts';
import type { Purpose } from '../../operations/recovery/without-plan.ts';
import type { Survey } from '../../operations/run/recover/recover.ts';
import { sudoOptions, type SudoFlags } from '../login/login-options.ts';
import { notify } from '../print.ts';
import { enterWithoutEndpoints } from '../enter.ts';
import type { OperationFlags } from './flags.ts';
import type { Entered } from './operate.ts';

export interface HostsFlags extends OperationFlags, SudoFlags {
	readonly hosts?: string;
	readonly sshConfig?: string;
	readonly lost?: readonly string[];
}

export function withHosts(command: Command): Command {
	return command
		.option('--hosts <file>', t('path to hosts.json, which defines how to connect to each host'))
		.option('--ssh-config <file>', t('SSH configuration file to use instead of ~/.ssh/config'))
		.option(
			'--lost <name>',
			t('host or member whose data is lost for good, although Quorum could not read it (repeatable)'),
			(name: string, names: readonly string[] = []) => [...names, name],
		);
}

/** The options of `withHosts` for a later command, which can run in another folder. */
export function hostsOptions(flags: HostsFlags): string[] {
	const { hosts, sshConfig, lost = [] } = flags;
	return [
		...(hosts === undefined ? [] : ['--hosts', resolve(hosts)]),
		...(sshConfig === undefined ? [] : ['--ssh-config', resolve(sshConfig)]),
		...sudoOptions(flags),
		...lost.flatMap(name => ['--lost', name]),
	];
}

/** The hosts and the access to etcd that the options name. */
export interface OpenedHosts {
	readonly file: HostsFile;
	readonly entered: Entered;
}

/** Quorum default. A cluster without quorum still lists its members. */
const installationMs = 3000;

/** Throws if the options show an installation without plans. Talos and a StatefulSet have no hosts that could show it. */
export async function openHosts(flags: HostsFlags, purpose: Purpose): Promise<OpenedHosts> {
	const { readHostsFile } = await import('../hosts-file.ts');
	const { withLost } = await import('../../operations/recovery/hosts-file.ts');
	const { withoutRecoveryPlans } = await import('../../procedures/vendor.ts');
	const isTyped = flags.endpoints !== undefined && !flags.fromVariables?.includes('endpoints');
	const named = isTyped || flags.connection !== undefined ? await enterWithoutEndpoints(flags) : undefined;
	const refusal = named && (await whyWithoutPlan(named, purpose));
	if (refusal !== undefined || flags.hosts === undefined) {
		throw new ExpectedError(
			refusal ?? `${t('Specify the hosts of all members with --hosts FILE.')} ${withoutRecoveryPlans()}`,
		);
	}
	const file = await readHostsFile(flags.hosts, flags.sshConfig);
	return { file: withLost(file, flags.lost ?? []), entered: named ?? (await enterWithoutEndpoints(flags)) };
}

async function whyWithoutPlan({ connection, secrets }: Entered, purpose: Purpose): Promise<string | undefined> {
	const { readClusterState } = await import('../../operations/run/cluster-state.ts');
	const { vendorsProcedure } = await import('../../operations/recovery/without-plan.ts');
	try {
		const { installation } = await readClusterState(connection, secrets, installationMs, new AbortController().signal);
		return installation && vendorsProcedure(installation, purpose);
	} catch (error) {
		// No member may respond, which is a reason to recover. Then the hosts show the installation.
		if (error instanceof ExpectedError) {
			return undefined;
		}
		throw error;
	}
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
