import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/peer-url-unusable.ts';
import type { PeerConnection, Silence } from '../../../../src/model/facts.ts';
import { factsOf, isQuiet, onlyFinding, statusOf, unknownReason } from '../../../support/facts.ts';

type Seen = { answer: PeerConnection } | { silence: Silence };

const sound: Seen = { answer: { status: 200, clusterId: statusOf(0).clusterId } };
const foreign: Seen = { answer: { status: 200, clusterId: 'f00d' } };
const closed: Seen = { silence: { stage: 'tcp', message: 'ECONNREFUSED' } };

/** What was seen at each peer URL of each member. */
const seeing = (...members: Seen[][]) =>
	factsOf({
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
});
