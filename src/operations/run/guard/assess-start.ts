import { PrivateFolder } from '../../../base/node/private-folder.ts';
import { exits } from '../../../host/changes/propose/subject.ts';
import { memberComponents } from '../../changes/hosts/member-probe.ts';
import { judgeCopies } from '../../guard/copies.ts';
import { StartRefused, type MemberStart, type Risk } from '../../guard/member-start.ts';
import { isStoppedOnPurpose } from '../../guard/own-files.ts';
import { decide } from '../../recovery/decide.ts';
import { assessWithLosses } from '../recover/assess.ts';
import type { SeenCluster } from './read-cluster.ts';

export interface GuardRun {
	readonly signal: AbortSignal;
	tell(message: string): void;
}

/** Quorum default. */
const maxAssessments = 4;

/**
 * The assessment of a recovery, with the files that these members will start with. Throws `StartRefused`. A member in a crash loop
 * can give the others a quorum for a moment, so that copies are from before and after a write. There, a refusal must repeat itself.
 */
export async function assessStarts(
	starts: readonly MemberStart[],
	cluster: SeenCluster,
	run: GuardRun,
): Promise<Risk[]> {
	const mayWrite = cluster.hosts.some(
		({ state }) => !isStoppedOnPurpose(state) && memberComponents(state).some(one => exits(one, state)),
	);
	let refusal: string | undefined;
	for (let count = 1; ; count++) {
		try {
			return await assessOnce(starts, cluster, run);
		} catch (error) {
			if (!(error instanceof StartRefused) || !mayWrite || error.message === refusal || count === maxAssessments) {
				throw error;
			}
			refusal = error.message;
		}
	}
}

/** The copies are deleted afterward. */
async function assessOnce(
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
