import assert from 'node:assert/strict';
import { allCauses, allChecks } from '../../../../src/app/checks-for.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { explain, type Explained } from '../../../../src/engine/explain.ts';
import { likelyPeers } from '../../../../src/etcd/client/peer-connections.ts';
import { stateOf } from '../../../../src/etcd/analysis/state.ts';
import { kubernetesStateOf } from '../../../../src/kubernetes/analysis/state.ts';
import type { Facts, PeerConnection, Reply } from '../../../../src/model/facts.ts';
import { headlineOf, urgencyOf } from '../../../../src/report/headline.ts';
import { logCauses } from '../../../../src/causes/of-logs.ts';
import { logChecks } from '../../../../src/logs/checks/index.ts';
import {
	answering,
	each,
	except,
	factsOf,
	handshakeOf,
	ids,
	memberListOf,
	memberOf,
	metricsOf,
	now,
	samplesOf,
	silent,
	statusOf,
} from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { nodeOf, staticPodOf } from '../../../support/kubernetes-objects.ts';
import { votesOf } from '../../../../src/etcd/analysis/votes.ts';

function explained(overrides: Partial<Facts>): Explained {
	// Later patches need a ClusterRoleBinding, whose absence would be the worst finding.
	const facts = factsOf({ apiServerVersion: { gitVersion: 'v1.36.0', major: 1, minor: 36 }, ...overrides });
	const state = stateOf(facts);
	const about = { name: '', takenAt: now, causes: allCauses, ...(state && { state }) };
	return explain(diagnose(allChecks, { facts, gaps: {} }, defaultSettings, about));
}

function headline(overrides: Partial<Facts>): string {
	return headlineOf(explained(overrides)) ?? '';
}

const statuses = each(index => statusOf(index));
const reads = each(() => ({ tookMs: 2 }));
const peers = factsOf().peerConnections;
const closed = { stage: 'tcp', message: 'connect ECONNREFUSED' } as const;

const alone = [...samplesOf(), { name: 'etcd_network_active_peers', labels: { Remote: ids[0] ?? '' }, value: 0 }];

/** The peer port of m2 gives this answer, or none. */
function peersWith(answer?: PeerConnection): Reply<PeerConnection>[] {
	return peers.map(({ endpoint, memberId = '' }, index) => ({
		endpoint,
		memberId,
		...(index < 2 ? { answer: { status: 200 } } : answer ? { answer } : { silence: closed }),
	}));
}

