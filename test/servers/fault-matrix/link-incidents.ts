import type { EtcdVersion } from '../../support/etcd-cluster.ts';
import type { linkFaults } from './link-faults.ts';

/** What the report must say about a fault of link-faults.ts. */
export interface LinkIncident {
	readonly fault: keyof typeof linkFaults;
	readonly version?: EtcdVersion;
	/** ID of the first cause; missing if there must be none. */
	readonly cause?: string;
	/** The first line. */
	readonly says: RegExp;
	/** What the text must also say. */
	readonly advises?: readonly RegExp[];
	readonly inDetails?: RegExp;
	/** Whether each printed test of the network succeeds during the fault. All do after the repair. */
	readonly testsPass?: readonly boolean[];
	/** Members that have failed, and so may be started or recovered. */
	readonly hasFailedMembers?: true;
}

const link = 'etcd/peer-link-broken';
const waiting = 'etcd/members-not-ready';
const snapshot = 'etcd/snapshot-transfer';
const all = 'rack-0, rack-1 and rack-2';
const because = (reason: string) => new RegExp(`(?:^|because )${RegExp.escape(reason)}\\.`, 'i');

const split221 = {
	fault: 'split-2-2-1',
	cause: link,
	says: because('the network has split the members into 3 groups: (rack-0, rack-1), (rack-2, rack-3) and (rack-4)'),
	advises: [/No group has quorum, which needs 3 connected voters/],
	testsPass: [false],
} as const;

export const linkIncidents: readonly LinkIncident[] = [
	{ fault: 'sound', says: /The cluster is up: 5 of 5 members are healthy\. It tolerates 2 failures\./ },
	{ fault: 'sound', version: '3.7', says: /The cluster is up: 5 of 5 members are healthy\./ },
	split221,
	{ ...split221, version: '3.4' },
	{ fault: 'split-2-2', cause: link, says: /fail because .* 2 groups: \(rack-0, rack-1\) and \(rack-2, rack-3\)/ },
	{
		fault: 'split-3-2',
		cause: link,
		says: /2 groups: \(rack-2, rack-3, rack-4\) and \(rack-0, rack-1\).* The cluster is up/,
		advises: [/rack-2, rack-3 and rack-4 can still form a quorum\. Requests to rack-0 and rack-1 fail/],
	},
	{ fault: 'three-alone', cause: link, says: because(`${all} cannot connect to each other`), testsPass: [false] },
	{
		fault: 'followers-cut',
		version: '3.5',
		cause: link,
		says: /^rack-1 and rack-2 cannot connect to each other.* one more failure loses quorum/,
	},
	{ fault: 'bridge', cause: link, says: /rack-0 and rack-1 cannot connect to rack-3 and rack-4/ },
	{ fault: 'chain', cause: link, says: /6 pairs of members cannot connect to each other/ },
	{
		fault: 'cut-and-dead',
		cause: link,
		says: because('rack-0 and rack-1 cannot connect to each other, and rack-2 is not running'),
		hasFailedMembers: true,
	},
	{
		fault: 'port-closed-inbound',
		cause: link,
		says: /rack-0 and rack-1 cannot connect to the peer port of rack-2/,
		testsPass: [false],
	},
	{ fault: 'port-closed-outbound', cause: link, says: /[Tt]he messages of rack-0 do not reach rack-2/ },
	{ fault: 'restart-of-one-behind-firewall', cause: link, says: /rack-2 is cut off from all other members/ },
	{ fault: 'deaf-leader', cause: link, says: /[Tt]he messages of rack-1 and rack-2 do not reach rack-0/ },
	{
		fault: 'proxy-buffers',
		cause: link,
		says: because(`the connections between ${all} are open, but carry no data`),
		advises: [/look for a proxy/],
		testsPass: [true, true],
	},
	{ fault: 'proxy-cuts', cause: link, says: /connections between .* keep breaking/, advises: [/look for a proxy/] },
	{
		fault: 'mtu-follower',
		cause: link,
		// A stalled connection does not break in every window.
		says: /rack-2(.*, although small messages pass| carries too little data)/,
		advises: [/lower the MTU/],
	},
	{ fault: 'mtu-of-host', cause: link, says: /[Tt]he network of rack-2 is losing large packets/, testsPass: [false] },
	{
		fault: 'narrow',
		cause: link,
		says: /rack-0 (to|and) rack-2 (carries too little|keep breaking)/,
		advises: [/bandwidth/],
	},
	{
		fault: 'snapshot',
		cause: snapshot,
		says: /rack-2 is receiving a snapshot of [\d.]+ MiB, which takes about \d\d s in all/,
		advises: [/nothing to do now/, /do not restart it/],
	},
	{ fault: 'snapshot-fails', cause: snapshot, says: /the transfer has failed (once|\d+ times)/, advises: [/act now/] },
	{ fault: 'snapshot-mtu', cause: snapshot, says: /its network loses large packets/, testsPass: [false] },
	{
		fault: 'peers-absent',
		cause: waiting,
		says: because('rack-1 and rack-2 are not running, and rack-0 is waiting for quorum'),
		advises: [/etcd does this after a start, until it has quorum/, /etcd 3\.6\.\d+ responds, with cluster ID/],
		hasFailedMembers: true,
	},
	{
		fault: 'tokens-differ',
		cause: waiting,
		says: /rack-2 were started with different values of --initial-cluster-token,/,
	},
	{ fault: 'lists-differ', cause: waiting, says: /rack-2 were started with different values of --initial-cluster,/ },
	{
		fault: 'schemes-differ',
		cause: waiting,
		says: /rack-2 begins with https:\/\/, but the peer port does not use TLS/,
	},
	{ fault: 'peer-ports-on-localhost', cause: waiting, says: /[Tt]he peer port of .* refuses connections/ },
	{
		fault: 'restart-behind-firewall',
		cause: waiting,
		says: because(`${all} have started, but are not serving clients, and seem to be waiting for quorum`),
		testsPass: [false, false],
	},
	{ fault: 'authorities-differ', cause: 'etcd/peer-certificate', says: /have peer certificates from different CAs/ },
	{
		fault: 'server-only-certificates',
		cause: 'etcd/peer-certificate',
		says: /is not valid for both ends of a connection/,
		advises: [/lacks the extended key usage clientAuth/],
	},
	{
		fault: 'three-clusters',
		cause: 'etcd/separate-clusters',
		says: because(`${all} are 3 separate clusters with different data`),
		advises: [/act now/],
		inDetails: /rack-0 8e9e05c52164694d .* rack-1 8e9e05c52164694d .* rack-2 8e9e05c52164694d /,
	},
];

export const nameIncident = ({ fault, version = '3.6' }: LinkIncident) => `${fault} with etcd ${version}`;
