import { PrivateFolder } from '../../../base/node/private-folder.ts';
import { judgeCopies } from '../../guard/copies.ts';
import type { MemberStart, Risk } from '../../guard/member-start.ts';
import { decide } from '../../recovery/decide.ts';
import { assessWithLosses } from '../recover/assess.ts';
import type { SeenCluster } from './read-cluster.ts';

export interface GuardRun {
	readonly signal: AbortSignal;
	tell(message: string): void;
}

/**
 * The assessment of a recovery, with the files that these members will start with. Throws `StartRefused`. The copies are deleted
 * afterward.
 */
export async function assessStarts(
	starts: readonly MemberStart[],
	{ given, hosts, live }: SeenCluster,
	{ signal, tell }: GuardRun,
): Promise<Risk[]> {
	const nameOf = (host: string): string => hosts.find(({ login }) => login.ssh.name === host)?.name ?? host;
	const listed = given.logins.map(({ ssh, unit }) => ({ name: nameOf(ssh.name), ssh, unit }));
	const secrets = Object.fromEntries(given.logins.map(({ ssh, secrets: own = {} }) => [nameOf(ssh.name), own]));
	using folder = await PrivateFolder.create('copies');
	const assessments = await assessWithLosses(listed, secrets, folder.path, {
		signal,
		access: live?.secrets.access,
		texts: new Map(starts.map(({ host, texts }) => [nameOf(host), texts])),
		progress: (host, message) => tell(`${host}: ${message}`),
	});
	const names = starts.map(({ host }) => nameOf(host));
	return judgeCopies(names, assessments, decide(assessments));
}
