import type { Alarm, Facts, Member, Reply, Status } from '../../src/model/facts.ts';
import { quorumOf } from '../../src/model/members.ts';
import { clusterId, factsOf, metricsOf, samplesOf, statusOf } from './facts.ts';

/** A model of a member. The first one leads if it can. */
interface Modeled {
	readonly member: Member;
	readonly url: string;
	isListed: boolean;
	is: 'well' | 'stopped' | 'cut-off' | 'foreign' | 'moved';
	hash: number;
	status: Partial<Status>;
	alarms: Alarm['alarm'][];
}

const MiB = 2 ** 20;
const full = { dbSizeBytes: 2048 * MiB };

function modelOf(index: number, more: Partial<Member> = {}): Modeled {
	const url = `http://10.0.0.${index + 1}:2379`;
	const peerUrls = [url.replace(/79$/, '80')];
	const member = { id: `a${index}`, name: `m${index}`, peerUrls, clientUrls: [url], isLearner: false, ...more };
	return { member, url, isListed: true, is: 'well', hash: 1, status: {}, alarms: [] };
}

type Trouble = (one: Modeled, all: Modeled[]) => unknown;

const add = (all: Modeled[], member: Partial<Member>, more: Partial<Modeled>): number =>
	all.push({ ...modelOf(all.length, member), ...more });
const unstarted = { name: '', clientUrls: [] };
const setAll = (all: Modeled[], status: Partial<Status>): void =>
	all.forEach(each => Object.assign(each.status, status));

const troubles: Record<string, Trouble> = {
	nothing: () => undefined,
	stopped: one => (one.is = 'stopped'),
	'cut off': one => (one.is = 'cut-off'),
	'own cluster': one => (one.is = 'foreign'),
	'other peer URL': one => (one.is = 'moved'),
	'other data': one => (one.hash = 2),
	corrupt: one => [(one.hash = 2), one.alarms.push('CORRUPT')],
	'alarm left': one => one.alarms.push('NOSPACE'),
	'free pages': (one, all) => [setAll(all, full), one.alarms.push('NOSPACE')],
	'live data': (one, all) => [setAll(all, { ...full, dbSizeInUseBytes: 2040 * MiB }), one.alarms.push('NOSPACE')],
	'nearly full': (_one, all) => setAll(all, { dbSizeBytes: 1900 * MiB }),
	fragmented: (_one, all) => setAll(all, { dbSizeBytes: 1000 * MiB }),
	learner: (_one, all) => add(all, { isLearner: true }, {}),
	'stopped learner': (_one, all) => add(all, { isLearner: true }, { is: 'stopped' }),
	'added voter': (_one, all) => add(all, unstarted, { is: 'stopped' }),
	'added learner': (_one, all) => add(all, { ...unstarted, isLearner: true }, { is: 'stopped' }),
	'added voter with state new': (_one, all) => add(all, unstarted, { is: 'foreign' }),
	'added learner with state new': (_one, all) => add(all, { ...unstarted, isLearner: true }, { is: 'foreign' }),
	removed: (_one, all) => add(all, {}, { is: 'stopped', isListed: false }),
};

/** Facts of clusters of each usual size with each pair of troubles, by a name such as "3: stopped, learner". */
export function listTroubledClusters(): Map<string, Partial<Facts>> {
	const all = new Map<string, Partial<Facts>>();
	const entries = Object.entries(troubles);
	for (const size of [1, 2, 3, 5]) {
		for (const [index, [name, first]] of entries.entries()) {
			for (const [otherName, second] of entries.slice(index)) {
				const members = Array.from({ length: size }, (_, at) => modelOf(at));
				const [last = modelOf(0), before = last] = members.toReversed();
				first(last, members);
				second(before, members);
				all.set(`${size}: ${name}, ${otherName}`, toFacts(members));
			}
		}
	}
	return all;
}

function toFacts(all: readonly Modeled[]): Partial<Facts> {
	const members = all.filter(({ isListed }) => isListed).map(({ member }) => member);
	const voting = all.filter(({ is, member }) => is === 'well' && !member.isLearner);
	const hasQuorum = voting.length >= quorumOf(members.filter(({ isLearner }) => !isLearner).length);
	const isLed = ({ is }: Modeled): boolean => hasQuorum && is === 'well';
	const alarms = all.flatMap(({ member, alarms: own }) => own.map(alarm => ({ memberId: member.id, alarm })));
	const refused = { stage: 'tcp', message: 'connect ECONNREFUSED' } as const;
	const noLeader = { stage: 'etcd', message: 'etcdserver: no leader' } as const;
	// A member that waits for a cluster of its own responds only at its peer port.
	const ask = <T>(answer: (one: Modeled) => T, needsLeader = false): Reply<T>[] =>
		all.map(one => {
			const silence = ['stopped', 'foreign'].includes(one.is) ? refused : needsLeader && !isLed(one) && noLeader;
			return silence ? { endpoint: one.url, silence } : { endpoint: one.url, answer: answer(one) };
		});
	const statusOfOne = (one: Modeled): Status =>
		statusOf(0, {
			memberId: one.member.id,
			leaderId: isLed(one) ? (voting[0]?.member.id ?? '0') : '0',
			isLearner: one.member.isLearner,
			errors: alarms.map(({ memberId, alarm }) => `memberID:${BigInt(`0x${memberId}`)} alarm:${alarm} `),
			...one.status,
		});
	const samples = samplesOf().filter(({ name }) => !/peer|server_id/.test(name));
	const { now, manifests, snapshots } = factsOf();
	const { statuses, memberLists, peerConnections, ...others } = factsOf({
		statuses: ask(statusOfOne),
		memberLists: ask(() => ({ clusterId, members })),
		alarms: ask(() => alarms, true),
		hashes: ask(({ hash }) => ({ hash, hashRevision: 1000, compactRevision: 900, revision: 1000 })),
		linearizableReads: ask(() => ({ tookMs: 2 }), true),
		metrics: ask(() => metricsOf(samples, undefined)),
		peerConnections: all
			.filter(({ isListed }) => isListed)
			.map(({ member: { id, peerUrls }, is }) => ({
				endpoint: peerUrls[0] ?? '',
				memberId: id,
				...(is === 'stopped' || is === 'moved'
					? { silence: refused }
					: { answer: { status: 200, clusterId: is === 'foreign' ? 'f0' : clusterId } }),
			})),
	});
	const { hashes, linearizableReads, metrics } = others;
	const asked = { statuses, memberLists, peerConnections, alarms: others.alarms, hashes, linearizableReads, metrics };
	return { now, manifests, snapshots, ...asked };
}
