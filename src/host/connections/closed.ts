import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import { kubectl, manual } from '../../model/action.ts';
import { findConnectionFaults, type ConnectionFault } from '../../model/connections/faults.ts';
import type { HostReply } from '../../model/host.ts';
import { brokenOn } from '../analysis/condition.ts';
import type { Fault } from '../analysis/fault.ts';
import { locateOn } from '../analysis/locate.ts';
import { componentIn, machinesOf, placeIn, type Machine } from '../analysis/machine.ts';
import { findOngoingErrors, type OngoingError } from '../analysis/ongoing-errors.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import { programs } from './listening.ts';
import { nameTarget, type Faults } from './words.ts';

function findTarget({ connection }: ConnectionFault, all: readonly Machine[]): Machine | undefined {
	return all.find(({ name }) => name === connection.target);
}

/** A server also ends requests while it starts, or lacks what it needs. Its own host then has the cause. */
export function followsFromTarget(fault: ConnectionFault, all: readonly Machine[]): boolean {
	const state = fault.kind === 'closed' ? findTarget(fault, all)?.state : undefined;
	return (
		state !== undefined &&
		(brokenOn(state).length > 0 ||
			state.components.some(one => findOngoingErrors(one, state).some(({ weight }) => weight === 'access')))
	);
}

/** Go sends this alert if a server has no certificate to offer. */
export function lacksCertificate({ kind, connection: { service, detail = '' } }: ConnectionFault): boolean {
	return kind === 'closed' && service === 'kubelet' && detail.includes('alert internal error');
}

/** The nodes whose kubelet has no serving certificate. */
export function findUncertifiedNodes(hosts: readonly HostReply[]): string[] {
	return findConnectionFaults(hosts)
		.filter(lacksCertificate)
		.map(each => findTarget(each, machinesOf(hosts))?.state.nodeName ?? nameTarget(each.connection));
}

/** Why servers end the connections that they accept, as far as their alert or their log says. */
export function explainClosed(faults: Faults, all: readonly Machine[]): Partial<Fault> {
	const [first] = faults;
	if (first.kind !== 'closed') {
		return {};
	}
	const [error] = faults.flatMap(each => findHandshakeError(each, all) ?? []);
	const evidence = error ? [quoteLine(error.line)] : [];
	if (!lacksCertificate(first)) {
		return error?.reason
			? { because: error.reason.because, evidence, steps: error.reason.steps(installationOf({ hosts: all })) }
			: {};
	}
	const settings = faults.flatMap(each => locateBootstrap(findTarget(each, all)) ?? []);
	const text = t(
		'Look for a pending request of each node. Approve it only if its requestor, names and addresses are those of the node.',
	);
	return {
		because: t('the kubelet has no serving certificate on {0}', listTargets(faults)),
		evidence: [
			...evidence,
			...(settings.length > 0
				? [t('The kubelet waits for a certificate from the cluster because of {0}.', namesOf(settings))]
				: []),
		],
		steps: [manual(text, { calls: [kubectl('get', 'csr')] })],
	};
}

export function listTargets(faults: Faults): string {
	return namesOf(faults.map(({ connection }) => nameTarget(connection)).toSorted());
}

function findHandshakeError(fault: ConnectionFault, all: readonly Machine[]): OngoingError | undefined {
	const state = findTarget(fault, all)?.state;
	const server = state && componentIn(state, programs[fault.connection.service]);
	return (server ? findOngoingErrors(server, state) : []).find(
		({ line, reason }) => reason && !reason.isSymptom && !reason.isOfClient && line.includes('TLS handshake error'),
	);
}

function locateBootstrap(machine: Machine | undefined): string | undefined {
	const kubelet = machine && componentIn(machine.state, 'kubelet');
	const place = kubelet && placeIn(kubelet, machine.state, 'serverTLSBootstrap: true', '--rotate-server-certificates');
	const location = place && locateOn(machine, place);
	return location && `${location.file}:${location.line}`;
}
