import { composed } from '../../procedures/remedy.ts';
import { keepAndRejoin, promote, replaceIfLost } from '../../procedures/member-remedies.ts';
import { leaderKnown, type Topic } from './topic.ts';

const peerActive = ['peer became active', 'peer … became active (3.4)'];

export const etcdMemberTopics = [
	/** A member that is too far behind receives the whole database; until then it does not participate in the cluster. */
	{
		id: 'log/snapshot-transfer',
		title: 'Snapshot transfer between members was slow or failed',
		because: 'a snapshot does not reach another member in time',
		remedy:
			'Check the network between the members and their disks. A member that cannot receive a snapshot cannot catch up.',
		severity: 'warning',
		isSymptom: true,
	},
	/** During an election, writes wait and requests in progress fail. */
	{
		id: 'log/leader-changes',
		title: 'Leader changed',
		because: 'the leader of etcd has changed',
		remedy: 'Check disk latency, CPU and network of the former leader shortly before each change.',
		severity: 'warning',
		isTransient: true,
		isSymptom: true,
	},
	/** Without a leader, writes and linearizable reads fail. */
	{
		id: 'log/no-leader',
		title: 'Cluster had no leader',
		because: 'etcd has no leader',
		remedy:
			'Make sure that a majority of the members is running and that they can reach each other. Then check disk and network latency at these times.',
		severity: 'error',
		isTransient: true,
		isSymptom: true,
		endedBy: leaderKnown,
	},
	/** A member that was paused may still act as leader; it must not revoke leases. */
	{
		id: 'log/former-leader',
		title: 'Former leader still tried to manage leases',
		remedy:
			'No action is required: newer etcd versions detect this in time. Many such lines mean that the member stalls from time to time.',
		severity: 'info',
	},
	/** The cluster tolerates fewer failures while a member is not reachable. */
	{
		id: 'log/peer-lost',
		title: 'Connection between members was lost',
		because: '{0} has lost the connection to a peer',
		isUrgent: true,
		remedy:
			'Check the error in the log line: a member that is down, a firewall or a certificate. Then check the network.',
		severity: 'warning',
		isTransient: true,
		isSymptom: true,
		endedBy: peerActive,
	},
	/** Leases and certificates depend on the local clock. */
	{
		id: 'log/clock-drift',
		title: 'Clock difference between members is too high',
		because: 'the clocks of {0} and a peer differ',
		remedy: 'Run a time synchronization service (NTP) on every node.',
		severity: 'warning',
	},
	/** Dropped messages are resent, but late heartbeats cause elections. */
	{
		id: 'log/network-overloaded',
		title: 'Raft messages were dropped',
		because: '{0} drops Raft messages that it cannot deliver in time',
		remedy: 'Check the bandwidth between the members, and look for a member that receives messages too slowly.',
		severity: 'warning',
		isSymptom: true,
	},
	/** The other members reject a removed member permanently. */
	{
		id: 'log/removed-member-running',
		title: 'Removed member is still running',
		because: 'a member that was removed from the cluster still runs',
		remedy: keepAndRejoin,
		severity: 'error',
	},
	/** Members that were bootstrapped separately, or that reuse the address of a former member, cannot join each other. */
	{
		id: 'log/clusters-mixed',
		title: 'Cluster ID or member ID mismatch between members',
		because: 'the members do not agree on the ID of the cluster or of a member',
		remedy:
			'Compare --initial-cluster, --initial-cluster-token and the peer URLs. One member uses an address or a data directory of another.',
		severity: 'error',
	},
	/** A member that cannot fetch the member list from another member does not start. */
	{
		id: 'log/joining-failed',
		title: 'New member could not reach the existing members',
		because: '{0} cannot reach another member',
		remedy: 'Check the peer URLs, the firewall and the certificates between the new member and its peers.',
		severity: 'error',
		isTransient: true,
		isSymptom: true,
		endedBy: peerActive,
	},
	/** A member publishes its name with its first write, which fails without a quorum. */
	{
		id: 'log/not-published',
		title: 'Member could not publish itself to the cluster',
		because: '{0} cannot write to the cluster, so its start does not finish',
		remedy: 'Start a majority of the members. The member then continues automatically.',
		severity: 'error',
		isTransient: true,
		isSymptom: true,
		endedBy: ['published local member to cluster through raft'],
	},
	/** A learner that is far behind would delay every write as a voter. */
	{
		id: 'log/learner-not-ready',
		title: 'Learner is not ready to be promoted',
		remedy: promote(
			'Wait until the learner has caught up, then run `quorum member promote NAME`. If it does not catch up, check its network.',
		),
		severity: 'info',
	},
	/** The change would leave the cluster without a quorum. */
	{
		id: 'log/reconfiguration-refused',
		title: 'Membership change was rejected',
		because: 'etcd refuses to change its members',
		remedy: composed(
			'Start the members that are down, then try again. A member that is lost must leave before others join.',
			replaceIfLost,
		),
		severity: 'warning',
	},
] as const satisfies readonly Topic[];
