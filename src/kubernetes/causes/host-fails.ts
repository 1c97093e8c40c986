import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { Candidate, Proposed } from '../../engine/candidate.ts';
import { cause } from '../../engine/cause.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { findReplaceable } from '../../etcd/analysis/replaceable.ts';
import { namesOf } from '../../base/name-list.ts';
import { listedMember } from '../../etcd/analysis/votes.ts';
import { awaitVoters, stop } from '../../etcd/steps/steps.ts';
import { compareAllHosts, othersThan, replaceByHand, replacePlan } from '../../etcd/steps/member-steps.ts';
import { conditionOf, isOwnAddress } from '../../host/analysis/condition.ts';
import { componentIn, machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { explainHost, faultsOf, isOfMachine } from '../../host/causes/explain-host.ts';
import { hostVariants, type HostExplanation } from '../../host/causes/explanation.ts';
import { aboutNode, nodeSymptoms } from '../analysis/node-symptoms.ts';
import type { Step } from '../../model/action.ts';
import type { Impact } from '../../model/cause.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { HostComponent } from '../../model/host.ts';

/**
 * A host shows why a component does not work: an error in a file, the end of a log, or the state of its process. A fault that
 * a check of the host finds is a cause with the ID of that check.
 */
export default cause({
	id: 'host/component-fails',
	title: 'Log of a component shows why it fails',
	variants: hostVariants,
	needs: ['hosts'],
	uses: ['fileErrors', 'statuses', 'memberLists', 'linearizableReads', 'apiServerHealth', 'now'],
	explains: nodeSymptoms,
	explainsAny: true,
	*find(facts, findings, _restored, settings) {
		const machines = machinesOf(facts.hosts);
		const explanations = machines.flatMap(machine =>
			explainHost(machine, faultsOf(machine, machines, findings, settings), facts.fileErrors?.errors ?? []),
		);
		// A member that runs without quorum, and the API server above it, show the fault of the cluster.
		const mayFollow = explanations.every(({ isSymptom, machine }) => !isSymptom || runsEtcd(machine));
		const alike = Map.groupBy(explanations, ({ id, because, steps }) => JSON.stringify([id, because, steps]));
		for (const [first, ...others] of alike.values()) {
			if (first) {
				const proposed = propose([first, ...others], facts, findings);
				yield first.isSymptom && mayFollow ? { ...proposed, followsFrom: isOutageOfEtcd } : proposed;
			}
		}
	},
});

function isOutageOfEtcd({ id, proposed }: Candidate): boolean {
	return id.startsWith('etcd/') && proposed.impact === 'outage';
}

function runsEtcd({ state }: Machine): boolean {
	const etcd = componentIn(state, 'etcd');
	return etcd === undefined || etcd.process !== undefined;
}

/** One cause for the same explanation on several hosts. */
function propose(
	alike: readonly [HostExplanation, ...HostExplanation[]],
	facts: Partial<Facts>,
	findings: readonly Finding[],
): Proposed {
	const [first] = alike;
	const { id, title, because, layer, location, isSymptom = false, needsReplacement, beforeReplacement = [] } = first;
	const explains = alike.flatMap(each => [...each.findings, ...findings.filter(one => followsFrom(one, each, facts))]);
	const effect = effectOf(alike);
	return {
		variant: { id, title },
		because,
		layer,
		location,
		evidence: [...new Set(alike.flatMap(each => each.evidence))],
		action: needsReplacement ? [...beforeReplacement, ...replacement(first, facts)] : first.steps,
		impact: impactOf(alike, facts),
		isFallback: isSymptom,
		isObserved: true,
		explains: [...new Set(explains)],
		...(effect !== undefined && { effect }),
	};
}

const has = (components: readonly HostComponent[], ...names: readonly string[]): boolean =>
	components.some(({ component }) => names.includes(component));

function followsFrom(finding: Finding, explanation: HostExplanation, { hosts = [] }: Partial<Facts>): boolean {
	const { machine, components, explains = [] } = explanation;
	const { check, data, subject } = finding;
	if (check === 'host/component-down') {
		return isOfMachine(finding, machine) && components.some(({ component }) => component === data?.['component']);
	}
	const { file, line } = finding.location ?? {};
	if (subject.kind === 'file') {
		return file !== undefined && file === explanation.location?.file && line === explanation.location.line;
	}
	const hasEtcd = has(components, 'etcd', 'k3s', 'rke2');
	const isSymptom =
		[...nodeSymptoms, 'kubernetes/pod-stuck-creating'].includes(check) &&
		(check.startsWith('etcd/') ? hasEtcd : components.length > 0);
	if (!isSymptom && !explains.includes(check)) {
		return false;
	}
	const { state } = machine;
	const etcd = componentIn(state, 'etcd');
	const names = [machine.name, state.nodeName, etcd?.flags['name']].filter(name => name !== undefined);
	const urls = (etcd?.flags['advertise-client-urls'] ?? '').split(',');
	// With several hosts, a loopback address does not show which one is meant.
	const isAtHost = (url: string): boolean =>
		urls.includes(url) ||
		(isOwnAddress(hostOf(url), state) && (hosts.length === 1 || !/\/\/(?:127\.|localhost)/.test(url)));
	return (subject.kind === 'member' && isAtHost(subject.endpoint)) || names.some(name => aboutNode(finding, name));
}

/** The components that a reader cares about most come first. */
const importance = ['kube-apiserver', 'k3s', 'rke2', 'etcd', 'kubelet'];

function effectOf(alike: readonly HostExplanation[]): string | undefined {
	const rankOf = ({ component }: HostComponent): number =>
		importance.includes(component) ? importance.indexOf(component) : importance.length;
	const [top] = alike.flatMap(({ components }) => components).toSorted((a, b) => rankOf(a) - rankOf(b));
	if (!top) {
		return alike[0]?.effect;
	}
	const { component } = top;
	const affected = alike.filter(({ components }) => has(components, component)).map(({ machine }) => machine);
	const isDown = affected.every(({ state }) => {
		const one = componentIn(state, component);
		return one !== undefined && conditionOf(one, state) !== 'works';
	});
	const known: Readonly<Record<string, string>> = { 'kube-apiserver': t('The API server'), kubelet: t('The kubelet') };
	const [what, where] = [known[component] ?? component, namesOf(affected.map(({ name }) => name))];
	if (isDown && affected.length > 1) {
		return t('{0} is down on {1}', what, where);
	}
	return isDown ? t('{0} on {1} is down', what, where) : t('{0} on {1} cannot do its work', what, where);
}

function impactOf(alike: readonly HostExplanation[], facts: Partial<Facts>): Impact {
	const components = alike.flatMap(each => each.components);
	if (has(components, 'kube-apiserver', 'etcd', 'k3s', 'rke2')) {
		const isServed = stateOf(facts)?.reads === 'work' && facts.apiServerHealth?.readyz.ok !== false;
		return !isServed ? 'outage' : has(components, 'kube-apiserver', 'k3s', 'rke2') ? 'api-server' : 'redundancy';
	}
	// No other member takes over the work of a kubelet or a client.
	return 'api-server';
}

/** Only members with quorum can give a member new data. */
function replacement({ machine }: HostExplanation, facts: Partial<Facts>): Step[] {
	const { statuses = [], memberLists = [], now = 0 } = facts;
	const name = componentIn(machine.state, 'etcd')?.flags['name'];
	const known = { ...facts, statuses, memberLists, now };
	const listed = findReplaceable(name, known);
	if (!listed || stateOf(facts)?.reads !== 'work') {
		return [compareAllHosts()];
	}
	const member = listedMember(listed);
	const others = othersThan(member, known);
	const byHand = [stop([member]), ...replaceByHand(listed, known, others.at(-1))];
	return [...awaitVoters(known, member), replacePlan(member, others, byHand)];
}
