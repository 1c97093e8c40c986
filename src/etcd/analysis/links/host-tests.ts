import { findConnectionFaults, listConnections, type TestedConnection } from '../../../model/connections/faults.ts';
import type { Member } from '../../../model/facts.ts';
import type { HostReply } from '../../../model/host.ts';

/** The result of a test from the host of one member to the peer port of another; undefined without one. */
export type HostTest = (from: Member, to: Member) => 'passes' | 'only-small' | 'fails' | undefined;

export function readHostTests(hosts: readonly HostReply[]): HostTest {
	const faults = findConnectionFaults(hosts);
	const working = listConnections(hosts).filter(({ connection }) => connection.outcome === 'works');
	return (from, to) => {
		const isBetween = ({ from: { state }, connection }: TestedConnection): boolean =>
			connection.service === 'etcd-peer' &&
			to.peerUrls.some(url => URL.parse(url)?.origin === connection.url) &&
			state.components.some(({ component, flags }) => component === 'etcd' && flags['name'] === from.name);
		const fault = faults.find(isBetween);
		if (fault) {
			return fault.kind === 'only-small' ? fault.kind : 'fails';
		}
		return working.some(isBetween) ? 'passes' : undefined;
	};
}
