import type { OpenBackup } from './open-backup.ts';
import { findDeletions, type Wanted } from './undelete.ts';

/** How to restore one object: as it is at `revision`, or else as it was before its deletion. Undefined if the backup has neither. */
export async function findObject(
	backup: OpenBackup,
	object: Pick<Wanted, 'kind' | 'name'>,
	revision: number,
	signal: AbortSignal,
): Promise<Wanted | undefined> {
	for (const at of [revision, undefined]) {
		const wanted = { ...object, at, all: false };
		if ((await findDeletions(backup, wanted, signal)).found.length > 0) {
			return wanted;
		}
	}
	return undefined;
}
