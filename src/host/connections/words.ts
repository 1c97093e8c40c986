import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { ConnectionFault, FaultKind } from '../../model/connections/faults.ts';
import type { HostConnection } from '../../model/host.ts';
import { findAddress, findPort } from './targets.ts';

export type Faults = readonly [ConnectionFault, ...ConnectionFault[]];

/** The first can cause the later ones in the other direction: without a route back, a connection looks dropped. */
const kinds: readonly FaultKind[] = [
	...(['other-address', 'unresolved', 'no-route', 'only-small', 'other-program', 'no-tls'] as const),
	...(['wrong-name', 'untrusted', 'certificate-refused', 'refused', 'rejected', 'dropped', 'closed'] as const),
];

/** The faults of each kind, the most telling kind first. */
export function groupByKind(faults: readonly ConnectionFault[]): Faults[] {
	return kinds.flatMap((kind): Faults[] => {
		const [first, ...others] = faults.filter(each => each.kind === kind);
		return first ? [[first, ...others]] : [];
	});
}

export function isOfNetwork(kind: FaultKind): boolean {
	return ['other-address', 'unresolved', 'no-route', 'only-small', 'refused', 'rejected', 'dropped'].includes(kind);
}

export function nameTarget({ target, url }: HostConnection): string {
	return target ?? hostOf(url);
}

export function listPorts(faults: readonly ConnectionFault[]): string {
	return namesOf(faults.map(({ connection }) => String(findPort(connection.url))));
}

/** Faults of one kind, as a clause with their pairs and ports. */
export function describeFaults(faults: Faults): string {
	const [{ kind, connection }] = faults;
	const sources = namesOf(faults.map(({ from }) => from.name));
	const targets = namesOf(faults.map(each => nameTarget(each.connection)));
	const names = namesOf(faults.map(each => hostOf(each.connection.url)));
	const [ports, pairs] = [listPorts(faults), describePairs(faults)];
	switch (kind) {
		case 'unresolved':
			return t('{0} cannot resolve {1}', sources, names);
		case 'other-address':
			return t(
				'{0} resolves {1} to the wrong address {2}',
				sources,
				names,
				namesOf(faults.map(each => findAddress(each.connection))),
			);
		case 'no-route':
			return t('there is no route {0} (port {1})', pairs, ports);
		case 'refused':
			return t('connections {0} are refused at port {1}', pairs, ports);
		case 'rejected':
			return t('a firewall rejects connections {0} at port {1}', pairs, ports);
		case 'dropped':
			return connection.service === 'endpoint'
				? t('connections {0} get no reply at port {1}', pairs, ports)
				: t('a firewall or a route drops connections {0} at port {1}', pairs, ports);
		case 'only-small':
			return t('large packets are lost {0} at port {1}, while small ones pass (MTU)', pairs, ports);
		case 'other-program':
			return t('another program answers connections {0} at port {1}', pairs, ports);
		case 'closed':
			return t('the server accepts connections {0} at port {1}, but ends them with an error', pairs, ports);
		case 'no-tls':
			return t('connections {0} use TLS, but port {1} does not', pairs, ports);
		case 'wrong-name':
			return t(
				'the certificate of {0} at port {1} is not valid for {2}, so {3} cannot connect',
				targets,
				ports,
				names,
				sources,
			);
		case 'untrusted':
			return t('the certificate of {0} at port {1} is not trusted by {2}', targets, ports, sources);
		case 'certificate-refused':
			return t('the client certificate of {0} is refused by {1} at port {2}', sources, targets, ports);
	}
}

/** Targets that the same hosts cannot reach are named together. */
export function describePairs(faults: Faults): string {
	const byTarget = Map.groupBy(faults, ({ connection }) => nameTarget(connection));
	const sources = [...byTarget].map(([target, own]) => ({ target, from: own.map(({ from }) => from.name) }));
	const names = new Set(sources.flatMap(({ target, from }) => [target, ...from]));
	if (sources.every(({ target, from }) => from.every(name => name === target))) {
		const hosts = namesOf([...names]);
		return names.size === 1 ? t('from {0} to itself', hosts) : t('from {0} to themselves', hosts);
	}
	if (sources.length === names.size && sources.every(({ from }) => new Set(from).size === names.size - 1)) {
		return t('between {0}', namesOf([...names]));
	}
	const alike = Map.groupBy(sources, ({ from }) => namesOf(from));
	const parts = [...alike].map(([from, own]) => t('from {0} to {1}', from, namesOf(own.map(({ target }) => target))));
	return namesOf(parts);
}

/** The message of a finding. */
export function describeFault(fault: ConnectionFault): string {
	const { url, detail = '' } = fault.connection;
	return t('Tested twice: {0}. {1}: {2}', describeFaults([fault]), url, detail);
}
