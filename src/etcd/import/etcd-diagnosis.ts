import type { MemberList, MetricsWindow, Reply, Sample, RequestFailure, Status, TimedRead } from '../../model/facts.ts';
import { isAnswered } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';
import { parseMetrics } from '../client/metrics-text.ts';
import { readsMetric } from '../analysis/metrics.ts';
import type { Found } from './found.ts';
import { goDuration } from '../../base/formats/go-duration.ts';
import type { Json } from './json.ts';
import { memberListOf, statusOf } from './messages.ts';
import { silenceInWords } from './silence-in-words.ts';

/**
 * Reads a report of etcd-diagnosis, in its current format or the older one with raw metrics. Uses only the responses of
 * members, not the tool's conclusions. Of its input, which can contain a password, only three fields are read.
 */
export function readEtcdDiagnosis(report: Json): Found {
	const input = report.at('input');
	const endpoints = input.texts('endpoints');
	const timeoutMs = input.number('command-timeout') / 1e6 || 5000;
	const source = input.bool('useClusterEndpoints') ? 'discovered' : 'given';
	const plugin = (name: string) => report.list('results').find(result => result.text('name') === name);
	const metrics = plugin('metricsChecker');
	const reads = (name: string) => readsOf(plugin(name), timeoutMs);
	const metricReplies = metricsOf(metrics);
	const unreachable = plugin('epStatusChecker')?.has('epStatusList') ? [] : metricReplies.flatMap(refused);
	const reported = {
		memberLists: memberLists(plugin('membershipChecker'), endpoints),
		statuses: [...statuses(plugin('epStatusChecker')), ...unreachable],
		serializableReads: reads('serializableReadChecker'),
		linearizableReads: reads('linearizableReadChecker'),
		metrics: metricReplies,
	};
	const whys = {
		memberLists: gapOf(plugin('membershipChecker')),
		statuses: gapOf(plugin('epStatusChecker')),
		serializableReads: readGapOf(plugin('serializableReadChecker')),
		linearizableReads: readGapOf(plugin('linearizableReadChecker')),
		metrics: gapOf(metrics),
	};
	const hasReplies = ([, replies]: readonly [string, readonly unknown[]]) => replies.length > 0;
	return {
		kind: 'etcd-diagnosis',
		facts: {
			...(endpoints.length > 0 && { endpoints: endpoints.map(url => ({ url, source }) as const) }),
			...Object.fromEntries(Object.entries(reported).filter(hasReplies)),
		},
		gaps: whys,
		skipVerify: input.bool('insecure-skip-verify'),
	};
}

/** If one call of a plugin failed, the tool omits the answers to the others. */
function gapOf(plugin: Json | undefined): string {
	const reason = plugin?.text('reason') ?? '';
	return reason === ''
		? t('The imported report does not contain this data.')
		: t('The imported report does not contain this data because etcd-diagnosis failed: {0}', reason);
}

function readGapOf(plugin: Json | undefined): string {
	return plugin?.has('readResponses')
		? t('The imported report does not show whether the reads succeeded: etcd-diagnosis reports most errors as success.')
		: gapOf(plugin);
}

/** "Successful" here means that every endpoint returned this list. */
function memberLists(plugin: Json | undefined, endpoints: readonly string[]): Reply<MemberList>[] {
	if (plugin?.has('memberList')) {
		const answer = memberListOf(plugin.at('memberList'));
		const isCommon = plugin.text('summary') === 'Successful';
		return (isCommon ? endpoints : endpoints.slice(0, 1)).map(endpoint => ({ endpoint, answer }));
	}
	const lists = plugin?.list('allMemberLists') ?? [];
	// Without one entry for each endpoint, the lists cannot be assigned.
	return lists.length === endpoints.length
		? lists.map((list, index) => memberListReply(list, endpoints[index] ?? ''))
		: [];
}

function memberListReply(list: Json, endpoint: string): Reply<MemberList> {
	return list.isObject ? { endpoint, answer: memberListOf(list) } : { endpoint, silence: notReported() };
}

