import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { Candidate } from '../../engine/candidate.ts';
import { manualCause } from '../../engine/cause.ts';
import { findLinks, linkFacts, type LinkFacts } from '../../etcd/analysis/links/find-links.ts';
import { findGroups } from '../../etcd/analysis/links/groups.ts';
import { stateOf } from '../../etcd/analysis/state.ts';
import { stepMember } from '../../etcd/analysis/votes.ts';
import { brokenOn, withDependents } from '../../host/analysis/condition.ts';
import { presentLines } from '../../host/analysis/last-log.ts';
import { componentIn, machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { cureFaults } from '../../host/connections/steps.ts';
import { describeFaults, groupByKind, isOfNetwork, nameTarget, type Faults } from '../../host/connections/words.ts';
import { parseLogLine } from '../../logs/log-line.ts';
import type { CheckId } from '../../model/check-ids.ts';
import { findConnectionFaults, type ConnectionFault } from '../../model/connections/faults.ts';
import type { Finding } from '../../model/finding.ts';
import { outageSymptoms } from '../../model/symptom-checks.ts';
import { aboutNode, nodeSymptoms } from '../../kubernetes/analysis/node-symptoms.ts';
import { correctMember } from '../components/known-values.ts';
import { rejectsPeer } from './rejected-peers.ts';

/** etcd counts a probe that fails as a slow round trip. */
const symptoms: readonly CheckId[] = [...outageSymptoms, 'etcd/slow-peer-round-trip'];

/**
 * A test from a host shows why a member cannot use the peer port of another one that runs: a firewall, a route, a name, the MTU or
 * a certificate. While open connections still work, this is only a finding.
 */
export default manualCause({
	id: 'host/peer-connections-fail',
	title: 'Peer port is not reachable from another member',
	isProved: true,
	needs: ['hosts'],
	uses: linkFacts,
	explains: [...nodeSymptoms, 'host/peers-unreachable', 'host/component-down'],
	explainsAny: true,
	*find(facts, findings) {
		const proved = findConnectionFaults(facts.hosts);
		const faults = proved.filter(({ connection }) => connection.service === 'etcd-peer');
		const groups = groupByKind(faults);
		const [main] = groups;
		if (!main) {
			return;
		}
		const [{ kind }] = main;
		const machines = machinesOf(facts.hosts);
		const names = listNames(faults, machines);
		const ofEtcd = findings.filter(each => symptoms.includes(each.check) && isAbout(each, names));
		const cutOff = machines.filter(each => names.has(each.name) && findFailingEtcd(each).length > 0);
		// Large packets are also lost on open connections.
		if (kind !== 'only-small' && cutOff.length === 0 && !ofEtcd.some(({ check }) => ofConnections.includes(check))) {
			return;
		}
		const own = findings.filter(({ check }) => check === 'host/peers-unreachable');
		const members = (facts.statuses ?? [])
			.filter(({ endpoint }) => ofEtcd.some(each => isWithoutVote(each, endpoint)))
			.map(stepMember);
		const warning = t('Do not restore a snapshot, and do not replace a member: their data is not at fault.');
		const steps = groups
			.filter(each => each === main || !isReverse(each, main))
			.flatMap(each => cureFaults(each, machines));
		const isLost = stateOf(facts)?.reads === 'fail' || ofEtcd.some(({ check }) => check === 'etcd/quorum-lost');
		const isBlocked = isOfNetwork(kind) && kind !== 'only-small';
		const errors = [describeFaults(main), ...main.map(describeTest)];
		const edits = machines
			.filter(({ name }) => names.has(name) && !isOfNetwork(kind))
			.flatMap(({ state }) => correctMember(state, { errors, reason: 'log' }, facts));
		yield {
			...(['untrusted', 'wrong-name', 'certificate-refused'].includes(kind) && {
				variant: { fault: 'certificate-unusable' },
			}),
			because: isBlocked ? t('etcd cannot connect to its peers: {0}', describeFaults(main)) : describeFaults(main),
			evidence: [
				...describeGroups(facts),
				...groups.flatMap(each => each.slice(0, 2).map(describeTest)),
				...quoteRefusal(main, machines),
			],
			action:
				edits.length > 0
					? edits
					: steps.map((step, index) => (index > 0 ? step : { ...step, warning, members, effect: 'restores' })),
			impact: isLost ? 'outage' : 'redundancy',
			explains: [
				...own,
				...ofEtcd,
				...findings.filter(each => cutOff.some(machine => followsOn(each, machine))),
				...findings.filter(each => isOfSamePath(each, faults)),
			],
			// The causes of certificates have the steps that renew them.
			...(isOfNetwork(kind) ? { isObserved: true } : { followsFrom: isOfSetup }),
		};
	},
});

function describeGroups(facts: LinkFacts): string[] {
	const groups = findGroups(findLinks(facts)).map(({ members }) => namesOf(members.map(({ name }) => name)));
	return groups.length > 1 ? [t('These groups of members are cut off from each other: {0}.', groups.join(' | '))] : [];
}

/** A client learns only that it was refused. The server logs why. */
function quoteRefusal([{ kind, connection }]: Faults, machines: readonly Machine[]): string[] {
	const state =
		kind === 'certificate-refused' ? machines.find(({ name }) => name === connection.target)?.state : undefined;
	const etcd = state && componentIn(state, 'etcd');
	const error = (etcd ? presentLines(etcd, state) : [])
		.filter(rejectsPeer)
		.map(line => parseLogLine(line)?.fields['error'])
		.findLast(text => typeof text === 'string');
	return error === undefined ? [] : [t('etcd on {0} rejects a peer: {1}', nameTarget(connection), wholeMessage(error))];
}

function describeTest({ from, connection: { url, detail = '' } }: ConnectionFault): string {
	return t('Tested twice from {0} to {1}: {2}', from.name, url, detail);
}

/** The names and addresses of the hosts and members at both ends. */
function listNames(faults: readonly ConnectionFault[], machines: readonly Machine[]): Set<string> {
	const ends = faults.flatMap(({ from, connection }) => [from.name, nameTarget(connection), hostOf(connection.url)]);
	const ofMembers = machines
		.filter(({ name }) => ends.includes(name))
		.flatMap(({ state }) => {
			const { name = '', 'advertise-client-urls': urls = '' } = componentIn(state, 'etcd')?.flags ?? {};
			return [name, ...urls.split(',').map(hostOf)];
		});
	return new Set([...ends, ...ofMembers].filter(name => name !== '' && !/^127\.|^localhost$/.test(name)));
}

function isAbout({ subject, data }: Finding, names: ReadonlySet<string>): boolean {
	const peer = data?.['peer'];
	const isOfOtherPeer = typeof peer === 'string' && !names.has(peer);
	return (
		subject.kind !== 'member' ||
		(!isOfOtherPeer && (names.has(subject.name ?? '') || names.has(hostOf(subject.endpoint))))
	);
}

/** Load, elections and earlier restarts have many other reasons. */
const ofConnections: readonly CheckId[] = [
	'etcd/member-lagging',
	'etcd/member-unreachable',
	'etcd/no-leader',
	'etcd/peer-failures',
	'etcd/peer-inactive',
	'etcd/read-fails',
	'etcd/snapshot-transfer-failing',
];

function isWithoutVote({ check, subject }: Finding, endpoint: string): boolean {
	const isOut = check === 'etcd/member-unreachable' || check === 'etcd/no-leader';
	return isOut && subject.kind === 'member' && subject.endpoint === endpoint;
}

/** The etcd of a host if it runs but does not work, and what fails because of it. */
function findFailingEtcd({ state }: Machine): string[] {
	const etcd = brokenOn(state).filter(({ component, process }) => component === 'etcd' && process?.isStopped === false);
	return withDependents(etcd, state).map(({ component }) => component);
}

function followsOn(finding: Finding, machine: Machine): boolean {
	const { check, data } = finding;
	const isThere = [machine.name, machine.state.nodeName ?? ''].some(name => aboutNode(finding, name));
	return check === 'host/component-down'
		? isThere && findFailingEtcd(machine).includes(String(data?.['component']))
		: isThere && (nodeSymptoms.includes(check) || check === 'kubernetes/etcd-calls-slow');
}

/** Other ports between the same hosts. */
function isOfSamePath({ check, subject, severity }: Finding, faults: readonly ConnectionFault[]): boolean {
	const isOfSource = subject.kind === 'object' && faults.some(({ from }) => from.name === subject.name);
	return check === 'host/endpoint-unreachable' && severity === 'warning' && isOfSource;
}

/** Whether these connections only get no reply because of the main fault in the other direction. */
function isReverse(faults: Faults, main: Faults): boolean {
	return faults.every(
		({ kind, from, connection }) =>
			(kind === 'dropped' || kind === 'certificate-refused') &&
			main.some(each => each.from.name === nameTarget(connection) && nameTarget(each.connection) === from.name),
	);
}

const ofSetup = [
	'etcd/ca-expired',
	'etcd/certificate-expired',
	'etcd/peer-certificate',
	'host/address-missing',
	'host/certificate-expired',
	'host/certificate-unusable',
	'host/clock-wrong',
	'host/file-refused',
	'host/shared-key-differs',
];

function isOfSetup({ id }: Candidate): boolean {
	return ofSetup.includes(id);
}
