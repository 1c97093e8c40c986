import type { ManualStep } from '../model/action.ts';
import type { Rancher } from './installation.ts';
import { deleteNode, moveServerData } from './replace-member.ts';
import { start } from './restart.ts';
import type { Target } from './target.ts';

/** For a stopped server without data, while the others have quorum. It is a replacement with nothing to stop and nothing to move. */
export function rejoinEmptyServer(rancher: Rancher, target: Target): ManualStep[] {
	const setServer = moveServerData(rancher, target).filter(({ calls = [] }) => calls.length === 0);
	return [deleteNode(rancher, target), ...setServer, ...start(rancher, target)];
}
