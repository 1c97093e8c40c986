import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { replay } from '../../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { canWait } from '../../../../src/engine/urgency.ts';
import { headlineOf } from '../../../../src/report/headline.ts';

/**
 * Recordings of real clusters with the faults of test/servers/fault-matrix/harms.ts. m0 was the leader. For members named
 * rack-N, the kernel dropped packets in their network namespaces. Those that start with `busy-` have the faults in their
 * names, on members m1 to m3 and a machine that was compiling.
 */
const file = new URL('../../../fixtures/etcd-grades/recordings.json.br', import.meta.url);

const grades: readonly (readonly [recording: string, urgency: 'waits' | 'now', says: RegExp])[] = [
	['single-idle-disk-2s', 'now', /the disk of m0 takes 2 s per write/],
	['single-auth-disk-2s', 'now', /the disk of m0 takes 2 s per write/],
	['single-disk-8s', 'now', /the disk of m0 takes 8 s per write/],
	['single-disk-hangs', 'now', /the disk of m0 has not completed a write in 10 s/],
	['single-idle-disk-hangs', 'now', /the disk of m0 has not completed a write in 10 s/],
	['follower-disk-8s', 'now', /the disk of m1 takes 8 s per write/],
	['follower-auth-disk-hangs', 'now', /the disk of m1 has not completed a write in 10 s/],
	['follower-3.4-disk-hangs', 'now', /the disk of m1 has not completed a write in 10 s/],
	['leader-disk-2s', 'now', /the disk of m0 takes 2 s per write/],
	['leader-disk-hangs', 'now', /the disk of m0 has not completed a write in 10 s/],
	['follower-commit-4s', 'now', /the disk of m1 takes 4.01 s per database commit/],
	['single-commit-hangs', 'now', /m0 is running, but its database is blocked/],
	['follower-network-250ms', 'waits', /the network between m2 and m3 is so slow that a read takes 792 ms/],
	['follower-network-700ms', 'waits', /the network between m0 and m1 is so slow that a read takes 1.63 s/],
	['follower-network-3s', 'now', /the network between m0 and m1 is so slow that a read takes 4.79 s/],
	['follower-network-60s', 'now', /m1 is cut off from all other members/],
	['all-network-600ms', 'now', /the network between m0, m1 and m2 is so slow/],
	['follower-paused-800ms', 'waits', /the etcd process on m1 is short of CPU or is paused/],
	['follower-paused-3s', 'now', /the etcd process on m1 is short of CPU or is paused, or its network/],
	['leader-paused-800ms', 'now', /the etcd process on m0 is short of CPU or is paused/],
	['leader-paused-3s', 'now', /the etcd process on m0 is short of CPU or is paused/],
	['single-watched-300ms', 'waits', /the etcd process on m0 is short of CPU or is paused, for up to 388 ms/],
	['single-watched-1500ms', 'now', /the etcd process on m0 is short of CPU or is paused, for up to 1.65 s/],
	['single-auth-watched-1500ms', 'now', /^Reads and writes fail because the etcd process on m0 is short of CPU/],
	['single-watched-8s', 'now', /the etcd process on \S+ is short of CPU or is paused/],
	['follower-watched-3s', 'now', /the etcd process on m1 is short of CPU or is paused, for up to/],
	['leader-watched-500ms', 'waits', /the etcd process on m0 is short of CPU or is paused, for up to/],
	['two-watched-2s', 'now', /^Reads and writes fail because the etcd processes on m1 and m2 are short of CPU/],
	['two-disks-2s', 'now', /^Reads and writes fail because the disks of m1 and m2 take 2 s per write/],
	['two-disks-hang', 'now', /^Reads and writes fail because the disks of m1 and m2 have not completed a write/],
	['all-network-900ms', 'now', /fail because the network between m0, m1 and m2 is too slow for an election/],
	['all-auth-network-3s', 'now', /fail because the network between m0, m1 and m2 is too slow for an election/],
	['all-3.4-network-3s', 'now', /fail because the network between m0, m1 and m2 is too slow for an election/],
	['all-network-60s', 'now', /fail because m0, m1 and m2 cannot connect to each other/],
	['peer-address-changed-busy', 'waits', /nothing is listening on the peer URL that the member list has for m1/],
	['busy-leader-disk-150ms', 'waits', /the disk of the leader m2 is much slower than the others/],
	['loss-follower-30', 'waits', /the network of rack-0 is losing packets or is congested/],
	['narrow-follower', 'now', /the network of rack-1 is losing packets or is congested/],
	['loss-peers-50', 'now', /fail because the network between rack-.* or loses too many packets/],
];

