import type { TieRule } from '../../engine/ties.ts';

/** Which cause of etcd is shown if two explain the same. */
export const etcdTies: readonly TieRule[] = [
	// With free space, only the alarm is left to clear.
	{ winners: ['etcd/alarm-left'], losers: ['etcd/space-used-up'] },
	// The member reports this work itself. From outside, it looks like any stall.
	{
		winners: ['etcd/defragmentation', 'etcd/snapshot-transfer'],
		losers: ['etcd/member-pauses', 'etcd/elections-too-slow', 'etcd/client-overload'],
	},
	// A process that does not run also finishes no commit.
	{ winners: ['etcd/member-pauses'], losers: ['etcd/database-blocked', 'etcd/client-overload'] },
	// A new certificate does not help while its CA has expired, or while etcd cannot load it.
	{ winners: ['etcd/ca-expired', 'etcd/certificate-unloadable'], losers: ['etcd/certificate-expired'] },
	// Both expire on the same day, and one renewal cures both.
	{ winners: ['etcd/certificate-expired'], losers: ['etcd/peer-certificate'] },
	// If each member is alone, or none has quorum, there is no cluster that one of them has left.
	{ winners: ['etcd/separate-clusters', 'etcd/members-not-ready'], losers: ['etcd/own-cluster'] },
	// Data under the wrong identity differs from that of the others, and is at the wrong address.
	{
		winners: ['etcd/own-cluster', 'etcd/swapped-data', 'etcd/copied-data'],
		losers: ['etcd/data-corrupt', 'etcd/member-never-started', 'etcd/forced-new-cluster', 'etcd/peer-certificate'],
	},
	// After a swap, each member ID is also seen in two places.
	{ winners: ['etcd/swapped-data'], losers: ['etcd/copied-data'] },
	// Members from an old snapshot never start either, but must not be started.
	{ winners: ['etcd/members-left-from-restore'], losers: ['etcd/member-never-started'] },
	// The members that were forced out can have the newest data, so they must not be discarded.
	{ winners: ['etcd/forced-new-cluster'], losers: ['etcd/not-a-member'] },
	// A member that is rejected, or whose name does not resolve, also seems not to listen at its peer URL.
	{
		winners: ['etcd/versions-apart', 'etcd/peer-certificate', 'etcd/peer-names', 'etcd/not-a-member'],
		losers: ['etcd/peer-address-changed'],
	},
	// These are reasons for a client port that does not respond.
	{
		winners: [
			'etcd/api-server-endpoints',
			'etcd/database-blocked',
			'etcd/peer-address-changed',
			'etcd/rolling-restart',
		],
		losers: ['etcd/client-port-silent'],
	},
	// It names the kind of load.
	{ winners: ['etcd/watches-not-closed'], losers: ['etcd/client-overload'] },
	// A disk also gets slow under load. If commits hang, that says more than their time.
	{ winners: ['etcd/client-overload', 'etcd/database-blocked'], losers: ['etcd/slow-disk'] },
	// No certificate should name an address that clients cannot use.
	{ winners: ['etcd/advertised-url-wrong'], losers: ['etcd/advertised-name-uncertified'] },
	// Connections also close and open again if a link is cut or a member crashes.
	{ winners: ['etcd/peer-link-broken', 'etcd/crash-loop'], losers: ['etcd/member-restarted'] },
	// A member that is back needs no start, and neither does one whose packets are lost.
	{ winners: ['etcd/member-restarted', 'etcd/network-lossy'], losers: ['etcd/member-down'] },
	// An absent member delays the others, and a member without CPU answers late over any network.
	{ winners: ['etcd/member-down', 'etcd/member-starved'], losers: ['etcd/slow-network'] },
	// Elections follow from any delay, and a slow member rejects nobody.
	{
		winners: ['etcd/slow-network', 'etcd/several-leaders'],
		losers: ['etcd/leader-unstable', 'etcd/access-refused', 'etcd/client-busy'],
	},
	// These say why requests fail.
	{
		winners: [
			'etcd/alarm-active',
			'etcd/leader-unstable',
			'etcd/access-refused',
			'etcd/client-busy',
			'etcd/watcher-behind',
		],
		losers: ['etcd/requests-fail'],
	},
];
