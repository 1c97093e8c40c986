import type { Readable } from 'node:stream';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import { outputOf, runOnHost, type SshRun } from '../../../net/ssh/ssh.ts';
import type { Executor, StepRun } from '../../executor.ts';
import type { SshAction, SshCondition } from '../../plan.ts';
import { writeSnapshot } from '../etcd/snapshot.ts';
import { sshExecutor } from './ssh-executor.ts';

/** Runs the commands for a snapshot on its node, and downloads it. */
export function snapshotHostExecutor(
	host: SshHost,
	secrets: Readonly<Record<string, HostSecrets>>,
	sharing: string,
): Executor<SshAction, SshCondition> {
	const ssh = sshExecutor([host], secrets, sharing);
	const login = { secrets: secrets[host.name], sharing };
	return {
		...ssh,
		act: (action, run) =>
			action.into === undefined ? ssh.act(action, run) : download(host, action.argv, action.into, login, run),
	};
}

function download(
	host: SshHost,
	argv: readonly string[],
	path: string,
	login: Pick<SshRun, 'secrets' | 'sharing'>,
	run: StepRun,
): Promise<string> {
	return writeSnapshot(path, run, async writer => {
		const ended = new AbortController();
		const signal = AbortSignal.any([run.deadline, run.cancelled, ended.signal]);
		const into = async (output: Readable): Promise<void> => {
			for await (const bytes of output) {
				await writer.add(bytes as Buffer);
			}
		};
		try {
			outputOf(host.name, await runOnHost(host, argv, { ...login, signal, into }));
		} finally {
			// After a failed write, ssh would wait for a reader.
			ended.abort();
		}
	});
}
