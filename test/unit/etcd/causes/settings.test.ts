import assert from 'node:assert/strict';
import { allCauses, allChecks } from '../../../../src/app/checks-for.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import { findBetterCopy } from '../../../../src/etcd/analysis/copies/better-copy.ts';
import { explain, type ExplainedCause } from '../../../../src/engine/explain.ts';
import { stateOf } from '../../../../src/etcd/analysis/state.ts';
import { explainLog } from '../../../../src/logs/explain.ts';
import type { ComponentSpec, Facts } from '../../../../src/model/facts.ts';
import { silenceOfTls } from '../../../../src/net/socket.ts';
import {
	each,
	except,
	factsOf,
	handshakeOf,
	memberListOf,
	memberOf,
	now,
	secureFactsOf,
	silent,
} from '../../../support/facts.ts';

function causesOf(facts: Facts): readonly ExplainedCause[] {
	const state = stateOf(facts);
	const about = {
		name: '',
		takenAt: now,
		causes: allCauses,
		findCopy: steps => findBetterCopy(steps, facts),
		...(state && { state }),
	};
	return explain(diagnose(allChecks, { facts, gaps: {} }, defaultSettings, about)).causes;
}

function firstCause(facts: Facts): ExplainedCause {
	return causesOf(facts)[0] ?? assert.fail('no cause');
}

function fileOf(memberName: string, flags: ComponentSpec['flags']): ComponentSpec {
	return { document: `${memberName}.yml`, component: 'etcd', memberName, flags };
}

const healthy = factsOf();

function failingAtM2(reply: ReturnType<typeof silent>): Partial<Facts> {
	return {
		statuses: except(healthy.statuses, 2, reply),
		linearizableReads: except(healthy.linearizableReads, 2, reply),
		versions: except(healthy.versions, 2, reply),
		metrics: except(healthy.metrics, 2, reply),
	};
}

/** Each peer port shows a certificate with that common name, and refuses the client with that alert. */
function portsWith(alerts: readonly string[], names = ['peer', 'peer', 'peer']): Pick<Facts, 'peerConnections'> {
	return {
		peerConnections: healthy.peerConnections.map(({ endpoint, memberId = '' }, index) => ({
			endpoint,
			memberId,
			memberName: `m${index}`,
			answer: {
				handshake: handshakeOf(index, { subject: `O=etcd, CN=${names[index]}` }),
				refusal: `(tlsv1 alert ${alerts[index]})`,
			},
		})),
	};
}

const waiting = failingAtM2(silent(2, 'deadline', 'No response within 5 s.'));
const [bad, unknown] = ['bad certificate', 'unknown ca'];

describe('a member that waits behind a peer port with TLS', () => {
	it('has not joined, and is not restarted', () => {
		const { because, steps } = firstCause(secureFactsOf({ ...waiting, ...portsWith([bad, bad, bad]) }));
		assert.equal(because, 'm2 has started, but has not joined the cluster');
		assert.deepEqual(
			steps.map(({ kind }) => kind),
			['manual'],
		);
	});

	it('distrusts its peers if only its port does not know their CA', () => {
		const { because, steps } = firstCause(secureFactsOf({ ...waiting, ...portsWith([bad, bad, unknown]) }));
		assert.equal(because, 'the CA of the other peer certificates is not trusted by m2');
		assert.deepEqual(steps[0]?.replaceFiles, ['--peer-trusted-ca-file']);
		const ownPeerCa = secureFactsOf({ ...waiting, ...portsWith([unknown, unknown, unknown]) });
		assert.match(firstCause(ownPeerCa).because, /has not joined/);
		assert.deepEqual(causesOf(secureFactsOf(portsWith([bad, bad, unknown]))), []);
	});

	it('has a name that is not allowed if the list of a peer allows only the others', () => {
		const becauseWith = (list: string) => {
			const manifests = [fileOf('m0', { 'peer-cert-allowed-cn': list })];
			const ports = portsWith([bad, bad, bad], ['peer', 'peer', 'm2']);
			return firstCause(secureFactsOf({ ...waiting, ...ports, manifests })).because;
		};
		assert.match(becauseWith('peer'), /^the common name in the peer certificate of m2 is not in/);
		assert.match(becauseWith('peer,m2'), /has not joined/);
		assert.match(becauseWith('${PEER_CN}'), /has not joined/);
	});
});

describe('an internal error in a TLS handshake', () => {
	const { silence } = silenceOfTls(new Error('tlsv1 alert internal error'), {});

	it('is a fault of the server files, and warns of a restart', () => {
		const { because, evidence, steps } = firstCause(secureFactsOf(failingAtM2(silent(2, 'tls', silence.message))));
		assert.equal(because, 'etcd on m2 cannot load its certificate or key');
		assert.doesNotMatch(evidence.join(), /client certificate/);
		assert.deepEqual(steps[0]?.replaceFiles, ['--cert-file', '--key-file']);
		assert.match(steps[0]?.warning ?? '', /Do not restart/);
	});

	it('is found at a peer port while the old connections work', () => {
		const peerConnections = healthy.peerConnections.map(({ endpoint, memberId = '' }, index) => ({
			endpoint,
			memberId,
			...(index === 2 ? { silence } : { answer: { handshake: handshakeOf(index) } }),
		}));
		const { steps } = firstCause(secureFactsOf({ peerConnections }));
		assert.deepEqual(steps[0]?.replaceFiles, ['--peer-cert-file', '--peer-key-file']);
	});
});

describe('a new member with a file', () => {
	it('is named, and its --initial-cluster is counted', () => {
		const members = [memberOf(0), memberOf(1), memberOf(2, { name: '', clientUrls: [] })];
		const entries = [0, 1, 2].map(index => `m${index}=${memberOf(index).peerUrls.join()}`);
		const causeWith = (listed: readonly string[]) => {
			const flags = { 'initial-advertise-peer-urls': memberOf(2).peerUrls.join(), 'initial-cluster': listed.join() };
			const memberLists = each(() => memberListOf({ members })).slice(0, 2);
			return firstCause(factsOf({ ...failingAtM2(silent(2)), memberLists, manifests: [fileOf('m2', flags)] }));
		};
		const { because, steps } = causeWith(entries.slice(1));
		assert.equal(because, 'the new member m2 cannot join: the cluster has 3 members, but its --initial-cluster has 2');
		assert.ok(steps[0]?.setFlags?.includes(`--initial-cluster=${entries.join()}`));
		assert.match(causeWith(entries).because, /has never joined$/);
	});
});

describe('a certificate that a peer port rejects for its names', () => {
	it('is a reason only if that recurs, because a diagnosis causes one such line', () => {
		const reasonsOf = (count: number) => {
			const lines = Array.from({ length: count }, (_, index) =>
				JSON.stringify({
					level: 'warn',
					ts: new Date(now + index * 2000).toISOString(),
					caller: 'embed/config_logging.go:188',
					msg: 'rejected connection on peer endpoint',
					error: 'tls: "10.0.0.9" does not match any of DNSNames ["client"]',
				}),
			);
			return explainLog(lines, 'etcd', 'etcd').reasons.map(({ id }) => id);
		};
		assert.deepEqual(reasonsOf(1), []);
		assert.deepEqual(reasonsOf(8), ['etcd-peer-address-not-in-certificate']);
	});
});
