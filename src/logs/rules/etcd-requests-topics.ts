import { byInstallation } from '../../procedures/remedy.ts';
import { leaderKnown, type Topic } from './topic.ts';

export const etcdRequestTopics = [
	/** A leader that waits for its disk cannot send heartbeats, so the other members start an election. */
	{
		id: 'log/slow-disk',
		title: 'Disk was too slow for etcd',
		because: 'the disk or the CPU of {0} is too slow for etcd',
		remedy:
			'Use a dedicated local SSD for etcd. Until then, find other processes that write to the disk. If this member is the leader, run `quorum move-leader`.',
		severity: 'warning',
	},
	/** A request that takes longer than 100 ms to apply delays all later ones. */
	{
		id: 'log/slow-requests',
		title: 'Requests were slow',
		because: 'etcd needs too long to apply requests',
		remedy:
			'Check the key ranges in the log lines. Use pagination for large lists, and check whether disk or CPU was busy at these times.',
		severity: 'warning',
		isTransient: true,
		isSymptom: true,
	},
	/** A linearizable read asks the leader for the commit index; without a response the client times out. */
	{
		id: 'log/reads-waiting',
		title: 'Linearizable reads waited for the leader',
		because: 'linearizable reads wait for the leader',
		remedy: 'Check the network to the leader and the load on the leader at these times.',
		severity: 'warning',
		isTransient: true,
		isSymptom: true,
	},
	/** Retries of such requests never succeed. */
	{
		id: 'log/requests-failing',
		title: 'Invalid requests were rejected',
		because: 'etcd rejects requests of a client',
		remedy:
			'Check the client that sends them. Use smaller values and fewer operations per transaction, and restart lists after a compaction.',
		severity: 'warning',
		isTransient: true,
		isSymptom: true,
	},
	/** Probes and load balancers remove a member while its health check fails. */
	{
		id: 'log/health-failing',
		title: 'Health checks failed',
		because: 'etcd health checks are failing',
		isUrgent: true,
		remedy: 'Check the other log lines from the same time. The kubelet restarts a member whose health check fails.',
		severity: 'warning',
		isTransient: true,
		isSymptom: true,
		endedBy: leaderKnown,
	},
	/** Without free file descriptors, etcd cannot accept connections or open its files. */
	{
		id: 'log/file-descriptors',
		title: 'File descriptor limit is too low or almost reached',
		because: '{0} has too few free file descriptors',
		remedy: byInstallation({
			usual: 'Raise LimitNOFILE of the systemd service or the limit of the container.',
			talos: 'Find the clients that keep opening connections. If they are needed, raise the limit of the container.',
		}),
		severity: 'warning',
		isOfAnyProgram: true,
	},
] as const satisfies readonly Topic[];
