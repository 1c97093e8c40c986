import type { MemberDisk } from '../../../model/disk-facts.ts';
import { compareContent } from '../../../storage/analysis/copy-conflicts.ts';
import { compareDatabases } from '../../../storage/inspect/read-disks.ts';
import { isAssessed, type Assessment } from '../../recovery/assessment.ts';

/**
 * Compares the copies of all hosts, as `inspect` does. A copy that etcd wrote to meanwhile can lack revisions although its pages
 * are valid, so a difference between two members with a leader counts only for a database that has not changed since.
 */
export async function withComparedContent(
	assessments: readonly Assessment[],
	hasExactDatabase: (host: string) => Promise<boolean>,
	signal: AbortSignal,
): Promise<Assessment[]> {
	const seen = assessments.filter(isAssessed);
	const disks = await compareDatabases(
		seen.flatMap(({ disk }) => disk ?? []),
		signal,
	);
	const writing = seen.filter(({ look, hasLeader }) => look?.process && hasLeader !== false);
	const led = disks.filter(({ document }) => writing.some(({ disk }) => disk?.document === document));
	const differsFromPeer = (disk: MemberDisk): boolean =>
		led.includes(disk) &&
		led.some(other => isPeer(disk, other) && isPeer(other, disk) && compareContent(disk, other)?.isSame === false);
	const withComparison = async (each: Assessment): Promise<Assessment> => {
		const disk = disks.find(({ document }) => isAssessed(each) && each.disk?.document === document);
		if (!disk) {
			return each;
		}
		const isTorn = differsFromPeer(disk) && !(await hasExactDatabase(each.host.name));
		return { ...each, disk: isTorn ? { ...disk, isMixed: true } : disk };
	};
	return Promise.all(assessments.map(withComparison));
}

function isPeer({ database }: MemberDisk, { memberId }: MemberDisk): boolean {
	return database?.members.some(({ id }) => id === memberId) ?? false;
}
