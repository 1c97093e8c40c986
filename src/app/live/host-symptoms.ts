import { hostOf } from '../../base/hosts.ts';
import { conditionOf as conditionOnHost } from '../../host/analysis/condition.ts';
import { componentIn, listOwnNames } from '../../host/analysis/machine.ts';
import { leaseHolders } from '../../host/analysis/runs.ts';
import { findLeaseAge } from '../../kubernetes/analysis/leases.ts';
import { findByName } from '../../kubernetes/analysis/lookup.ts';
import { isReady } from '../../kubernetes/analysis/nodes.ts';
import { componentOf, hasOnlyApiServer, nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { staleLeaseMs } from '../../kubernetes/analysis/wanted-logs.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostReply } from '../../model/host.ts';
import { etcdFlagsOf } from '../../model/rancher.ts';
import { readApiState, readPageStates, readPodStates, readStatusStates, type MemberState } from './situation.ts';

/** What can be seen of a host from outside: its Node, a pod of the control plane, its lease, or a server that responds to polls. */
export interface HostPart {
	readonly kind: 'node' | 'pod' | 'lease' | 'server';
	readonly program: string;
	/** Whether the program failed when the host was read. */
	readonly wasBroken: boolean;
	readonly works: boolean;
	/** Differs after each restart of a pod, and when a member begins or ceases to respond. */
	readonly start?: string;
}

/** Only the parts that these facts show. */
export function readHostParts(host: HostReply, facts: Partial<Facts>, now: number): HostPart[] {
	const names = listOwnNames(host);
	const part = (kind: HostPart['kind'], program: string, works: boolean): HostPart => ({
		kind,
		program,
		wasBroken: isBroken(host, program),
		works,
	});
	const nodes = (facts.nodes?.objects ?? []).filter(({ metadata }) => names.includes(metadata.name));
	const pods = readPodStates(facts).filter(({ pod }) => names.includes(nodeNameOf(pod) ?? ''));
	const members = readMembers(host, facts);
	const runs = (...programs: string[]) => 'state' in host && componentIn(host.state, ...programs, 'k3s', 'rke2');
	const listed = [
		...nodes.map(node => part('node', 'kubelet', isReady(node))),
		...pods.map(({ pod, isReady: works, start }) => ({ ...part('pod', componentOf(pod) ?? '', works), start })),
	];
	const leases = [
		...nodes.map(node => ['kubelet', readLease('kube-node-lease', node.metadata.name, facts, now)] as const),
		...leaseHolders.filter(each => runs(each)).map(each => [each, readLease('kube-system', each, facts, now)] as const),
	].flatMap(([program, lease]) => (lease ? [part('lease', program, lease === 'renewed')] : []));
	// Behind a load balancer, the API server of another host can be the one that responds.
	const isApiDown =
		!hasOnlyApiServer(names, facts.pods?.objects) &&
		listed.some(({ program, works }) => !works && ['kubelet', 'kube-apiserver'].includes(program));
	const api = runs('kube-apiserver') && isBroken(host, 'kube-apiserver') && readApiState(facts);
	return [
		...listed,
		...leases,
		...(members.length > 0
			? [{ ...part('server', 'etcd', members.every(isServing)), start: String(members.some(isRunning)) }]
			: []),
		...(api ? [part('server', 'kube-apiserver', api === 'ready' && !isApiDown)] : []),
	];
}

/** Without `program`: whether any did not work. K3s and RKE2 contain the others. */
export function isBroken(host: HostReply, program?: string): boolean {
	if (!('state' in host)) {
		return true;
	}
	const { state } = host;
	return state.components
		.filter(({ component }) => program === undefined || [program, 'k3s', 'rke2'].includes(component))
		.some(one => !['works', 'unknown'].includes(conditionOnHost(one, state)));
}

const isRunning = ({ process }: MemberState): boolean => process === 'runs';
const isServing = (state: MemberState): boolean => isRunning(state) && !state.isLeaderless && !state.alarms;

/** What the status and the health page of the member on this host show. */
function readMembers(host: HostReply, facts: Partial<Facts>): MemberState[] {
	const name = 'state' in host ? etcdFlagsOf(host.state)['name'] : undefined;
	const names = [...listOwnNames(host), ...(name === undefined ? [] : [name])];
	return [...readStatusStates(facts), ...readPageStates(facts)]
		.filter(({ member }) => names.includes(member.memberName || hostOf(member.endpoint)))
		.filter(({ process }) => process === 'runs' || process === 'down');
}

function readLease(
	namespace: string,
	name: string,
	{ leases }: Partial<Facts>,
	now: number,
): 'late' | 'renewed' | undefined {
	const lease = leases && findByName(leases, namespace, name);
	const age = leases && lease && findLeaseAge(leases, lease, now);
	return age === undefined ? undefined : age > staleLeaseMs ? 'late' : 'renewed';
}
