import { hasOneMember } from '../../etcd/analysis/whole-cluster.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { kubeconfigOf } from './certificates.ts';
import { componentIn, machinesOf, type Machine } from './machine.ts';

/** On the first node of a new cluster, the kubelet gets its files within seconds of the start of etcd, in any order. */
const marginMs = 60_000;

/** The names of the members that have started a new cluster without data, on a host or beside data from before that. */
export function findEmptyFounders(facts: Partial<Facts>): string[] {
	const machines = machinesOf(facts.hosts ?? []);
	const hasStartedEmpty = (machine: Machine): boolean =>
		hasOlderDataBeside(machine, machines) || (isOlderThanCluster(machine.state) && canBeEmpty(machine.state, facts));
	return machines.filter(hasStartedEmpty).map(({ name, state }) => componentIn(state, 'etcd')?.flags['name'] ?? name);
}

/** Whether the node was in a cluster before its etcd formed the present one. */
export function isOlderThanCluster(state: HostState): boolean {
	const [joinedAt, foundedAt] = [joinTimeOf(state), foundingTimeOf(state)];
	return joinedAt !== undefined && foundedAt !== undefined && joinedAt + marginMs < foundedAt;
}

/** After this time, a cluster with new data is one that its owner has kept. Quorum default. */
const recentMs = 86_400_000;

/** When etcd started without the data that this node had before, by its log, or else by the age of its folder, which a restore also renews. */
export function findEmptyStart(state: HostState): number | undefined {
	if (isOlderThanCluster(state)) {
		return foundingTimeOf(state);
	}
	const [joinedAt = Infinity, createdAt = 0] = [joinTimeOf(state), state.etcdData?.createdAt];
	return joinedAt + marginMs < createdAt && state.now - createdAt < recentMs ? createdAt : undefined;
}

/** Whether the cluster agrees with `findEmptyStart`. Without the log, only the age of its objects rules out a restore. */
export function confirmsEmptyStart(state: HostState, facts: Partial<Facts>): boolean {
	if (isOlderThanCluster(state)) {
		return canBeEmpty(state, facts);
	}
	const createdAt = state.etcdData?.createdAt ?? Infinity;
	const times = facts.namespaces?.objects.map(({ metadata }) => Date.parse(metadata.creationTimestamp ?? '')) ?? [];
	return hasOneMember(facts) && times.length > 0 && times.every(time => time >= createdAt);
}

/** An etcd that started empty has no other members, and no objects from before its start. */
export function canBeEmpty(state: HostState, facts: Partial<Facts>): boolean {
	const startedAt = componentIn(state, 'etcd')?.process?.startedAt ?? 0;
	const objects = [...(facts.namespaces?.objects ?? []), ...(facts.nodes?.objects ?? [])];
	const hasOlder = objects.some(({ metadata }) => Date.parse(metadata.creationTimestamp ?? '') + marginMs < startedAt);
	return hasOneMember(facts) && !hasOlder;
}

/** Whether etcd has created its data since the host booted, or by its log in this run. */
export function isDataNew(state: HostState): boolean {
	const { etcdData, bootedAt = Infinity } = state;
	return (etcdData?.createdAt ?? 0) > bootedAt || foundingTimeOf(state) !== undefined;
}

/** Whether it lists no other member in its database, or else in its flags. */
export function isAlone({ flags }: HostComponent, { etcdData, rancher }: HostState): boolean {
	const members = etcdData?.members ?? rancher?.members;
	return members ? members.length === 1 : startsAlone(flags);
}

function startsAlone(flags: HostComponent['flags']): boolean {
	return flags['initial-cluster-state'] !== 'existing' && !flags['initial-cluster']?.includes(',');
}

function hasOlderDataBeside(founder: Machine, machines: readonly Machine[]): boolean {
	const foundedAt = foundingTimeOf(founder.state) ?? 0;
	const isOlder = ({ state: { etcdData } }: Machine): boolean =>
		etcdData?.databaseBytes !== undefined && (etcdData.createdAt ?? Infinity) < foundedAt;
	return machines.some(other => other !== founder && isOlder(other));
}

/** Undefined unless this run of etcd formed a new cluster. */
function foundingTimeOf(state: HostState): number | undefined {
	const etcd = componentIn(state, 'etcd');
	return etcd && hasFounded(etcd) ? etcd.process?.startedAt : undefined;
}

/** After a restore, and with any other data, etcd logs "restarting local member". */
function hasFounded({ log, flags }: HostComponent): boolean {
	return startsAlone(flags) && log?.lines.some(line => line.includes('"msg":"starting local member"')) === true;
}

/**
 * kubeadm moves the certificate out of the kubelet's kubeconfig only after the cluster has issued one. On the first node,
 * the certificate is older than etcd, and only the change of the kubeconfig shows that the cluster worked.
 */
function joinTimeOf(state: HostState): number | undefined {
	const kubelet = componentIn(state, 'kubelet');
	const kubeconfig = kubelet && kubeconfigOf(kubelet, state);
	const issued = kubeconfig?.clientCertificate === kubeconfig?.path ? undefined : kubeconfig?.clientCertificate;
	const issuedAt = state.certificates.find(({ path }) => path === issued)?.modifiedAt;
	return issuedAt && Math.max(issuedAt, kubeconfig?.modifiedAt ?? 0);
}
