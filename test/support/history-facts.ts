import { judgeRun } from '../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { decideVerdict } from '../../src/engine/verdict.ts';
import type { Contact, Facts } from '../../src/model/facts.ts';
import { headlineOf } from '../../src/report/headline.ts';
import { answering, each, endpoints, except, factsOf, ids, metricsOf, now, silent, statusOf } from './facts.ts';
import { labelled, pageOf } from './metrics-page.ts';

/** Times are seconds after the start of the run, whose window has 10. */
export const at = (seconds: number) => now + seconds * 1000;

/** Each member started at its time, and has counted these disconnects for the others. */
export function startedAt(starts: readonly number[], counted: readonly number[] = []): Facts['metrics'] {
	return each(index => {
		const counters = counted.flatMap((count, peer) =>
			peer === index ? [] : labelled('etcd_network_disconnected_peers_total', { Remote: ids[peer] ?? '' }, count),
		);
		const page = pageOf({ process_start_time_seconds: at(starts[index] ?? 0) / 1000 }, counters);
		return metricsOf(page, page, index);
	});
}

type Seen = readonly [seconds: number, contact: Contact, start?: number];

/** Members without an entry respond throughout. */
export function seen(byMember: Readonly<Record<number, readonly Seen[]>>): Facts['presence'] {
	return endpoints.map((_, index) =>
		answering(index, {
			until: at(10),
			sightings: (byMember[index] ?? [[0, 'responds'] as Seen]).map(([seconds, contact, start]) => ({
				at: at(seconds),
				contact,
				...(start !== undefined && { startedAt: at(start) }),
			})),
		}),
	);
}

/** The port of m2 is closed at the end. */
export function endedLast(metrics: Facts['metrics']): Partial<Facts> {
	const refused = silent(2, 'tcp', 'connect ECONNREFUSED');
	const inactive = (samples = pageOf()) =>
		samples.map(sample =>
			sample.name === 'etcd_network_active_peers' && sample.labels['Remote'] === ids[2]
				? { ...sample, value: 0 }
				: sample,
		);
	const others = metrics.map(reply =>
		'answer' in reply
			? { ...reply, answer: { ...reply.answer, second: inactive(reply.answer.second?.slice()) } }
			: reply,
	);
	return {
		statuses: except(each(statusOf), 2, refused),
		linearizableReads: except(factsOf().linearizableReads, 2, refused),
		peerConnections: factsOf().peerConnections.slice(0, 2),
		metrics: except(others, 2, refused),
	};
}

/** Facts of a run on endpoints, which has no pods. */
export function endpointFacts(overrides: Partial<Facts>): Partial<Facts> {
	const { pods: _pods, ...facts } = factsOf(overrides);
	return facts;
}

/** The report of a run on endpoints, in short. */
export function judge(overrides: Partial<Facts>) {
	const { now, endpoints, statuses, statusesLater, memberLists, linearizableReads, peerConnections, metrics } =
		factsOf();
	const sound = { now, endpoints, statuses, statusesLater, memberLists, linearizableReads, peerConnections, metrics };
	const all = factsOf(overrides);
	const facts = Object.fromEntries(Object.keys({ ...sound, ...overrides }).map(name => [name, Reflect.get(all, name)]));
	const run = judgeRun({ facts, gaps: {} }, { name: '' }, { settings: defaultSettings, only: [], access: {} }, now);
	const { explained, isUrgent, exitCode } = decideVerdict(run.report);
	const { causes } = explained;
	return {
		...run,
		causes,
		ids: causes.map(({ cause }) => cause),
		line: headlineOf(explained) ?? '',
		isUrgent,
		exitCode,
	};
}
