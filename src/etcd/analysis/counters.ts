import { formatDuration } from '../../base/duration.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import type { Facts, MetricsWindow, Sample } from '../../model/facts.ts';
import type { NotApplicable, Outcome, Unknown } from '../../model/finding.ts';
import { answered, labelOf, type Answered } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

/** gRPC codes of server errors. Source: alert etcdHighNumberOfFailedGRPCRequests of etcd's mixin. */
export const serverErrorCodes = [
	'Unknown',
	'FailedPrecondition',
	'ResourceExhausted',
	'Internal',
	'Unavailable',
	'DataLoss',
	'DeadlineExceeded',
];

/** Methods whose calls normally take long. */
export const longRunningMethods = ['Defragment', 'HashKV', 'Hash'];

/** Two samples of a member whose process did not restart between them. */
export interface Watch {
	readonly reply: Answered<MetricsWindow>;
	readonly first: readonly Sample[];
	readonly second: readonly Sample[];
	readonly seconds: number;
}

/**
 * Returns the members whose counters can be compared over the window. Members with a single sample, a restart or no
 * response are yielded as unknown. Use it as `const watches = yield* watched(facts.metrics)`.
 */
export function* watched(metrics: Facts['metrics']): Generator<Unknown | NotApplicable, Watch[]> {
	const watches: Watch[] = [];
	for (const reply of yield* answered(metrics, 'metrics')) {
		const watch = watchOf(reply);
		if (watch) {
			watches.push(watch);
		} else if (reply.answer.second) {
			yield { unknown: t('{0} restarted between the two metrics samples.', labelOf(reply)) };
		} else if (reply.answer.windowMs > 0) {
			yield { unknown: t('There is only one metrics sample of the process of {0}.', labelOf(reply)) };
		} else {
			yield {
				unknown: t(
					'Metrics were sampled only once, so changes over time are not known. Set a sampling window greater than 0.',
				),
			};
		}
	}
	return watches;
}

export function newestOf({ answer }: Answered<MetricsWindow>): readonly Sample[] {
	return answer.second ?? answer.first;
}

/** `undefined` for a single sample, and if counters were reset between the two. */
export function watchOf(reply: Answered<MetricsWindow>): Watch | undefined {
	const { first, second, windowMs } = reply.answer;
	return second && windowMs > 0 && !isRestarted(first, second)
		? { reply, first, second, seconds: windowMs / 1000 }
		: undefined;
}

/** Whether two samples are from different processes. */
export function isRestarted(first: readonly Sample[], second: readonly Sample[]): boolean {
	const before = sampleValue(first, startTime);
	return before !== undefined && before !== sampleValue(second, startTime);
}

const startTime = 'process_start_time_seconds';

/** The increase of each label set that grew. One that appears in the window started at 0. */
export function increasesOf({ first, second }: Pick<Watch, 'first' | 'second'>, name: string): Sample[] {
	const before = new Map(samplesOf(first, name).map(sample => [seriesKey(sample.labels), sample.value]));
	return samplesOf(second, name)
		.map(sample => ({ ...sample, value: sample.value - (before.get(seriesKey(sample.labels)) ?? 0) }))
		.filter(({ value }) => value > 0);
}

/** Sum over all label sets. 0 if the counter is missing: a counter with labels is absent until its first increment. */
export function increaseOf(watch: Pick<Watch, 'first' | 'second'>, name: string): number {
	return totalOf(increasesOf(watch, name));
}

export function totalOf(samples: readonly Sample[]): number {
	return samples.reduce((sum, { value }) => sum + value, 0);
}

export function samplesOf(samples: readonly Sample[], name: string): Sample[] {
	return samples.filter(sample => sample.name === name);
}

/** Value of a metric without labels; `undefined` if the page does not contain it. */
export function sampleValue(samples: readonly Sample[], name: string): number | undefined {
	return samples.find(sample => sample.name === name)?.value;
}

/** Value in the newest sample. A missing metric is yielded as unknown, never taken as zero. */
export function* metricValue(reply: Answered<MetricsWindow>, name: string): Generator<Outcome, number | undefined> {
	const value = sampleValue(newestOf(reply), name);
	if (value === undefined) {
		yield missingMetric(reply, name);
	}
	return value;
}

/** Values in both samples. Use it as `const [before, after] = (yield* toldTwice(watch, name)) ?? []`. */
export function* toldTwice(watch: Watch, name: string): Generator<Outcome, readonly [number, number] | undefined> {
	const [before, after] = [sampleValue(watch.first, name), sampleValue(watch.second, name)];
	if (before === undefined || after === undefined) {
		yield missingMetric(watch.reply, name);
		return undefined;
	}
	return [before, after];
}

/** The lower value of a gauge in both samples. Unknown for a single sample of at least `limit`: it can be temporary. */
export function* lastingValue(
	reply: Answered<MetricsWindow>,
	name: string,
	limit: number,
): Generator<Outcome, number | undefined> {
	const watch = watchOf(reply);
	if (watch) {
		const values = yield* toldTwice(watch, name);
		return values && Math.min(...values);
	}
	const value = yield* metricValue(reply, name);
	if (value !== undefined && value >= limit) {
		yield {
			unknown: t(
				'{0}: {1} is {2}. A second sample is needed to check whether it stays at this value.',
				labelOf(reply),
				name,
				value,
			),
		};
	}
	return undefined;
}

function missingMetric(reply: Answered<MetricsWindow>, name: string): Outcome {
	return { unknown: t('The metrics of {0} do not include {1}.', labelOf(reply), name) };
}

/** A key for a set of labels that does not depend on their order. */
export function seriesKey(labels: Sample['labels']): string {
	return JSON.stringify(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Uptime of the process, from its start time and our clock; `undefined` if it is not reported. */
export function uptimeMs(samples: readonly Sample[], now: number): number | undefined {
	const started = sampleValue(samples, startTime);
	return started === undefined ? undefined : Math.max(0, now - started * 1000);
}

export function windowWords(windowMs: number): string {
	return t('in {0}', formatDuration(windowMs));
}

/** Describes the time since the process started in a message. */
export function sinceStartWords(samples: readonly Sample[], now: number): string {
	const uptime = uptimeMs(samples, now);
	return uptime === undefined
		? t('since the process started')
		: t('since the process started {0} ago', formatRoughly(uptime));
}

/** Whether the member had no leader in one of the two samples. */
export function lacksLeader({ first, second }: Watch): boolean {
	return [first, second].some(samples => sampleValue(samples, 'etcd_server_has_leader') === 0);
}

/** Whether a member has a connection to a peer, by one sample of its metrics. */
export function hasPeer(samples: readonly Sample[], id: string): boolean {
	return samplesOf(samples, 'etcd_network_active_peers').some(
		({ labels, value }) => labels['Remote'] === id && value > 0,
	);
}

/** Whether the metrics list peers. Before etcd 3.6, a member that never connected to a peer lists none. */
export function listsPeers(samples: readonly Sample[]): boolean {
	return samples.some(({ name }) => ['etcd_network_active_peers', 'etcd_network_known_peers'].includes(name));
}
