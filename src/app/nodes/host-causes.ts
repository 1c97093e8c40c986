import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { actionText } from '../../engine/action-text.ts';
import { writeSteps, type CommandWriter } from '../../engine/commands.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { currentMembers } from '../../etcd/analysis/cluster.ts';
import { namesOf } from '../../base/name-list.ts';
import { listedMember } from '../../etcd/analysis/votes.ts';
import { awaitVoters, stop } from '../../etcd/steps/steps.ts';
import { compareAllHosts, othersThan, replaceByHand, replacePlan } from '../../etcd/steps/member-steps.ts';
import { conditionOf, isOwnAddress } from '../../host/analysis/condition.ts';
import { componentIn, type Machine } from '../../host/analysis/machine.ts';
import type { HostExplanation } from '../../host/causes/explanation.ts';
import { conditionInWords } from '../../host/checks/component-down.ts';
import { aboutNode, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import type { Step } from '../../model/action.ts';
import type { FoundCause, Impact } from '../../model/cause.ts';
import type { Facts } from '../../model/facts.ts';
import { findingKey, type Finding } from '../../model/finding.ts';
import type { HostComponent } from '../../model/host.ts';

/** The causes on hosts, and those of the cluster that do not follow from them. */
export function joinCauses(
	explanations: readonly HostExplanation[],
	report: Report,
	facts: Partial<Facts>,
	writer: CommandWriter,
): FoundCause[] {
	const findings = findingsOf(report);
	const alike = Map.groupBy(explanations, ({ id, because, steps }) => JSON.stringify([id, because, steps]));
	const own = [...alike.values()].flatMap(([first, ...others]) =>
		first ? [causeOf([first, ...others], report, facts, writer)] : [],
	);
	const folded = new Set(own.flatMap(({ isFallback, explains }) => (isFallback ? [] : explains)));
	const byKey = new Map(findings.map(finding => [findingKey(finding), finding]));
	const follows = ({ explains }: FoundCause): boolean =>
		explains.some(key => folded.has(key)) && explains.every(key => folded.has(key) || isOfCluster(byKey.get(key)));
	// These only say to look at the node.
	const seen = new Set(own.flatMap(({ explains }) => explains));
	const isVague = ({ cause, explains }: FoundCause): boolean =>
		cause === 'kubernetes/api-server-silent'
			? own.length > 0
			: /^kubernetes\/(?:control-plane-down|kubelet-stopped)$/.test(cause) &&
				explains.some(key => seen.has(key) && !isOfCluster(byKey.get(key)));
	const rest = (report.causes ?? []).filter(each => !follows(each) && !isVague(each));
	// A member that runs without quorum, and the API server above it, show the fault of the cluster.
	const symptoms = own.filter(({ isFallback }) => isFallback);
	const ofEtcd = rest.find(({ cause, impact }) => cause.startsWith('etcd/') && impact === 'outage');
	if (ofEtcd && symptoms.length > 0 && explanations.every(each => !each.isSymptom || runsEtcd(each.machine))) {
		const explains = [...ofEtcd.explains, ...symptoms.flatMap(each => each.explains)];
		return [
			...own.filter(each => !each.isFallback),
			...rest.map(each => (each === ofEtcd ? { ...each, explains } : each)),
		];
	}
	return [...own, ...rest];
}

function isOfCluster(finding: Finding | undefined): boolean {
	return finding?.subject.kind === 'cluster' && nodeSymptoms.includes(finding.check);
}

function runsEtcd({ state }: Machine): boolean {
	const etcd = componentIn(state, 'etcd');
	return etcd === undefined || etcd.process !== undefined;
}

function causeOf(
	alike: readonly [HostExplanation, ...HostExplanation[]],
	report: Report,
	facts: Partial<Facts>,
	writer: CommandWriter,
): FoundCause {
	const [first] = alike;
	const { id, title, because, layer, location, isSymptom = false } = first;
	const findings = findingsOf(report);
	const { needsReplacement, beforeReplacement = [] } = first;
	const action = needsReplacement ? [...beforeReplacement, ...replacement(first, report, facts)] : first.steps;
	const steps = writeSteps(action, writer);
	const explains = alike.flatMap(each => [...each.findings, ...findings.filter(one => followsFrom(one, each, facts))]);
	const effect = effectOf(alike);
	return {
		cause: id,
		title,
		because,
		layer,
		evidence: [...new Set(alike.flatMap(each => each.evidence))],
		action: actionText(steps),
		steps,
		impact: impactOf(alike, report),
		isFallback: isSymptom,
		explains: [...new Set(explains.map(findingKey))],
		...(effect !== undefined && { effect }),
		...(location && { location }),
	};
}

const has = (components: readonly HostComponent[], ...names: readonly string[]): boolean =>
	components.some(({ component }) => names.includes(component));

function followsFrom(finding: Finding, explanation: HostExplanation, { hosts = [] }: Partial<Facts>): boolean {
	const { machine, components, explains = [] } = explanation;
	const { check, message, subject } = finding;
	if (check === 'host/component-down') {
		return components.some(one => conditionInWords(one, machine) === message);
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

function impactOf(alike: readonly HostExplanation[], { state, kubernetes }: Report): Impact {
	const components = alike.flatMap(each => each.components);
	if (has(components, 'kube-apiserver', 'etcd', 'k3s', 'rke2')) {
		const isServed = state?.reads === 'work' && kubernetes?.isReady !== false;
		return !isServed ? 'outage' : has(components, 'kube-apiserver', 'k3s', 'rke2') ? 'api-server' : 'redundancy';
	}
	// No other member takes over the work of a kubelet or a client.
	return 'api-server';
}

/** Only members with quorum can give a member new data. */
function replacement({ machine }: HostExplanation, { state }: Report, facts: Partial<Facts>): Step[] {
	const { statuses = [], memberLists = [], now = 0 } = facts;
	const name = componentIn(machine.state, 'etcd')?.flags['name'];
	const known = { ...facts, statuses, memberLists, now };
	const listed = currentMembers(known).find(member => member.name === name);
	if (!listed || state?.reads !== 'work') {
		return [compareAllHosts()];
	}
	const member = listedMember(listed);
	const others = othersThan(member, known);
	const byHand = [stop([member]), ...replaceByHand(listed, known, others.at(-1))];
	return [...awaitVoters(known, member), replacePlan(member, others, byHand)];
}
