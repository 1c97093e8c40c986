import assert from 'node:assert/strict';
import { findLinks, isBroken } from '../../../../src/etcd/analysis/links/find-links.ts';
import { countToleratedFailures, findGroups } from '../../../../src/etcd/analysis/links/groups.ts';
import { memberListOf, memberOf, now, samplesOf, statusOf } from '../../../support/facts.ts';

function seeded(seed: number): () => number {
	return () => (seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
}

/** Random cuts and dead members. Members are numbered, and their IDs are `a0`, `a1`, … */
function makeNetwork(seed: number) {
	const random = seeded(seed * 7919);
	const size = 2 + Math.floor(random() * 6);
	const all = Array.from({ length: size }, (_, index) => index);
	const alive = all.filter(index => index === 0 || random() > 0.1);
	const [sides, share] = [1 + Math.floor(random() * 3), [0, 0.2, 0.5][seed % 3] ?? 0];
	const side = all.map(() => Math.floor(random() * sides));
	const cut = all.map(() => all.map(() => random() < share));
	const connects = (a: number, b: number) =>
		alive.includes(a) && alive.includes(b) && side[a] === side[b] && !cut[Math.min(a, b)]?.[Math.max(a, b)];
	const quorum = Math.floor(size / 2) + 1;
	const leader = alive.find(a => all.filter(b => a === b || connects(a, b)).length >= quorum);
	const [version, heartbeat] = (
		[
			['3.4.23', 30],
			['3.6.14', 20],
			['3.7.3', 2],
		] as const
	)[Math.floor(random() * 3)];
	return { all, alive, connects, quorum, leader, version, heartbeat, random };
}

/** The counters that real members show in 10 s (see test/fixtures/etcd-links). Probes fail only 35 s after a cut. */
function simulate(network: ReturnType<typeof makeNetwork>, areProbesFailing: boolean) {
	const { all, alive, connects, leader, version, heartbeat, random } = network;
	const isLed = (index: number) => leader !== undefined && (index === leader || connects(index, leader));
	const raftBytes = (from: number, to: number) =>
		from === leader || (to === leader && isLed(from)) ? 4400 : isLed(from) ? 0 : 259;
	const linkBytes = () => heartbeat * (12 + Math.floor(random() * 1.3) * 2);
	const page = (own: number, isSecond: number) => {
		const peers = all.filter(other => other !== own);
		const heard = peers.filter(other => connects(own, other));
		const sample = (name: string, labels: object, value: number) => ({ name: `etcd_network_${name}`, labels, value });
		return [
			...samplesOf({ etcd_server_has_leader: Number(isLed(own)) }),
			sample('peer_received_bytes_total', { From: '0' }, isSecond * heard.reduce(sum => sum + linkBytes(), 0)),
			...heard.map(peer => sample('peer_received_bytes_total', { From: `a${peer}` }, isSecond * raftBytes(peer, own))),
			...peers.flatMap(peer => {
				const isActive = alive.includes(peer) && (connects(own, peer) || version !== '3.4.23');
				const probes = areProbesFailing && !connects(own, peer) ? 4 : 0;
				return [
					sample('active_peers', { Remote: `a${peer}` }, Number(isActive)),
					sample(
						'peer_sent_bytes_total',
						{ To: `a${peer}` },
						isActive ? isSecond * (raftBytes(own, peer) + linkBytes()) : 0,
					),
					sample('peer_round_trip_time_seconds_count', { To: `a${peer}` }, isSecond * probes),
				];
			}),
		];
	};
	const ask = <T>(make: (index: number) => T) =>
		all.map(index => ({
			endpoint: `http://a${index}:2379`,
			memberId: `a${index}`,
			...(alive.includes(index) ? { answer: make(index) } : { silence: { stage: 'tcp', message: 'ECONNREFUSED' } }),
		}));
	const members = all.map(index =>
		memberOf(0, { id: `a${index}`, name: `a${index}`, peerUrls: [`http://a${index}:2380`] }),
	);
	return findLinks({
		now,
		statuses: ask(index =>
			statusOf(0, { memberId: `a${index}`, version, leaderId: isLed(index) ? `a${leader}` : '0' }),
		),
		memberLists: ask(() => memberListOf({ members })),
		metrics: ask(index => ({ url: '', windowMs: 10_000, first: page(index, 0), second: page(index, 1) })),
	});
}

const seeds = Array.from({ length: 150 }, (_, index) => index + 1);
const toIndex = (id: string) => Number(id.slice(1));

describe('The links of random networks', () => {
	it('are never broken where the network works, and never heard where it is cut', () => {
		for (const seed of seeds) {
			const network = makeNetwork(seed);
			for (const link of [true, false].flatMap(isOld => simulate(network, isOld).links)) {
				const works = network.connects(toIndex(link.from), toIndex(link.to));
				assert.ok(works ? !isBroken(link) : link.state !== 'heard', `seed ${seed}: ${JSON.stringify(link)}`);
			}
		}
	});

	it('give the connected groups, of which only that of the leader can elect one', () => {
		const counts = new Set<number>();
		for (const seed of seeds) {
			const network = makeNetwork(seed);
			const { alive, connects, leader } = network;
			const reach = (some: number[]) => alive.filter(b => some.some(a => a === b || connects(a, b)));
			const expected = new Set(
				alive.map(start => alive.reduce(reach, [start])).map(group => `${group} ${group.includes(leader ?? -1)}`),
			);
			for (const isOld of [true, false]) {
				const groups = findGroups(simulate(network, isOld));
				const found = groups.map(
					({ members, canElect }) => `${members.map(({ id }) => toIndex(id)).sort()} ${canElect}`,
				);
				assert.deepEqual(found.sort(), [...expected].sort(), `seed ${seed}`);
			}
			counts.add(expected.size);
		}
		assert.ok([1, 2, 3, 4].every(count => counts.has(count)));
	});

	it('tolerate no failure after which no voter reaches a majority', () => {
		for (const seed of seeds) {
			const network = makeNetwork(seed);
			const { alive, connects, leader, quorum } = network;
			const healthy = alive.filter(index => leader !== undefined && (index === leader || connects(index, leader)));
			const survives = (left: number[], failures: number): boolean =>
				failures === 0
					? left.some(a => left.filter(b => a === b || connects(a, b)).length >= quorum)
					: left.every(failed =>
							survives(
								left.filter(each => each !== failed),
								failures - 1,
							),
						);
			const tolerated = countToleratedFailures(
				healthy.map(index => `a${index}`),
				quorum,
				simulate(network, true),
			);
			assert.ok(leader === undefined || survives(healthy, tolerated), `seed ${seed}`);
			assert.ok(leader === undefined || !survives(healthy, tolerated + 1), `seed ${seed}`);
		}
	});
});
