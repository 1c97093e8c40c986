import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { yieldingBetween } from '../../../base/node/yielding.ts';
import { lookAtData } from '../../../host/node/collect.ts';
import { copyMember } from '../../../host/node/copy-member.ts';
import { openRootShell, type HostShell } from '../../../host/node/shell.ts';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import { metaOf } from '../../../storage/format/meta-bucket.ts';
import { parseWalName, walItems } from '../../../storage/format/wal/wal-log.ts';
import { Target } from '../../../storage/inspect/target.ts';
import type { Executor, Seen } from '../../executor.ts';
import type { LogCondition } from '../../plan.ts';
import { LogComparison } from '../../recovery/changes/log-comparison.ts';

/** Reads the end of a member's WAL again, through a copy below `copies` that it then deletes. Read-only on the hosts. */
export function logExecutor(
	hosts: readonly SshHost[],
	secrets: Readonly<Record<string, HostSecrets>>,
	copies: string,
): Pick<Executor<never, LogCondition>, 'ask'> {
	return {
		ask: async (condition, { deadline, cancelled }) => {
			const host = hosts.find(({ name }) => name === condition.host);
			if (!host) {
				throw new ExpectedError(t('The plan does not define an SSH connection to {0}.', condition.host));
			}
			const signal = AbortSignal.any([deadline, cancelled]);
			// The name is the same for each attempt, so that one removes what a killed one has left.
			const folder = join(copies, `${hosts.indexOf(host)}.compared`);
			const remove = (): Promise<void> => rm(folder, { recursive: true, force: true });
			try {
				await remove();
				const shell = await openRootShell(host, { secrets: secrets[host.name], signal });
				return await compare(condition, shell, folder, signal);
			} catch (error) {
				throw signal.aborted ? new ExpectedError(t('The files of {0} were not read to the end.', host.name)) : error;
			} finally {
				await remove();
			}
		},
	};
}

async function compare(condition: LogCondition, shell: HostShell, folder: string, signal: AbortSignal): Promise<Seen> {
	const { files, problem } = await lookAtData(shell, condition, []);
	if (problem !== undefined) {
		throw new ExpectedError(t('{0}: {1}', shell.name, problem));
	}
	const comparison = new LogComparison(condition, await savedIndexOf(condition));
	const wal = files
		.map(({ path }) => path)
		.filter(path => path.startsWith('wal/'))
		.toSorted();
	const [oldest] = wal;
	if (oldest !== undefined) {
		const first =
			wal.findLast(path => (parseWalName(basename(path))?.firstIndex ?? 0) <= comparison.firstIndex) ?? oldest;
		await copyMember(
			shell,
			condition,
			[],
			folder,
			() => undefined,
			path => path.startsWith('wal/') && path >= first,
		);
		const target = new Target(folder);
		try {
			// Damage counts only if it changes the end of the log.
			for await (const item of yieldingBetween(
				walItems(target.wal(), () => undefined),
				signal,
			)) {
				comparison.add(item);
			}
		} finally {
			target.close();
		}
	}
	return comparison.result(files.some(({ path }) => path === 'snap/db'));
}

/** Undefined before the plan has saved the snapshot. */
async function savedIndexOf({ savedIn }: LogCondition): Promise<number | undefined> {
	if (savedIn === undefined || !existsSync(savedIn)) {
		return undefined;
	}
	const target = new Target(savedIn);
	try {
		return (await target.readDatabase(async database => metaOf(database))).consistentIndex ?? 0;
	} finally {
		target.close();
	}
}
