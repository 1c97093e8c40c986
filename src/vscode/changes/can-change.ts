import type { ChangeRequest } from '../../operations/changes/request.ts';
import { lacksSsh } from '../../procedures/find-place.ts';
import { isBackupKey } from '../backups/backups.ts';
import type { SessionRun } from '../session.ts';

type Diagnosed = Pick<SessionRun, 'source' | 'collected'>;

export function needsHosts(changes: ChangeRequest['changes']): boolean {
	return changes.some(change => 'host' in change);
}

/** Whether the run is of a live cluster whose nodes Quorum can reach. */
export function canChangeHosts({ source, collected }: Diagnosed): boolean {
	return source.kind === 'nodes' || ((source.kind === 'connection' || isContext(source)) && !lacksSsh(collected.facts));
}

/** Whether Quorum can make these changes in the cluster of the run. */
export function canChange(run: Diagnosed, changes: ChangeRequest['changes']): boolean {
	return canChangeHosts(run) || (isContext(run.source) && !needsHosts(changes));
}

function isContext({ kind, key }: SessionRun['source']): boolean {
	return kind === 'kubernetes' && !isBackupKey(key);
}