function notReported(): RequestFailure {
	const message = t('The imported report does not show why this endpoint did not respond.');
	return { stage: 'etcd', message, cause: 'omitted' };
}

function statuses(plugin: Json | undefined): Reply<Status>[] {
	return (plugin?.list('epStatusList') ?? []).map(entry => {
		const endpoint = entry.text('endpoint');
		const status = entry.at('epStatus');
		return status.isObject
			? { endpoint, answer: statusOf(status) }
			: { endpoint, silence: failureOf(plugin, endpoint) };
	});
}

/** The error for this endpoint in the summary. */
function failureOf(plugin: Json | undefined, endpoint: string): RequestFailure {
	const line = plugin?.textOrTexts('summary').find(each => each.includes(`"${endpoint}"`) && /fail/i.test(each));
	return line === undefined
		? notReported()
		: silenceInWords(line.slice(line.indexOf(`"${endpoint}"`) + endpoint.length + 2).replace(/^:\s*/, ''));
}

/** The tool reports most failed reads as success: a quick one proves nothing; one that took the whole timeout failed. */
function readsOf(plugin: Json | undefined, timeoutMs: number): Reply<TimedRead>[] {
	return (plugin?.list('readResponses') ?? []).flatMap((entry): Reply<TimedRead>[] => {
		const endpoint = entry.text('endpoint');
		const tookMs = goDuration(entry.text('took'));
		const error = entry.text('error');
		if (error !== '' && !/permission ?denied/i.test(error)) {
			return [{ endpoint, silence: silenceInWords(error) }];
		}
		if (tookMs === undefined) {
			return [];
		}
		if (tookMs >= timeoutMs) {
			return [{ endpoint, silence: { stage: 'deadline', message: t('No response within {0} s.', timeoutMs / 1000) } }];
		}
		// A missing permission is detected only after the read was processed.
		return error !== '' ? [{ endpoint, answer: { tookMs } }] : [];
	});
}

function metricsOf(plugin: Json | undefined): Reply<MetricsWindow>[] {
	return (plugin?.list('epMetricsList') ?? []).map(entry => {
		const endpoint = entry.text('endpoint');
		const metrics = entry.at('epMetrics');
		const first = metrics.keys.flatMap(name => samplesOf(metrics.at(name), name));
		return first.length === 0
			? { endpoint, silence: failureOf(plugin, endpoint) }
			: { endpoint, answer: { url: `${endpoint}/metrics`, windowMs: 0, first } };
	});
}

/** Metrics use the same port. If they could not connect either, the member is not reachable. */
function refused(reply: Reply<unknown>): Reply<Status>[] {
	const { endpoint } = reply;
	return !isAnswered(reply) && ['dns', 'tcp'].includes(reply.silence.stage)
		? [{ endpoint, silence: reply.silence }]
		: [];
}

function samplesOf(family: Json, name: string): Sample[] {
	if (!family.isObject) {
		return family.items().flatMap(line => parseMetrics(String(line.raw()), readsMetric));
	}
	return family.list('samples').flatMap(sample => {
		const own = sample.at('labels');
		const labels = Object.fromEntries(own.keys.map(key => [key, own.text(key)]));
		const metric = sample.at('metric');
		if (!metric.has('buckets')) {
			return metric.has('value') ? [{ name, labels, value: metric.number('value') }] : [];
		}
		return [
			...metric.list('buckets').map(bucket => ({
				name: `${name}_bucket`,
				labels: { ...labels, le: boundOf(bucket.at('le').raw()) },
				value: bucket.number('count'),
			})),
			{ name: `${name}_sum`, labels, value: metric.number('sum') },
			{ name: `${name}_count`, labels, value: metric.number('count') },
		];
	});
}

/** The tool writes infinity as `Inf` or `+Inf`. */
function boundOf(le: unknown): string {
	return typeof le === 'number' ? String(le) : '+Inf';
}