describe('The grade of a fault', () => {
	const recordings = JSON.parse(brotliDecompressSync(readFileSync(file)).toString()) as Record<string, unknown>;
	const reportOf = (name: string) =>
		replay(JSON.stringify(recordings[name]), { settings: defaultSettings, only: [] }).report;

	for (const [name, urgency, says] of grades) {
		it(`is in the first line and in the urgency (${name})`, () => {
			const explained = explain(reportOf(name));
			assert.match(headlineOf(explained) ?? '', new RegExp(says, 'i'));
			assert.equal(explained.causes.every(each => canWait(each, explained)) ? 'waits' : 'now', urgency);
		});
	}

	for (const name of ['healthy-busy-machine', 'loss-client-30']) {
		it(`is none if only the machine of the diagnosis or its network is slow (${name})`, () => {
			const { causes, risks } = explain(reportOf(name));
			assert.deepEqual([...causes, ...risks.filter(({ check }) => /pauses|packets/.test(check))], []);
		});
	}

	for (const [name, expected] of Object.entries({
		'busy-sign-in-for-each-request': ['etcd/client-overload'],
		'busy-large-transactions-and-network-200ms': ['etcd/client-rejected', 'etcd/slow-network'],
		'busy-expired-lease-and-leader-paused': ['etcd/client-rejected', 'etcd/member-pauses'],
	})) {
		it(`orders the causes, and hides none (${name})`, () => {
			assert.deepEqual(
				explain(reportOf(name)).causes.map(({ cause }) => cause),
				expected,
			);
		});
	}

	it('is no slow network if one read is late, and only some round trips since the start were slow', () => {
		const judge = (fastRoundTrips: number) => {
			const recording = structuredClone(recordings['follower-network-250ms']);
			const { metrics, linearizableReads } = recording.facts;
			linearizableReads.forEach(({ answer }) => (answer.tookMs = Math.min(answer.tookMs, 350)));
			for (const { answer } of metrics) {
				answer.first = answer.second.map(sample =>
					sample.name.endsWith('peer_round_trip_time_seconds_bucket')
						? { ...sample, value: sample.value + fastRoundTrips }
						: sample,
				);
				delete answer.second;
			}
			const { report } = replay(JSON.stringify(recording), { settings: defaultSettings, only: [] });
			assert.ok(findingsOf(report).some(({ check }) => check === 'etcd/slow-peer-round-trip'));
			return explain(report).causes.map(({ cause }) => cause);
		};
		assert.deepEqual([judge(0), judge(100)], [['etcd/slow-network'], []]);
	});

	for (const [name, peer] of [
		['follower-network-250ms', 'm2'],
		['all-network-900ms', 'm1'],
	]) {
		it(`names the peer to ping, unless its address is no plain host (${name})`, () => {
			const findTarget = (host: string) => {
				const recording = structuredClone(recordings[name]);
				for (const member of recording.facts.memberLists.flatMap(({ answer }) => answer.members)) {
					member.peerUrls = [`http://${host.replace('NAME', member.name)}:2380`];
				}
				const { report } = replay(JSON.stringify(recording), { settings: defaultSettings, only: [] });
				const [step] = explain(report).causes[0].steps;
				return /-s 1472 (.*?)`/.exec(step.text)[1];
			};
			assert.deepEqual(['NAME.peers', '-f', 'a$(id)'].map(findTarget), [`${peer}.peers`, 'HOST', 'HOST']);
		});
	}

	it('decides the first step for a slow disk', () => {
		const firstStep = (name: string) =>
			explain(reportOf(name)).causes.find(({ cause }) => cause === 'etcd/slow-disk')?.steps[0]?.text ?? '';
		assert.match(firstStep('busy-leader-disk-150ms'), /^Make m1 the leader/);
		const recording = structuredClone(recordings['busy-sign-in-for-each-request']);
		const withoutLoad = { ...defaultSettings, severity: { 'etcd/client-load': 'off' as const } };
		const { causes } = explain(replay(JSON.stringify(recording), { settings: withoutLoad, only: [] }).report);
		assert.match(causes.find(({ cause }) => cause === 'etcd/slow-disk')?.steps[0]?.text ?? '', /short of CPU/);
	});

	it('is the same while followers still name a leader that has stepped down', () => {
		const recording = JSON.parse(JSON.stringify(recordings['all-network-900ms']));
		const [former, ...followers] = recording.facts.statuses;
		for (const { answer } of followers) answer.leaderId = former.answer.memberId;
		for (const { answer } of recording.facts.metrics.slice(1)) {
			answer.first.find(({ name }) => name === 'etcd_server_has_leader').value = 1;
		}
		const { report } = replay(JSON.stringify(recording), { settings: defaultSettings, only: [] });
		assert.match(headlineOf(explain(report)) ?? '', /fail because the network .* is too slow for an election/);
	});

	it('leads to advice on certificates only if the peers use TLS', () => {
		const advises = (name: string, check: string) =>
			findingsOf(reportOf(name))
				.find(finding => finding.check === check)
				?.remedy.includes('certificate');
		assert.equal(advises('all-auth-network-3s', 'etcd/no-leader'), true);
		assert.equal(advises('all-3.4-network-3s', 'etcd/no-leader'), false);
		assert.equal(advises('all-3.4-network-3s', 'etcd/peer-inactive'), false);
	});

	it('takes the vote of a member whose disk hangs, so that no action interrupts another one', () => {
		const { votes = [] } = reportOf('follower-auth-disk-hangs');
		assert.deepEqual(votes.map(({ name, state }) => `${name} ${state}`).sort(), ['m0 votes', 'm1 down', 'm2 votes']);
	});
});