describe('causes', () => {
	it('are empty for a healthy cluster', () => {
		assert.equal(
			headline({}),
			'The cluster is up: 3 of 3 members are healthy. It tolerates 1 failure. No writes in the last 10 s.',
		);
	});

	it('include frequent elections unless they were all before the start of a member', () => {
		const seenBy = (...counts: number[]) => {
			const page = (index: number) =>
				samplesOf({
					etcd_server_leader_changes_seen_total: counts[index],
					process_start_time_seconds: now / 1000 - 400,
				});
			return explained({ metrics: each(index => metricsOf(page(index), page(index), index)) });
		};
		assert.equal(seenBy(6, 6, 3).causes[0]?.cause, 'etcd/leader-unstable');
		const repaired = seenBy(6, 6, 1);
		assert.deepEqual(repaired.causes, []);
		assert.ok(repaired.risks.some(({ check }) => check === 'etcd/leader-changes'));
	});

	it('include a member that is down only without a more specific cause', () => {
		const down = {
			statuses: except(statuses, 2, silent(2)),
			linearizableReads: except(reads, 2, silent(2)),
			peerConnections: peersWith(),
		};
		assert.match(headline(down), /^m2 is not running.* one more failure loses quorum/);
		const apiServer = {
			document: 'kube-apiserver.yaml',
			component: 'kube-apiserver',
			flags: { 'etcd-servers': 'http://127.0.0.1:32379' },
		};
		assert.match(headline({ ...down, manifests: [apiServer] }), /it uses only m2, which is not responding\./);
	});

	it('distinguish a member that is down from one that runs', () => {
		const hangs = silent(2, 'deadline', 'No response within 5 s.');
		const down = {
			statuses: except(statuses, 2, hangs),
			linearizableReads: except(reads, 2, hangs),
			versions: except(factsOf().versions, 2, hangs),
		};
		assert.match(headline({ ...down, peerConnections: peersWith() }), /^m2 is not responding\./);
		assert.match(
			headline({ ...down, peerConnections: peersWith({ status: 200, clusterId: 'abc' }) }),
			/^m2 belongs to another cluster\./,
		);
		const waiting = headline({ ...down, peerConnections: peersWith({ status: 200 }) });
		assert.match(waiting, /^m2 has started, but has not joined the cluster\./);
		const received = (value: number) => [
			...samplesOf(),
			{ name: 'etcd_network_peer_received_bytes_total', labels: { From: ids[2] ?? '' }, value },
			...ids.slice(1).map(Remote => ({ name: 'etcd_network_active_peers', labels: { Remote }, value: 1 })),
		];
		const metrics = except(factsOf().metrics, 0, answering(0, metricsOf(received(10), received(90))));
		assert.match(
			headline({ ...down, metrics, peerConnections: peersWith() }),
			/^The client port of m2 is not responding, although the member is running.* The cluster is up/,
		);
		const ended = { statuses: except(statuses, 2, silent(2, 'tcp', closed.message)), metrics };
		assert.match(headline({ ...ended, peerConnections: peersWith() }), /^m2 is not running\./);
		const unresolved = { statuses: except(statuses, 2, silent(2, 'dns', 'getaddrinfo ENOTFOUND')) };
		assert.match(headline(unresolved), /^The host name of m2 cannot be resolved\./);
	});

	it('do not claim an outage if the queried members cannot show it', () => {
		const one = {
			statuses: [silent(0, 'tcp', closed.message)],
			linearizableReads: [silent(0)],
			memberLists: [silent(0)],
		};
		assert.match(
			headline(one),
			/^The cluster could not be checked because etcd is not running at 127\.0\.0\.1:2379\.$/,
		);
		const onlyM2 = {
			statuses: [answering(2, statusOf(2, { leaderId: '0' }))],
			linearizableReads: [silent(2, 'etcd', 'etcdserver: request timed out')],
			memberLists: [answering(2, memberListOf())],
			metrics: [answering(2, metricsOf(alone, alone, 2))],
		};
		assert.equal(explained(onlyM2).state?.reads, 'unknown');
		const dead = peers.map(({ endpoint, memberId = '' }, index) => ({
			endpoint,
			memberId,
			...(index < 2 ? { silence: closed } : { answer: { status: 200 } }),
		}));
		assert.match(
			headline({ ...onlyM2, peerConnections: dead }),
			/^Reads and writes fail because m0 and m1 are not running\.$/,
		);
	});

	it('include expired peer certificates if members wait for each other and send no member list', () => {
		const { peerConnections: _peers, ...facts } = factsOf();
		const waiting = each(() => 0).map((_, index) => silent(index, 'deadline', 'No response within 5 s.'));
		const peerConnections = likelyPeers(facts.endpoints.map(({ url }) => url)).map(from => ({
			...from,
			answer: { handshake: handshakeOf(0, { notAfter: '2026-08-19T00:00:00.000Z' }) },
		}));
		const down = { statuses: waiting, linearizableReads: waiting, memberLists: waiting, versions: waiting };
		assert.equal(
			headline({ ...down, peerConnections }),
			'Reads and writes fail because the peer certificate of all 3 members expired on 2026-08-19.',
		);
	});

	it('explain lost quorum with the certificates of the missing members', () => {
		const hangs = (index: number) => silent(index, 'deadline', 'No response within 5 s.');
		const { causes } = explained({
			statuses: [answering(0, statusOf(0, { leaderId: '0' })), hangs(1), hangs(2)],
			linearizableReads: [silent(0, 'etcd', 'etcdserver: request timed out'), hangs(1), hangs(2)],
			versions: [...factsOf().versions.slice(0, 1), hangs(1), hangs(2)],
			peerConnections: peers.map(({ endpoint, memberId = '' }, index) => ({
				endpoint,
				memberId,
				answer: { handshake: handshakeOf(index, index > 0 ? { notAfter: '2026-08-19T00:00:00.000Z' } : {}) },
			})),
		});
		assert.deepEqual(
			causes.map(({ because }) => because),
			['the peer certificate of m1 and m2 expired on 2026-08-19'],
		);
	});

	it('name the member that denies a connection that the others accept', () => {
		const rejected = silent(1, 'tls', 'The server rejected the client certificate.');
		const facts = { statuses: except(statuses, 1, rejected), linearizableReads: except(reads, 1, rejected) };
		assert.match(headline(facts), /^The TLS handshake with m1 fails.* The cluster is up/);
	});

	it('include a member that was left out of a restore', () => {
		const members = [memberOf(0), memberOf(1), memberOf(2, { clientUrls: [] })];
		const hangs = silent(2, 'deadline', 'No response within 5 s.');
		const { causes } = explained({
			memberLists: each(() => memberListOf({ members })),
			statuses: except(statuses, 2, hangs),
			linearizableReads: except(reads, 2, hangs),
			peerConnections: peersWith({ status: 200, clusterId: 'abc' }),
		});
		assert.equal(causes[0]?.because, 'm2 belongs to another cluster');
		assert.ok(causes[0].findings.some(({ check }) => check === 'etcd/member-unreachable'));
	});

	it('include a member that was started with a copy of other data', () => {
		const copied = [memberOf(0), memberOf(1), memberOf(2, { name: 'm1', clientUrls: memberOf(1).clientUrls })];
		const memberLists = each(() => memberListOf({ members: copied }));
		const stopped = {
			memberLists,
			statuses: except(statuses, 1, silent(1)),
			linearizableReads: except(reads, 1, silent(1)),
		};
		const says = /^m1 was started with the data directory of another member.* one more failure loses quorum/;
		assert.match(headline(stopped), says);
		assert.match(
			explained({ statuses: except(statuses, 1, answering(1, statusOf(2))) }).causes[0]?.because ?? '',
			/^m1 was started with the data directory of another member$/,
		);
	});

	it('distinguish a broken link from a member that is cut off', () => {
		const peersOf = (index: number) => ids.filter((_, other) => other !== index);
		// m2 has no leader. Others receive its requests for votes, but do not answer them while they have a leader.
		const metrics = (receivers: readonly number[]) =>
			each(index => {
				const samples = (value: number) => [
					...samplesOf(),
					...peersOf(index).flatMap(peer => [
						{ name: 'etcd_network_active_peers', labels: { Remote: peer }, value: 1 },
						{
							name: 'etcd_network_peer_received_bytes_total',
							labels: { From: peer },
							value: index < 2 && (peer !== ids[2] || receivers.includes(index)) ? value : 0,
						},
					]),
				];
				return metricsOf(samples(10), samples(90), index);
			});
		const leaderless = answering(2, statusOf(2, { leaderId: '0' }));
		const facts = {
			statuses: except(statuses, 2, leaderless),
			linearizableReads: except(reads, 2, silent(2, 'etcd', 'etcdserver: request timed out')),
		};
		assert.match(headline({ ...facts, metrics: metrics([1]) }), /^m0 and m2 cannot connect to each other\./);
		assert.match(headline({ ...facts, metrics: metrics([]) }), /^m2 is cut off from all other members\./);
	});

	it('include voters that were added and never started, and removed ones that are still queried', () => {
		const added = memberOf(2, { id: 'abc', name: '', clientUrls: [], peerUrls: ['http://10.0.0.9:2380'] });
		const lists = (members: readonly ReturnType<typeof memberOf>[]) => each(() => memberListOf({ members }));
		const [m0, m1] = [memberOf(0), memberOf(1)];
		const single = {
			statuses: statuses.slice(0, 1).map(() => answering(0, statusOf(0, { leaderId: '0' }))),
			linearizableReads: [silent(0, 'etcd', 'etcdserver: request timed out')],
			memberLists: lists([m0, added]).slice(0, 1),
		};
		assert.match(
			headline(single),
			/^Reads and writes fail because the new member http:\/\/10\.0\.0\.9:2380 has never joined\.$/,
		);
		assert.match(
			headline({
				statuses: except(statuses, 2, silent(2)),
				linearizableReads: except(reads, 2, silent(2)),
				memberLists: lists([m0, m1]).slice(0, 2),
			}),
			/^The member list does not contain 127\.0\.0\.1:32379\./,
		);
	});

	it('name the step that frees space', () => {
		const alarms = each(() => [{ memberId: ids[1] ?? '', alarm: 'NOSPACE' as const }]);
		const MiB = 1024 ** 2;
		const full = (index: number, inUse: number, quota = 16) =>
			statusOf(index, { dbSizeBytes: 16 * MiB, dbSizeInUseBytes: inUse * MiB, quotaBytes: quota * MiB });
		const samples = (keys: number) =>
			each(index =>
				metricsOf(
					samplesOf({ etcd_debugging_mvcc_keys_total: keys }),
					samplesOf({ etcd_debugging_mvcc_keys_total: keys }),
					index,
				),
			);
		const actionOf = (facts: Partial<Facts>) => {
			const all = factsOf({ alarms, ...facts });
			const about = { name: '', takenAt: now, causes: allCauses, votes: votesOf(all) };
			return explain(diagnose(allChecks, { facts: all, gaps: {} }, defaultSettings, about)).causes[0]?.action ?? '';
		};
		assert.match(
			actionOf({ statuses: each(index => full(index, 4)) }),
			/^1\) Defragment .*--command-timeout=10m defrag/s,
		);
		assert.match(
			actionOf({ statuses: each(index => full(index, 15)), metrics: samples(20) }),
			/Compaction deletes all older versions.* compaction --physical 1000`/s,
		);
		assert.match(
			actionOf({ statuses: each(index => full(index, 15)), metrics: samples(100) }),
			/compaction frees little/,
		);
		assert.match(
			actionOf({ statuses: each(index => full(index, 15, index === 1 ? 16 : 1024)) }),
			/^1\) On m1, set `--quota-backend-bytes=1073741824`\. Restart etcd on m1\./,
		);
		// Lint warns of each quota below 512 MiB.
		for (const quota of [16, 64]) {
			assert.match(
				actionOf({ statuses: each(index => full(index, 15, index === 1 ? 16 : quota)), metrics: samples(100) }),
				/^1\) .* m\d, m\d and m\d\. On that member, set `--quota-backend-bytes=2147483648`/,
			);
		}
		const down = except(
			each(index => full(index, 4)),
			1,
			silent(1),
		);
		assert.match(
			actionOf({ statuses: down, peerConnections: [] }),
			/^1\) Find out why m1 stopped.*`quorum diagnose --local`\n2\) Start m1 again/s,
		);
	});

	it('name the step that frees space before the quota is reached', () => {
		const status = { dbSizeBytes: 95, dbSizeInUseBytes: 5, quotaBytes: 100 };
		const [first] = explained({ statuses: each(index => statusOf(index, status)) }).causes;
		assert.equal(first?.because, 'writes will fail when the database reaches its space quota of 100 B');
		assert.match(first?.action ?? '', /^Defragment one member at a time/);
	});

	it("include a new, empty cluster with the IDs of the old one, as on kubeadm's first node", () => {
		const alone = statusOf(1, { leaderId: ids[1] ?? '', revision: 2, raftIndex: 9, raftAppliedIndex: 9 });
		assert.match(
			headline({
				statuses: except(statuses, 1, answering(1, alone)),
				memberLists: except(
					each(() => memberListOf()),
					1,
					answering(1, memberListOf({ members: [memberOf(1)] })),
				),
			}),
			/m1 has started a new, empty cluster/,
		);
	});

	it('include corrupt data of one member, and an expired certificate', () => {
		const hashes = factsOf().hashes;
		const other = { hash: 7, hashRevision: 1000, compactRevision: 900, revision: 1000 };
		assert.match(headline({ hashes: except(hashes, 1, answering(1, other)) }), /m1 differs from the majority/);
		const expired = handshakeOf(1, { notAfter: '2026-08-19T00:00:00.000Z' }, { untrusted: 'CERT_HAS_EXPIRED' });
		const refused = silent(1, 'tls', 'The server certificate is not trusted (CERT_HAS_EXPIRED).');
		assert.match(
			headline({
				certificates: except(
					each(index => handshakeOf(index)),
					1,
					answering(1, expired),
				),
				statuses: except(statuses, 1, refused),
				linearizableReads: except(reads, 1, refused),
			}),
			/^The server certificate of m1 expired on 2026-08-19/,
		);
	});

	it('tell a wrong client URL from a client port that does not respond', () => {
		const received = [0, 1000].map(value => [
			...samplesOf(),
			{ name: 'etcd_network_peer_received_bytes_total', labels: { From: ids[1] ?? '' }, value },
		]);
		const metrics = except(
			each(() => metricsOf(samplesOf(), samplesOf())),
			0,
			answering(0, metricsOf(received[0] ?? [], received[1])),
		);
		for (const [message, says] of [
			[
				'connect ECONNREFUSED 10.0.0.1:2379',
				/nothing is listening on the client URL of m1, although the member is running/,
			],
			['connect ETIMEDOUT', /the client port of m1 is not responding, although the member is running/],
		] as const) {
			const down = silent(1, 'tcp', message);
			const facts = { statuses: except(statuses, 1, down), linearizableReads: except(reads, 1, down), metrics };
			assert.match(headline(facts), new RegExp(says, 'i'));
		}
	});

	it('do not count members that were not queried as unhealthy', () => {
		const first = { statuses: statuses.slice(0, 1), linearizableReads: reads.slice(0, 1) };
		assert.match(headline(first), /^The cluster is up: 1 of 3 members is healthy, 2 not queried/);
	});

	it('use Kubernetes facts to explain a failed member or node', () => {
		const down = { statuses: except(statuses, 1, silent(1)), linearizableReads: except(reads, 1, silent(1)) };
		const pods = ['m0', 'm1', 'm2'].map(node => staticPodOf('etcd', node));
		const logOf = (line: string) => [
			{
				namespace: 'kube-system',
				pod: 'etcd-m1',
				container: 'etcd',
				previous: false,
				lines: ['{"level":"info"}', line],
			},
		];
		for (const [line, says] of [
			[
				'{"level":"panic","msg":"tocommit(971) is out of range [lastIndex(0)]. Was the raft log corrupted?"}',
				/m1 has lost its data directory/,
			],
			['flag provided but not defined: -quota-backend-byte', /m1 cannot start: etcd has no flag "quota-backend-byte"/],
			['write /var/lib/etcd/member/wal/0.tmp: no space left on device', /the disk of m1 is full/],
		] as const) {
			assert.match(headline({ ...down, pods: listingOf(...pods), podLogs: logOf(line) }), new RegExp(says, 'i'));
		}
		const nodes = listingOf(nodeOf('m0'), nodeOf('m1', { states: { Ready: ['Unknown', 'NodeStatusUnknown'] } }));
		assert.match(headline({ nodes }), /^The kubelet on m1 has stopped reporting/);
		assert.doesNotMatch(
			headline({ nodes, pods: { ...listingOf(...pods), cached: true }, podLogs: logOf('ready') }),
			/kubelet/,
		);
		const refused = logOf(
			'Internal error occurred: Authorization error (user=kube-apiserver-kubelet-client, verb=get)',
		);
		assert.match(headline({ nodes, podLogs: refused }), /etcd or the API server on m1 is not running/);
	});

	it('do not report an unhealthy cluster if it rejects this connection', () => {
		const refused = [0, 1, 2].map(index => silent(index, 'authentication', 'user name is empty'));
		const facts = { statuses: refused, linearizableReads: refused, serializableReads: refused };
		assert.match(
			headline(facts),
			/^The cluster could not be checked because etcd requires a valid user and password\.$/,
		);
		const known = explained(facts);
		const [cause] = known.causes;
		assert.equal(cause && urgencyOf(cause, known), 'act now');
	});

	it('start with the API server if etcd is not reachable', () => {
		const { apiServerHealth } = factsOf();
		const kubernetes = kubernetesStateOf({ apiServerHealth, nodes: listingOf(nodeOf('m0'), nodeOf('m1')) });
		assert.equal(
			headlineOf({ causes: [], ...(kubernetes && { kubernetes }) }),
			'The API server is up, and 2 of 2 nodes are ready.',
		);
	});

	it('name etcd if the API server cannot reach it, and nothing else is known', () => {
		const page = { ok: false, checks: [{ name: 'etcd', ok: false, reason: '' }] };
		const facts = { apiServerHealth: { ...factsOf().apiServerHealth, livez: page, readyz: page } };
		const kubernetes = kubernetesStateOf(facts);
		const about = { name: '', takenAt: now, causes: allCauses };
		const { causes } = explain(diagnose(allChecks, { facts, gaps: {} }, defaultSettings, about));
		assert.equal(
			headlineOf({ causes, ...(kubernetes && { kubernetes }) }),
			'The API server is not ready because it cannot reach etcd.',
		);
	});

	it('ignore a peer URL that is not reachable from here if other members are connected to it', () => {
		const peerConnections = factsOf().peerConnections.map(({ endpoint, memberId = '' }) => ({
			endpoint,
			memberId,
			silence: { stage: 'tcp', message: 'ECONNREFUSED' } as const,
		}));
		assert.match(headline({ peerConnections }), /3 of 3 members are healthy/);
	});

	it('show which resources cause the load, if the API server reports it', () => {
		const alarms = each(() => [{ memberId: ids[1] ?? '', alarm: 'NOSPACE' as const }]);
		const full = statusOf(1, { dbSizeBytes: 2e9, dbSizeInUseBytes: 2e9, quotaBytes: 2e9 });
		const apiServerMetrics = ['events', 'pods'].map((resource, index) => ({
			name: 'apiserver_resource_objects',
			labels: { group: '', resource },
			value: 90_000 / (1 + index),
		}));
		const facts = factsOf({ alarms, apiServerMetrics, statuses: except(statuses, 1, answering(1, full)) });
		const about = { name: '', takenAt: now, causes: allCauses };
		const [first] = explain(diagnose(allChecks, { facts, gaps: {} }, defaultSettings, about)).causes;
		assert.deepEqual(first?.evidence.slice(1), ['Most objects are events (90000), pods (45000).']);
	});

	it('use the log of a member to explain why it is down', () => {
		const group = {
			line: 'prober detected unhealthy status',
			count: 9,
			lineNumber: 1,
			first: now,
			last: now,
			details: [
				{ field: 'error', value: 'dial tcp 10.0.0.2:2380: connect: no route to host', count: 4 },
				{ field: 'error', value: 'dial tcp 10.0.0.3:2380: connect: no route to host', count: 4 },
			],
		};
		const log = {
			document: 'etcd.log',
			lines: 9,
			foreign: 0,
			initialCluster: 'cp-1=https://10.0.0.1:2380,cp-2=https://10.0.0.2:2380,cp-3=https://10.0.0.3:2380',
			last: now,
			groups: [group],
			otherErrors: [],
			compactions: [],
		};
		const judge = (digest: typeof log) => {
			const facts = { logs: [digest], now };
			const report = diagnose(logChecks, { facts, gaps: {} }, defaultSettings, {
				name: '',
				takenAt: now,
				causes: logCauses,
			});
			return headlineOf(explain(report));
		};
		assert.equal(judge(log), 'cp-2 and cp-3 are not reachable: no route to host.');
		const rejected = {
			...group,
			line: 'rejected connection on peer endpoint',
			details: [{ field: 'error', value: 'remote error: tls: bad certificate', count: 9 }],
		};
		assert.equal(
			judge({ ...log, groups: [rejected, group] }),
			'The other members reject the peer certificate of this member.',
		);
		// The log is outdated an hour later.
		assert.equal(judge({ ...log, last: now + 3_600_000 }), undefined);
	});
});
