import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/peer-url-unusable.ts';
import type { PeerConnection, RequestFailure } from '../../../../src/model/facts.ts';
import {
	each,
	factsOf,
	ids,
	isQuiet,
	metricsOf,
	samplesOf,
	onlyFinding,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

type Seen = { answer: PeerConnection } | { silence: RequestFailure };

const sound: Seen = { answer: { status: 200, clusterId: statusOf(0).clusterId } };
const foreign: Seen = { answer: { status: 200, clusterId: 'f00d' } };
const closed: Seen = { silence: { stage: 'tcp', message: 'ECONNREFUSED' } };

/** What was seen at each peer URL of each member. */
const seeing = (...members: Seen[][]) =>
	factsOf({
		statuses: each(index => statusOf(index)).slice(0, members.length),
		peerConnections: members.flatMap((urls, index) =>
			urls.map(seen => ({ endpoint: `https://m${index}:2380`, memberId: statusOf(index).memberId, ...seen })),
		),
	});

describe('etcd/peer-url-unusable', () => {
	it('passes on a healthy cluster', () => isQuiet(check, factsOf()));

	const faults: [Seen, string][] = [
		[foreign, 'where another cluster responds'],
		[{ answer: { status: 404 } }, 'which is not a peer port of etcd'],
		[{ silence: { stage: 'tls', message: '', cause: 'no-tls' } }, 'whose port does not use TLS'],
	];
	for (const [seen, which] of faults) {
		it(`reports a URL ${which}`, () => {
			const { message, severity } = onlyFinding(check, seeing([sound], [seen]));
			assert.ok(message.endsWith(`https://m1:2380, ${which}.`), message);
			assert.equal(severity, 'warning');
		});
	}

	it('passes if another URL of the member works', () => isQuiet(check, seeing([sound], [foreign, sound])));

	it('is unknown for a port that refuses this machine or its certificate', () => {
		for (const seen of [closed, { silence: { stage: 'tls', message: 'bad certificate' } } as const]) {
			assert.match(unknownReason(check, seeing([sound], [seen])), /m1.* cannot be checked from here/);
		}
	});

	it('is unknown behind a tunnel, where the URLs lead to other machines', () =>
		assert.match(unknownReason(check, seeing([foreign], [closed])), /cannot be checked from here/));

	it('is unknown if no URL was tried', () =>
		assert.match(unknownReason(check, seeing([], [])), /No peer URL of m0 was tried/));

	describe('for a URL that is silent from here', () => {
		const failing = { count: 4, sum: 0, active: 1 };
		/** What m0 and m1 recorded for m2 in the window. */
		const probed = (own: Seen, ...results: (typeof failing)[]) => ({
			...seeing([sound], [sound], [own]),
			metrics: factsOf({
				metrics: each(index => {
					const { count, sum, active } = results[index] ?? { count: 0, sum: 0, active: 0 };
					const labels = { To: ids[2] ?? '', Remote: ids[2] ?? '' };
					const page = (times: number) => [
						...samplesOf(),
						{ name: 'etcd_network_active_peers', labels, value: active },
						{ name: 'etcd_network_peer_round_trip_time_seconds_count', labels, value: 10 + times * count },
						{ name: 'etcd_network_peer_round_trip_time_seconds_sum', labels, value: 0.01 + times * sum },
					];
					return metricsOf(page(0), page(1), index);
				}),
			}).metrics,
		});

		it('reports it if the probes of all other members fail', () =>
			assert.match(onlyFinding(check, probed(closed, failing, failing)).message, /other members cannot reach\.$/));

		it('is unknown if the network is slow', () => {
			const { linearizableReads } = factsOf({ linearizableReads: each(() => ({ tookMs: 3000 })) });
			assert.match(
				unknownReason(check, { ...probed(closed, failing, failing), linearizableReads }),
				/cannot be checked/,
			);
		});

		it('passes if the URL works from here', () => isQuiet(check, probed(sound, failing, failing)));

		for (const [name, second] of Object.entries({
			'one member reaches it': { ...failing, sum: 0.001 },
			'the window has one round of probes': { ...failing, count: 2 },
			'a member has no connection, which has its own finding': { ...failing, active: 0 },
		})) {
			it(`is unknown if ${name}`, () =>
				assert.match(unknownReason(check, probed(closed, failing, second)), /cannot be checked from here/));
		}
	});
});
