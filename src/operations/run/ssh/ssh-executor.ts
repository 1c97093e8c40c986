import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import type { Executor, StepRun } from '../../executor.ts';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import type { SshAction, SshCondition } from '../../plan.ts';
import { outputOf, type Ran } from '../../../net/route/command.ts';
import { shellOn } from '../../../host/node/shell.ts';
import { storedPathOf } from '../../../base/node/archive/unpacked-files.ts';
import { openEtcdPath } from '../../../storage/node/open-packed.ts';

export function findPlanHost(hosts: readonly SshHost[], name: string): SshHost {
	const host = hosts.find(each => each.name === name);
	if (!host) {
		throw new ExpectedError(t('The plan does not define an SSH connection to {0}.', name));
	}
	return host;
}

/** Runs commands on the hosts of the plan only. Only the plan runner may use it. */
export function sshExecutor(
	hosts: readonly SshHost[],
	secrets: Readonly<Record<string, HostSecrets>>,
): Executor<SshAction, SshCondition> {
	const runOf = async ({ host, argv, stdin, file: path }: SshAction, { deadline: signal }: StepRun): Promise<Ran> => {
		// A plan can be resumed by another process, so it names the packed file.
		using opened = path === undefined ? undefined : await openEtcdPath(path, signal);
		const file = opened && storedPathOf(opened.path);
		return await shellOn(findPlanHost(hosts, host), { secrets: secrets[host], signal }).run(argv, { stdin, file });
	};
	return {
		act: async (action, run) => {
			const output = outputOf(action.host, await runOf(action, run));
			return output.trim() === '' ? undefined : output.trim();
		},
		ask: async (condition, run) => {
			const { code, stdout } = await runOf(condition, run);
			const isExpected = condition.expect === undefined || stdout.trim() === condition.expect;
			return code === 0 && isExpected
				? { holds: true, reported: condition.holds }
				: { holds: false, reported: [condition.fails, stdout.trim()].filter(Boolean).join(' ') };
		},
	};
}
