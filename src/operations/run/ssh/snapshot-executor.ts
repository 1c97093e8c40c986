import type { Readable } from 'node:stream';
import { shellOn } from '../../../host/node/shell.ts';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import { outputOf } from '../../../net/route/command.ts';
import type { Executor, StepRun } from '../../executor.ts';
import type { SshAction, SshCondition } from '../../plan.ts';
import { writeSnapshot } from '../etcd/snapshot.ts';
import { sshExecutor } from './ssh-executor.ts';

/** Runs the commands for a snapshot on its node, and downloads it. */
export function snapshotHostExecutor(
	host: SshHost,
	secrets: Readonly<Record<string, HostSecrets>>,
): Executor<SshAction, SshCondition> {
	const ssh = sshExecutor([host], secrets);
	return {
		...ssh,
		act: (action, run) =>
			action.into === undefined
				? ssh.act(action, run)
				: download(host, action.argv, action.into, secrets[host.name], run),
	};
}

function download(
	host: SshHost,
	argv: readonly string[],
	path: string,
	secrets: HostSecrets | undefined,
	run: StepRun,
): Promise<string> {
	return writeSnapshot(path, run, async writer => {
		const signal = AbortSignal.any([run.deadline, run.cancelled]);
		const into = async (output: Readable): Promise<void> => {
			for await (const bytes of output) {
				await writer.add(bytes as Buffer);
			}
		};
		outputOf(host.name, await shellOn(host, { secrets, signal }).run(argv, { into }));
	});
}
