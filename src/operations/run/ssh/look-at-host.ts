import { join } from 'node:path';
import { writeOwnFile } from '../../../base/node/write-file.ts';
import type { HostSecrets, SshHost } from '../../../net/ssh/ssh-host.ts';
import {
	dataScript,
	leaderArguments,
	leaderScript,
	lookScript,
	readData,
	readLook,
	type HostData,
	type HostLook,
} from '../../recovery/look.ts';
import { runOnHost, succeedOnHost } from '../../../net/ssh/ssh.ts';

export interface Looker {
	readonly host: SshHost;
	readonly secrets: HostSecrets | undefined;
	readonly signal: AbortSignal;
	readonly sharing: string;
}

/** Time limit for commands that do not copy data. */
const lookMs = 20_000;

/** Collects facts about etcd on the host. Read-only. */
export async function lookAtHost(looker: Looker, manifests: readonly string[]): Promise<HostLook> {
	return readLook(await script(looker, lookScript, manifests));
}

/** Whether the running etcd has a leader and therefore a quorum; undefined if it could not be queried. */
export async function probeLeader(looker: Looker, look: HostLook): Promise<boolean | 'learner' | undefined> {
	const value = look.process ? await script(looker, `${leaderScript}echo "$value"`, leaderArguments(look)) : '';
	return { '0': false, '1': true, learner: 'learner' as const }[value.trim()];
}

/** Files in the data directory, and the member's certificates. */
export async function lookAtData(looker: Looker, dataDir: string, certificates: readonly string[]): Promise<HostData> {
	return readData(await script(looker, dataScript, [dataDir, ...certificates]));
}

/**
 * Copies a member's files to a local folder that only this user can read. The database is copied before the log: etcd writes
 * an entry to the log before the database, so the copied log contains all entries.
 */
export async function copyMember(
	looker: Looker,
	dataDir: string,
	files: HostData['files'],
	into: string,
	onFile: (path: string) => void,
): Promise<void> {
	const copy = async ({ path }: HostData['files'][number]) => {
		onFile(path);
		const { host, ...run } = looker;
		const argv = ['cat', '--', `${dataDir}/member/${path}`];
		await writeOwnFile(join(into, 'member', path), file =>
			runOnHost(host, argv, { ...run, into: output => file.writeFile(output) }),
		);
	};
	for (const file of files.filter(isDatabase)) {
		await copy(file);
	}
	const { files: now } = await lookAtData(looker, dataDir, []);
	for (const file of now.filter(each => !isDatabase(each))) {
		await copy(file);
	}
}

function isDatabase({ path }: HostData['files'][number]): boolean {
	return path === 'snap/db';
}

function script({ host, signal, ...run }: Looker, text: string, args: readonly string[]): Promise<string> {
	const within = AbortSignal.any([signal, AbortSignal.timeout(lookMs)]);
	return succeedOnHost(host, ['sh', '-s', '--', ...args], { ...run, signal: within, stdin: text });
}
