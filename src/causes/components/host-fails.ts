import { hostOf, isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Candidate, Proposed } from '../../engine/candidate.ts';
import { cause } from '../../engine/cause.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { compareAllHosts } from '../../etcd/steps/member-steps.ts';
import { replaceMember } from '../../etcd/steps/replace-member.ts';
import { isOwnAddress } from '../../host/analysis/condition.ts';
import { componentIn, isEmptyServer, machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { leaseHolders } from '../../host/analysis/runs.ts';
import { joinSameSentences } from '../../host/analysis/same-sentences.ts';
import { keepSafeChanges } from '../../host/changes/allow-changes.ts';
import { cureCredentials } from '../../host/changes/cure-credentials.ts';
import { withKnownEdit } from '../../host/reasons/explain-edit.ts';
import { withoutEmptyStart } from '../../host/reasons/explain-empty-server.ts';
import { explainHost, faultsOf, isOfMachine } from '../../host/reasons/explain-host.ts';
import {
	dataMissing,
	hostVariants,
	processSuspended,
	serviceStopped,
	type HostExplanation,
} from '../../host/reasons/explanation.ts';
import { addInterruptedMember } from '../../host/reasons/interrupted-member.ts';
import { joinSteps, listOtherPlaces, listSameFlags } from '../../host/reasons/join-steps.ts';
import { findUncertifiedNodes } from '../../host/connections/closed.ts';
import { isOnlyClient } from '../../model/dependencies/programs.ts';
import { discardsData } from '../../procedures/intent.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import {
	guardEmptyServers,
	lacksServers,
	listRunningServers,
} from '../../kubernetes/analysis/etcd/servers-without-quorum.ts';
import { lookUp } from '../../kubernetes/analysis/lookup.ts';
import { aboutNode, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import { isReady } from '../../kubernetes/analysis/nodes.ts';
import { viewFromCluster } from '../../kubernetes/analysis/workloads/cluster-view.ts';
import { findHostEffect } from '../../kubernetes/analysis/workloads/host-effects.ts';
import { isAboutLease } from '../../kubernetes/analysis/workloads/instances.ts';
import { adviseApproval, findPendingRequests } from '../../kubernetes/analysis/workloads/serving-requests.ts';
import { findWipedNodes } from '../../kubernetes/analysis/workloads/wiped-nodes.ts';
import type { Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { HostComponent } from '../../model/host.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import { etcdFlagsOf, nodeNameOf } from '../../model/rancher.ts';
import { installationOfHost } from '../../procedures/find-installation.ts';
import { recover } from '../../procedures/recover.ts';
import { rejoinEmptyServer } from '../../procedures/rejoin-empty-server.ts';
import { membershipOf } from '../../kubernetes/analysis/etcd/former-members.ts';
import { gatherKnowledge } from './known-values.ts';

/**
 * A host shows why a component does not work: an error in a file, the end of a log, or the state of its process. It
 * also does so for one that runs, but keeps ending or does no work. A fault that a check of the host finds is a cause with the ID of that check.
 */
export default cause({
	id: 'host/component-fails',
	title: 'Failing with an error in its log',
	variants: hostVariants,
	needs: ['hosts'],
	uses: [
		'fileErrors',
		'statuses',
		'memberLists',
		'linearizableReads',
		'metrics',
		'health',
		'peerConnections',
		'apiServerHealth',
		'now',
		...dependencyFacts,
		'leases',
		'certificateSigningRequests',
		'kubeadmConfig',
		'kubernetesCertificates',
	],
	explains: nodeSymptoms,
	explainsAny: true,
	acceptsPartial: true,
	*find(facts, findings, _restored, settings) {
		const machines = machinesOf(facts.hosts);
		const wiped = findWipedNodes(facts).map(({ machine }) => machine.name);
		const knowledge = gatherKnowledge(facts);
		const explanations = machines
			.filter(({ name }) => !wiped.includes(name))
			.flatMap(machine =>
				explainHost(machine, faultsOf(machine, machines, findings, settings), facts.fileErrors, one =>
					viewFromCluster(one, machine, facts, findings),
				),
			)
			.map(each => cureCredentials(each, machines, facts))
			.map(keepSafeChanges)
			.map(each => withKnownEdit(each, knowledge))
			.map(withoutEmptyStart)
			.map(each => addInterruptedMember(each, facts));
		// A member that runs without quorum, and the API server above it, show the fault of the cluster.
		const mayFollow = explanations.every(({ isSymptom, machine }) => !isSymptom || runsEtcd(machine));
		for (const [key, alike] of Map.groupBy(explanations, each => identify(each, facts))) {
			const describe = (places: readonly string[]) =>
				describeFault(
					alike.filter(({ machine }) => places.includes(machine.name)),
					explanations,
					facts,
				);
			for (const each of alike) {
				const followsFrom = findRootTest(each, mayFollow, facts);
				yield {
					...propose(each, explanations, facts, findings),
					sameFault: { key, place: each.machine.name, describe },
					...(followsFrom && { followsFrom }),
				};
			}
		}
	},
});

/** Undefined if the host shows a fault of its own. */
function findRootTest(
	explanation: HostExplanation,
	mayFollow: boolean,
	facts: Partial<Facts>,
): Proposed['followsFrom'] {
	if (explanation.stillWorks) {
		return other => mayCauseError(other, explanation);
	}
	if (explanation.id === 'host/api-access-fails' && !componentIn(explanation.machine.state, 'kube-apiserver')) {
		return locksOutClients;
	}
	if (waitsForQuorum(explanation, facts)) {
		return explainsLostQuorum;
	}
	if (hangs(explanation)) {
		return other => (mayFollow && isOutageOfEtcd(other)) || isDownAt(explanation, other, facts);
	}
	return explanation.isSymptom && mayFollow ? isOutageOfEtcd : undefined;
}

/** Members are replaced one by one, each with the state that the one before has left. Without quorum, one recovery cures all empty ones. */
function identify({ id, key, because, needsReplacement, machine }: HostExplanation, facts: Partial<Facts>): string {
	const isOfRecovery = id === dataMissing().id && stateOf(facts)?.reads !== 'work';
	return JSON.stringify([id, key ?? because, needsReplacement && !isOfRecovery && machine.name]);
}

/** Components log the effects of the faults of their node, of etcd, and of the clients of the API server. */
function mayCauseError({ id, proposed, findings }: Candidate, { machine }: HostExplanation): boolean {
	const isOfNode = (finding: Finding): boolean => aboutNode(finding, machine.state.nodeName ?? machine.name);
	return id !== 'host/error-recurs' && (proposed.isObserved === true || findings.some(isOfNode));
}

/** A certificate that stops all clients on a control plane node is one of their server, so it also stops those on workers. */
function locksOutClients({ id, proposed: { breaks = [] } }: Candidate): boolean {
	return (
		id === 'host/certificate-unusable' &&
		['kubelet', ...leaseHolders].every(client => breaks.some(({ program }) => program === client))
	);
}

function isOutageOfEtcd({ id, proposed }: Candidate): boolean {
	return id.startsWith('etcd/') && proposed.impact === 'outage';
}

/** The host shows no reason why its etcd does not work. The cause for a member that does not respond then has the steps. */
function hangs({ isSymptom, components: [first] }: HostExplanation): boolean {
	return (
		isSymptom === true &&
		first?.component === 'etcd' &&
		first.process !== undefined &&
		first.health?.outcome === 'timeout'
	);
}

function isDownAt(explanation: HostExplanation, { id, findings }: Candidate, facts: Partial<Facts>): boolean {
	return (
		id === 'etcd/member-down' &&
		findings.some(one => one.subject.kind === 'member' && followsFrom(one, explanation, facts))
	);
}

function waitsForQuorum({ isSymptom, machine }: HostExplanation, facts: Partial<Facts>): boolean {
	return isSymptom === true && lacksServers(facts) && listRunningServers(facts).includes(machine);
}

function explainsLostQuorum(other: Candidate): boolean {
	return (
		isOutageOfEtcd(other) || (!other.isFallback && other.findings.some(({ check }) => check === 'etcd/quorum-lost'))
	);
}

/** If this server is down and the others lack quorum, those that have no fault of their own fail because of it. */
function listWaiting(
	explanation: HostExplanation,
	all: readonly HostExplanation[],
	facts: Partial<Facts>,
): Pick<HostExplanation, 'machine' | 'components'>[] {
	const running = lacksServers(facts) && has(explanation.components, 'k3s', 'rke2') ? listRunningServers(facts) : [];
	const hasFault = (machine: Machine) => all.some(each => each.machine === machine && !each.isSymptom);
	return running
		.filter(machine => !running.includes(explanation.machine) && !hasFault(machine))
		.map(machine => ({ machine, components: machine.state.components }));
}

function runsEtcd({ state }: Machine): boolean {
	const etcd = componentIn(state, 'etcd');
	return etcd === undefined || etcd.process !== undefined;
}

function propose(
	explanation: HostExplanation,
	all: readonly HostExplanation[],
	facts: Partial<Facts>,
	findings: readonly Finding[],
): Proposed {
	const { id, title, because, location, isSymptom = false, isQuote, stillWorks = false } = explanation;
	const { idle } = findHostEffect([explanation], all, facts);
	const requests = new Set(findRequests(explanation, facts).map(({ metadata }) => metadata.name));
	const isRequest = ({ check, subject }: Finding): boolean =>
		check === 'kubernetes/signing-request-pending' && subject.kind === 'object' && requests.has(subject.name);
	const node = explanation.machine.state.nodeName ?? explanation.machine.name;
	const affected = [explanation, ...listWaiting(explanation, all, facts)];
	const offLimits = id === dataMissing().id ? guardEmptyServers(facts) : undefined;
	const effects = findings.filter(
		one => isAboutLease(one, idle) || isRequest(one) || affected.some(each => followsFrom(one, each, facts)),
	);
	return {
		variant: { id, title, fault: explanation.fault },
		because,
		location,
		...describeFault([explanation], all, facts),
		isFallback: isSymptom || stillWorks,
		isObserved: !stillWorks,
		breaks: stillWorks ? [] : explanation.components.map(({ component }) => ({ program: component, node })),
		isProved: id === dataMissing().id || isUnlisted(explanation.machine, facts) || isMeasured(explanation),
		...(isQuote && { isQuote }),
		...(explanation.urgentIf !== undefined && { urgentIf: explanation.urgentIf }),
		...(offLimits && { offLimits }),
		explains: [...new Set([...explanation.findings, ...effects, ...listOfWorkloads(explanation, facts, findings)])],
	};
}

/** The pods of a node that is not ready fail with its kubelet. A host that was renamed may be known by the name of its Node. */
function listOfWorkloads(
	{ machine, components, stillWorks }: HostExplanation,
	facts: Partial<Facts>,
	findings: readonly Finding[],
): readonly Finding[] {
	if (stillWorks || !has(components, 'kubelet')) {
		return [];
	}
	const [node] = [machine.state.nodeName ?? '', machine.name].flatMap(
		name => lookUp(facts, { kind: 'Node', name }) ?? [],
	);
	const dependents = node && !isReady(node) ? dependentsOf(facts, findings, [node]).findings : [];
	return dependents.filter(({ check }) => dependentChecks.includes(check));
}

/** A file or the state of a process shows it. For a step that discards data, that is not enough. */
function isMeasured({ id, findings, steps, needsReplacement, isConfirmed }: HostExplanation): boolean {
	const isSeen =
		isConfirmed === true || findings.length > 0 || id === serviceStopped().id || id === processSuspended().id;
	return isSeen && !needsReplacement && !steps.some(discardsData);
}

/** Members with a leader confirm what a log says about a removal. */
function isUnlisted({ state }: Machine, facts: Partial<Facts>): boolean {
	const own = etcdFlagsOf(state)['name'];
	const { members } = membershipOf(facts);
	return own !== undefined && members.length > 0 && members.every(({ name }) => name !== own);
}

/** The requests for a certificate that a fault waits for. */
function findRequests({ explains }: HostExplanation, facts: Partial<Facts>): KubeObject[] {
	const isWaiting = explains?.includes('kubernetes/signing-request-pending');
	return isWaiting ? findPendingRequests(findUncertifiedNodes(facts.hosts ?? []), facts) : [];
}

/** What depends on the hosts that have the same fault. */
function describeFault(
	alike: readonly HostExplanation[],
	all: readonly HostExplanation[],
	facts: Partial<Facts>,
): Pick<Proposed, 'about' | 'evidence' | 'action' | 'impact' | 'effect' | 'layer'> {
	const [first] = alike;
	const { idle, ...effect } = findHostEffect(alike, all, facts);
	const others = idle.length > 0 ? listSameFlags(alike, machinesOf(facts.hosts ?? [])) : [];
	// The log lines and the numbers of the other hosts say the same.
	const evidence = alike.flatMap((each, index) =>
		(index === 0 || each.key === undefined ? each.evidence : each.evidence.slice(0, 1)).map(text => ({
			host: each.machine.name,
			text,
		})),
	);
	const approval = adviseApproval(first ? findRequests(first, facts) : []);
	return {
		about: nameFailing(alike),
		...(first && { layer: first.layer }),
		...effect,
		evidence: [...(approval?.evidence ?? []), ...new Set(joinSameSentences(evidence)), ...listOtherPlaces(alike)],
		action: first?.needsReplacement
			? [...alike.flatMap(each => each.beforeReplacement ?? []), ...replacement(first, facts)]
			: (approval?.action ?? [...joinSteps(alike), ...others]),
	};
}

/** The hosts, and the file or else the component, if that is the same on all. */
function nameFailing(alike: readonly HostExplanation[]): string {
	const hosts = namesOf(alike.map(({ machine }) => machine.name));
	const [program, ...others] = new Set(
		alike.flatMap(each => each.files?.map(path => path.slice(path.lastIndexOf('/') + 1)) ?? [each.program]),
	);
	return program === undefined || others.length > 0 ? hosts : t('{0} on {1}', program, hosts);
}

/** These report the state or the log of one component. */
const ofComponent = ['host/component-down', 'host/api-access-fails', 'host/error-recurs', 'host/restart-pending'];

const has = (components: readonly HostComponent[], ...names: readonly string[]): boolean =>
	components.some(({ component }) => names.includes(component));

function followsFrom(
	finding: Finding,
	explanation: Pick<HostExplanation, 'machine' | 'components'> & Partial<HostExplanation>,
	{ hosts = [] }: Partial<Facts>,
): boolean {
	const { machine, components, explains = [] } = explanation;
	const { check, data, subject } = finding;
	if (ofComponent.includes(check)) {
		const isOwn = explains.includes(check) || components.some(({ component }) => component === data?.['component']);
		return isOwn && isOfMachine(finding, machine);
	}
	if (explanation.stillWorks) {
		return false;
	}
	const { file, line } = finding.location ?? {};
	if (subject.kind === 'file') {
		return file !== undefined && file === explanation.location?.file && line === explanation.location.line;
	}
	const hasEtcd = has(components, 'etcd', 'k3s', 'rke2');
	// The scheduler and the controller manager take nothing else of their node with them.
	if (
		components.length > 0 &&
		components.every(({ component }) => isOnlyClient(component)) &&
		!explains.includes(check)
	) {
		const pods = components.map(({ component }) => `${component}-${machine.state.nodeName ?? machine.name}`);
		return nodeSymptoms.includes(check) && subject.kind === 'object' && pods.includes(subject.name);
	}
	const isSymptom =
		[...nodeSymptoms, 'kubernetes/pod-stuck-creating'].includes(check) &&
		(check.startsWith('etcd/') ? hasEtcd : components.length > 0);
	if (!isSymptom && !explains.includes(check)) {
		return false;
	}
	const { state } = machine;
	const flags = etcdFlagsOf(state);
	const names = [machine.name, state.rancher ? nodeNameOf(state) : state.nodeName, flags['name']].filter(
		name => name !== undefined,
	);
	const urls = (flags['advertise-client-urls'] ?? '').split(',');
	// With several hosts, a loopback address does not show which one is meant.
	const isAtHost = (url: string): boolean =>
		urls.includes(url) ||
		(!isLoopback(url) && hostOf(url) === hostOf(flags['initial-advertise-peer-urls'] ?? '')) ||
		(isOwnAddress(hostOf(url), state) && (hosts.length === 1 || !/\/\/(?:127\.|localhost)/.test(url)));
	return (subject.kind === 'member' && isAtHost(subject.endpoint)) || names.some(name => aboutNode(finding, name));
}

/** Only members with quorum can give a member new data. */
function replacement({ machine, steps, beforeReplacement }: HostExplanation, facts: Partial<Facts>): Step[] {
	const installation = installationOfHost(machine.state);
	if (installation.kind === 'rancher' && isEmptyServer(machine.state)) {
		const target = { component: 'etcd', name: machine.name, node: nodeNameOf(machine.state), host: machine.name };
		// The others do not count on its vote, whether they still list it or not.
		return stateOf(facts)?.reads === 'work' ? rejoinEmptyServer(installation, target) : recover(installation);
	}
	const member = {
		name: etcdFlagsOf(machine.state)['name'],
		advice: beforeReplacement ? [] : steps,
		wasHostRead: true,
	};
	return replaceMember(member, facts) ?? [compareAllHosts()];
}
