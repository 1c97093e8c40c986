import type { Run } from '../../app/diagnosis.ts';
import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { componentIn, isEmptyServer, type Machine } from '../../host/analysis/machine.ts';
import type { NodeSetup } from '../../host/state/node.ts';
import { membershipOf } from '../../kubernetes/analysis/etcd/former-members.ts';
import type { Member } from '../../model/facts.ts';
import { mayForceNewCluster } from '../../model/flags.ts';
import { etcdFlagsOf, isMemberOfServer, isRancherSettingOn } from '../../model/rancher.ts';
import { findMachine, isWorking, listOtherMachines } from './edited-host.ts';

/**
 * Why a start or restart of etcd, K3s or RKE2 on this host could make a second cluster, or an empty one. `edited` is the
 * setup after the edits of the plan, if it has any.
 */
export function findStartObstacle(host: string, run: Run, edited?: NodeSetup): string | undefined {
	const machine = findMachine(host, run);
	const setup = edited ?? machine.state;
	const { etcdData, rancher } = setup;
	const flags = etcdFlagsOf(setup);
	if (rancher ? isRancherSettingOn(rancher, 'cluster-reset') : mayForceNewCluster(flags)) {
		const setting = rancher ? 'cluster-reset' : 'force-new-cluster';
		return t('{0} is set on {1}, so a start would remove all other members. Remove that setting first.', setting, host);
	}
	if (rancher) {
		return isEmptyServer({ ...machine.state, ...setup }) ? describeEmpty(host) : findForeignData(machine, setup, run);
	}
	if (!etcdData) {
		return t('It is not known where etcd on {0} has its data, so Quorum does not start it. Set data-dir.', host);
	}
	if (etcdData.missingMount) {
		return t('{0} is not mounted on {1}. Mount it before etcd starts.', etcdData.missingMount.point, host);
	}
	if (!hasData(setup)) {
		// Such a member gets its data from the cluster, or exits.
		return flags['initial-cluster-state'] === 'existing' && !isWorking(machine, 'etcd')
			? undefined
			: describeEmpty(host);
	}
	return findForeignData(machine, setup, run);
}

/** Without a WAL, etcd starts as a new member. */
export function hasData(setup: NodeSetup): boolean {
	const { databaseBytes, walFiles = 0 } = setup.etcdData ?? {};
	return databaseBytes !== undefined && (walFiles > 0 || Boolean(etcdFlagsOf(setup)['wal-dir']));
}

function describeEmpty(host: string): string {
	return t(
		'{0} has no data of etcd, so a start could form a new, empty cluster. Find its data, replace the member, or recover the cluster.',
		host,
	);
}

export function listStoredMembers({ etcdData, rancher }: NodeSetup): readonly Member[] {
	return etcdData?.members ?? rancher?.members ?? [];
}

/** A restart of a member that works with the same data changes nothing about its cluster. */
function findForeignData(machine: Machine, setup: NodeSetup, run: Run): string | undefined {
	const server = componentIn(machine.state, 'etcd', 'k3s', 'rke2');
	const isRestart =
		server && isWorking(machine, server.component) && setup.etcdData?.path === machine.state.etcdData?.path;
	return !isRestart && isOfAnotherCluster(machine, setup, run)
		? t(
				'The data on {0} does not belong to the present cluster, so a start could form a second one. Replace the member instead.',
				machine.name,
			)
		: undefined;
}

/** Members with a leader know the present list. Without one, the databases of the other hosts are asked. */
export function isOfAnotherCluster(machine: Machine, setup: NodeSetup, run: Run): boolean {
	const stored = listStoredMembers(setup);
	const { members, former } = membershipOf(run.collected.facts);
	if (stored.length === 0) {
		return former.some(({ aliases }) => aliases.includes(machine.name));
	}
	const others = listOtherMachines(machine, run).map(({ state }) => listStoredMembers(state));
	const isOnlyOwnList = members.every(member => isOwn(member, machine, setup)) && others.some(list => list.length > 1);
	const lists = members.length > 0 && !isOnlyOwnList ? [members] : others.filter(list => list.length > 0);
	const own = stored.filter(member => isOwn(member, machine, setup));
	const sought = own.length > 0 ? own : stored;
	// A forced new cluster keeps its ID, but lists nobody else.
	const fits = (list: readonly Member[]): boolean =>
		list.some(({ id }) => sought.some(each => each.id === id)) && (stored.length > 1 || list.length === 1);
	return !lists.every(fits);
}

function isOwn(member: Member, { state }: Machine, setup: NodeSetup): boolean {
	const isAtHost = member.peerUrls.some(url => state.addresses.includes(hostOf(url)));
	return isAtHost || (setup.rancher ? isMemberOfServer(member, state) : member.name === etcdFlagsOf(setup)['name']);
}
