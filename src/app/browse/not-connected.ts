import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ClusterState } from './live-cluster.ts';

/** A cluster of the sidebar could not be opened. The message is the reason. */
export class NotConnectedError extends ExpectedError {
	readonly state: ClusterState;

	constructor(state: ClusterState) {
		super('reason' in state ? state.reason : t('This cluster is not connected.'));
		this.state = state;
	}
}
