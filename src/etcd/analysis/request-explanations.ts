import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import { manual, type Step } from '../../model/action.ts';
import type { Explanation } from '../../model/cause.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { answersOf } from '../../model/reply.ts';
import { watchOf } from './counters.ts';
import { failureMessage, failuresOf } from './failed-requests.ts';
import { meaningOf } from './failure-meanings.ts';
import { isAtEndpoint, nameOf } from './names.ts';
import { allNamesOf, namesOf } from '../../base/name-list.ts';
import { stepMember } from './votes.ts';
import { findClient } from '../steps/client-steps.ts';
import { etcdctl } from '../steps/steps.ts';
import { findingsFrom } from '../../engine/check.ts';
import requestsFailing from '../checks/performance/requests-failing.ts';
import requestsRejected from '../checks/performance/requests-rejected.ts';

/** One explanation for each meaning, over all members and methods. */
export function* explainFailures(
	facts: Pick<Facts, 'metrics'> & Partial<Facts>,
	findings: readonly Finding[],
): Generator<Explanation & { readonly explains: readonly Finding[] }> {
	const ofFailures = [requestsFailing, requestsRejected].flatMap(check => findingsFrom(check, findings));
	const reported = failuresOf(answersOf(facts.metrics).flatMap(reply => watchOf(reply) ?? [])).flatMap(failure => {
		const finding = ofFailures.find(
			each =>
				each.data.method === failure.method &&
				each.data.code === failure.code &&
				isAtEndpoint(each, failure.watch.reply),
		);
		return finding ? [{ ...failure, finding, meaning: meaningOf(failure, facts) }] : [];
	});
	for (const alike of Map.groupBy(reported, ({ code, meaning }) => `${code} ${meaning.remedy}`).values()) {
		const [first] = alike;
		if (!first) {
			continue;
		}
		const { watch, code, meaning, finding } = first;
		const [count, total] = [
			alike.reduce((sum, each) => sum + each.count, 0),
			alike.reduce((sum, each) => sum + each.total, 0),
		];
		const methods = allNamesOf(alike.map(({ method }) => method));
		const members = namesOf(alike.map(each => nameOf(each.watch.reply)));
		const member = stepMember(watch.reply);
		const calls = meaning.look?.map(args => etcdctl(member, ...args));
		const fix: Step[] = meaning.fix
			? [
					{
						kind: 'run',
						text: meaning.fix.text,
						warning: meaning.fix.warning,
						calls: meaning.fix.commands.map(args => etcdctl(member, ...args)),
					},
				]
			: [];
		yield {
			effect: t(
				'{0} of {1} {2} {1|request|requests} to {3} failed with {4} in {5}',
				count,
				total,
				methods,
				members,
				code,
				formatDuration(watch.seconds * 1000),
			),
			because: meaning.because,
			evidence: alike.length > 1 ? alike.map(failureMessage) : [],
			action: [findClient(watch.reply), manual(meaning.remedy, { calls }), ...fix],
			impact: alike.some(each => each.finding.severity === 'error') ? 'workloads' : 'load',
			...(finding.anchor && { anchor: finding.anchor }),
			explains: alike.map(each => each.finding),
		};
	}
}
