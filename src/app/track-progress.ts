import { t } from '../base/localize.ts';
import { factsOf, type Check } from '../engine/check.ts';
import { stateOf } from '../etcd/analysis/state.ts';
import { hasLostEtcd, kubernetesStateOf } from '../kubernetes/analysis/state.ts';
import type { FactName, Facts } from '../model/facts.ts';
import { identify } from '../model/members.ts';
import { headlineOf } from '../report/headline.ts';

/** These show whether reads and writes work, long before the second sample of the metrics. */
const stateFacts: readonly FactName[] = ['statuses', 'memberLists', 'linearizableReads', 'alarms'];

/**
 * Calls `show` after each fact and once per second until `stop`, with the current step and the state of the cluster as soon as
 * it is known. A check is done when its last fact was read.
 */
export function trackProgress(
	checks: readonly Check[],
	windowMs: number,
	show: (done: number, all: number, step: string) => void,
) {
	const windowEnd = Date.now() + windowMs;
	const answered = new Set<FactName>();
	let waiting = checks.map(factsOf);
	let headline: string | undefined;
	const report = () => {
		const done = checks.length - waiting.length;
		const secondsLeft = answered.has('metrics') ? 0 : Math.ceil((windowEnd - Date.now()) / 1000);
		const step =
			secondsLeft > 0 ? t('Sampling metrics, {0} s left', secondsLeft) : t('{0} of {1} checks', done, checks.length);
		show(done, checks.length, headline === undefined ? step : t('{0}. So far: {1}', step, headline));
	};
	const timer = setInterval(report, 1000);
	return {
		onAnswer: (fact: FactName, facts: Partial<Facts>): void => {
			answered.add(fact);
			waiting = waiting.filter(needs => needs.some(need => !answered.has(need)));
			if (stateFacts.includes(fact) && stateFacts.every(name => answered.has(name))) {
				const state = stateOf(identify(facts));
				headline =
					state && state.reads !== 'unknown' && state.members > 0 ? headlineOf({ state, causes: [] }) : headline;
			}
			headline ??= apiServerSoFar(facts);
			report();
		},
		stop: (): void => clearInterval(timer),
	};
}

/** An API server can report an old result of its etcd check. A list that is not from its cache proves that it works. */
function apiServerSoFar(facts: Partial<Facts>): string | undefined {
	const { apiServerHealth, nodes } = facts;
	if (apiServerHealth && hasLostEtcd(apiServerHealth)) {
		return t('The API server cannot reach etcd.');
	}
	if (nodes?.cached) {
		return t('The API server gets no data from etcd.');
	}
	const kubernetes = nodes && kubernetesStateOf(facts);
	return kubernetes && headlineOf({ kubernetes, causes: [] });
}
