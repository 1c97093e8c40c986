import { nodeSnapshotsInWords } from '../../storage/analysis/node-snapshots.ts';
import ofFiles from '../../storage/checks/snapshot-in-data-directory.ts';
import { hostCheck } from '../analysis/fault.ts';

/** A plan that runs in an etcd pod can save a snapshot only in the data directory. There it takes space from etcd, and is lost with the data. */
export default hostCheck({
	id: 'host/snapshot-in-data-directory',
	title: 'Snapshot is still in the etcd data directory',
	remedy: ofFiles.remedy,
	severity: 'warning',
	layer: 'host',
	reads: ['data'],
	*faults({ name, state }) {
		if (state.etcdData?.nodeSnapshots) {
			yield { message: nodeSnapshotsInWords(name, state.etcdData.nodeSnapshots) };
		}
	},
});
