import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { stateOf } from '../../../etcd/analysis/state.ts';
import { conditionOf, findHistory, refusesProbe } from '../../../host/analysis/condition.ts';
import { componentIn, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import { leaseHolders } from '../../../host/analysis/runs.ts';
import type { HostExplanation } from '../../../host/reasons/explanation.ts';
import type { Explanation } from '../../../model/cause.ts';
import { runtimes } from '../../../model/dependencies/programs.ts';
import type { Facts } from '../../../model/facts.ts';
import { lacksServers } from '../etcd/servers-without-quorum.ts';
import { describeIdleControllers, failsEverywhere } from './instances.ts';

/** The components that a reader cares about most come first. */
const importance = ['kube-apiserver', 'k3s', 'rke2', 'etcd', 'kubelet'];

export interface HostEffect extends Pick<Explanation, 'impact' | 'effect' | 'layer'> {
	/** The controllers of which no instance works. */
	readonly idle: readonly string[];
}

/** What a fault of one or more hosts means for the cluster. `all` has every fault that was found on hosts. */
export function findHostEffect(
	alike: readonly HostExplanation[],
	all: readonly HostExplanation[],
	facts: Partial<Facts>,
): HostEffect {
	const rank = (name: string): number => (importance.includes(name) ? importance.indexOf(name) : importance.length);
	const names = [...new Set(alike.flatMap(({ components }) => components.map(({ component }) => component)))];
	const [top] = names.toSorted((a, b) => rank(a) - rank(b));
	if (top === undefined) {
		const effect = alike[0]?.effect;
		return { impact: 'api-server', idle: [], ...(effect !== undefined && { effect }) };
	}
	const affected = findAffected(top, alike);
	if (alike.every(({ stillWorks, isQuote }) => stillWorks && isQuote)) {
		// Nothing shows that the error has an effect.
		return { impact: 'load', idle: [] };
	}
	if (alike.every(({ stillWorks }) => stillWorks)) {
		const effect = t(
			'{0} on {1} keeps logging an error',
			nameComponent(top),
			namesOf(affected.map(({ name }) => name)),
		);
		return { effect, impact: ['kubelet', ...runtimes].includes(top) ? 'workloads' : 'load', idle: [] };
	}
	const isEverywhere = (component: string): boolean => {
		const known = machinesOf(facts.hosts ?? []).filter(({ state }) => componentIn(state, component));
		const failing = findAffected(
			component,
			all.filter(({ stillWorks }) => !stillWorks),
		);
		return failsEverywhere(component, failing.map(nameNode), known.map(nameNode), facts);
	};
	const idle = names.filter(name => leaseHolders.includes(name) && isEverywhere(name));
	const effect = describeAffected(top, affected);
	if (names.every(name => leaseHolders.includes(name))) {
		// Without the cluster, nothing shows that another instance works.
		const impact = idle.length > 0 ? 'workloads' : facts.pods || facts.leases ? 'redundancy' : 'api-server';
		return { effect: describeIdleControllers(idle) ?? effect, impact, idle };
	}
	if (rank(top) >= importance.indexOf('kubelet')) {
		// No other node takes over the work of a kubelet.
		return { effect, impact: 'api-server', idle };
	}
	const isServed = stateOf(facts)?.reads === 'work' && facts.apiServerHealth?.readyz.ok !== false;
	const isUnready = affected.every(({ state }) =>
		state.components.some(one => one.component === top && refusesProbe(one, state)),
	);
	if (top === 'kube-apiserver' && isUnready && isEverywhere(top)) {
		return { effect: t('No API server is ready'), impact: 'api-server', layer: 'api-server', idle };
	}
	if (names.some(name => name === 'k3s' || name === 'rke2') && lacksServers(facts)) {
		return { effect: t('Quorum is lost. {0}', effect), impact: 'outage', idle };
	}
	return { effect, impact: !isServed ? 'outage' : top === 'etcd' ? 'redundancy' : 'api-server', idle };
}

function nameNode({ name, state }: Machine): string {
	return state.nodeName ?? name;
}

function findAffected(name: string, explanations: readonly HostExplanation[]): Machine[] {
	const own = explanations.filter(({ components }) => components.some(({ component }) => component === name));
	return [...new Set(own.map(({ machine }) => machine))];
}

function nameComponent(component: string): string {
	return component === 'kube-apiserver' ? t('The API server') : component === 'kubelet' ? t('The kubelet') : component;
}

function describeAffected(component: string, affected: readonly Machine[]): string {
	const states = affected.map(({ state }) => {
		const one = componentIn(state, component);
		if (!one || conditionOf(one, state) === 'works') {
			return 'idle';
		}
		const isLooping = one.process !== undefined && findHistory(one, state).state === 'crash-loop';
		return refusesProbe(one, state) ? 'unready' : isLooping ? 'looping' : 'down';
	});
	const [what, where] = [nameComponent(component), namesOf(affected.map(({ name }) => name))];
	if (states.includes('idle')) {
		return t('{0} on {1} is not working', what, where);
	}
	if (states.includes('unready')) {
		return t('{0} on {1} is not ready', what, where);
	}
	if (states.includes('looping')) {
		return t('{0} on {1} keeps crashing', what, where);
	}
	return affected.length > 1 ? t('{0} is down on {1}', what, where) : t('{0} on {1} is down', what, where);
}
