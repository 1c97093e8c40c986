import { t } from '../../../base/localize.ts';
import { allNamesOf } from '../../../base/name-list.ts';
import type { Proposed } from '../../../engine/candidate.ts';
import { attendanceOf, votersOf, type Voter } from '../../../etcd/analysis/quorum.ts';
import { stateOf } from '../../../etcd/analysis/state.ts';
import { agentOf, isEmptyServer, machinesOf, type Machine } from '../../../host/analysis/machine.ts';
import type { Facts } from '../../../model/facts.ts';
import { isMemberOfServer, nodeNameOf } from '../../../model/rancher.ts';

function listVoters(facts: Partial<Facts>): Voter[] {
	return votersOf({ statuses: [], memberLists: [], ...facts });
}

function listServers({ hosts = [] }: Partial<Facts>): Machine[] {
	return machinesOf(hosts).filter(({ state }) => state.rancher && state.etcdData);
}

/** The servers of K3s or RKE2 that run. A server does not respond from its start until it has quorum. */
export function listRunningServers(facts: Partial<Facts>): Machine[] {
	return listServers(facts).filter(({ state }) => agentOf(state)?.process?.isStopped === false);
}

/** Whether too few voters of K3s or RKE2 are left, even if each server that runs is counted. */
export function lacksServers(facts: Partial<Facts>): boolean {
	const running = listRunningServers(facts);
	const voters = listVoters(facts).map(({ member, state }): Voter => {
		const runs = running.some(each => isMemberOfServer(member, each.state));
		return { member, state: runs ? 'answered' : state };
	});
	const { count, possible, quorum } = attendanceOf(voters);
	return listServers(facts).length > 0 && count > 1 && possible < quorum && stateOf(facts)?.reads !== 'work';
}

/** Without quorum, no other cause may start a server that has no data. */
export function guardEmptyServers(facts: Partial<Facts>): Proposed['offLimits'] {
	const empty = listServers(facts).filter(({ state }) => isEmptyServer(state));
	const members = listVoters(facts).filter(({ member }) => empty.some(({ state }) => isMemberOfServer(member, state)));
	const aliases = empty.flatMap(({ name, state }) => [name, nodeNameOf(state), ...state.addresses]);
	return empty.length === 0 || stateOf(facts)?.reads === 'work'
		? undefined
		: {
				aliases: new Set([
					...aliases.filter(each => !/^127\.|^::1$/.test(each)),
					...members.map(({ member }) => member.name),
				]),
				warning: t('Leave out {0}: there is no data to start with.', allNamesOf(empty.map(({ name }) => name))),
				remedy: t(
					'Start no server without data. `quorum recover assess --hosts hosts.json` shows the ways to recover.',
				),
			};
}
