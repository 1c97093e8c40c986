import { logCheck } from '../log-check.ts';

/** A leader that waits for its disk cannot send heartbeats, so the other members start an election. */
export default logCheck({
	id: 'log/slow-disk',
	title: 'Disk was too slow for etcd',
	remedy:
		'Use a dedicated local SSD for etcd. Until then, find other processes that write to the disk. If this member is the leader, run `quorum move-leader`.',
	severity: 'warning',
});
