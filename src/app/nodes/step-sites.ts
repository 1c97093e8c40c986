import { hostOf as hostOfUrl, isLoopback } from '../../base/hosts.ts';
import { hostOf } from '../../etcd/steps/steps.ts';
import { componentIn, machinesOf, type Machine } from '../../host/analysis/machine.ts';
import { runsEtcd } from '../../kubernetes/analysis/nodes.ts';
import { findDiagnosedHosts } from '../../etcd/steps/host-steps.ts';
import type { Step, StepMember } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { itemsOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { nodeOfMember } from '../../model/members.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import { defaultRancher, localOf, unknownInstallation, type Installation } from '../../procedures/installation.ts';
import type { Site } from '../../procedures/intent.ts';
import { anyTarget, type Target } from '../../procedures/target.ts';

/** A target, with what the run has read of it. */
interface Found {
	readonly target: Target;
	readonly machine?: Machine | undefined;
	readonly node?: KubeObject | undefined;
}

/** The members or the host that a step acts on, and how they are installed. */
export function siteOf(step: Step, facts: Partial<Facts>): Site {
	const { members = [], host, intent } = step;
	const component = intent?.component ?? (members.length > 0 || host === undefined ? 'etcd' : 'kubelet');
	const hosts = host === undefined ? (findDiagnosedHosts(step) ?? []) : [host];
	const [first = { target: anyTarget(component) }, ...others] =
		members.length > 0
			? members.map(member => findMember(member, facts))
			: hosts.map(name => findHost(name, component, facts));
	return {
		installation: installationAt(first, facts),
		targets: [first.target, ...others.map(({ target }) => target)],
	};
}

/** A host that was not read is taken to be like the others, as far as its role allows. */
function installationAt({ target, machine, node }: Found, facts: Partial<Facts>): Installation {
	const found = installationOf(facts, machine?.name);
	if (machine || localOf(found)) {
		return found;
	}
	if (found.kind === 'rancher') {
		const server = found.unit.endsWith('-agent') ? defaultRancher(found.program).unit : found.unit;
		return { ...found, unit: node && !runsEtcd(node) ? `${found.program}-agent` : server };
	}
	const hasOwnEtcd =
		facts.etcdAccess?.distribution === 'kubeadm' || machinesOf(facts.hosts ?? []).some(({ state }) => state.etcdData);
	return found.kind === 'kubeadm' && target.component === 'etcd' && !hasOwnEtcd ? unknownInstallation : found;
}

export function addressesOf(node: KubeObject): string[] {
	return itemsOf(node, 'status', 'addresses').flatMap(each => textOf(each, 'address') ?? []);
}

function findMember(member: StepMember, { hosts = [], nodes }: Partial<Facts>): Found {
	const { id, name, endpoint } = member;
	const address = isLoopback(endpoint) ? undefined : hostOfUrl(endpoint) || undefined;
	const machine = machinesOf(hosts).find(
		({ state }) => componentIn(state, 'etcd')?.flags['name'] === name || state.addresses.includes(address ?? ''),
	);
	const listed = nodes?.objects ?? [];
	const node =
		listed.find(({ metadata: { annotations = {} } }) =>
			['k3s', 'rke2'].some(program => annotations[`etcd.${program}.cattle.io/node-name`] === name),
		) ?? listed.find(each => addressesOf(each).includes(address ?? ''));
	// A member without a known name is called by its address, which says nothing about the name of its Node.
	const isNamed = name !== address && /^\w[\w.-]*$/.test(name);
	const nodeName = node?.metadata.name ?? machine?.state.nodeName ?? (isNamed ? nodeOfMember(name) : 'NODE');
	const target = { component: 'etcd', name, host: hostOf(member), node: nodeName, address };
	return { target: { ...target, id: /^[0-9a-f]+$/.test(id) ? id : undefined }, machine, node };
}

/** `host` can also be a description, such as "the host of a". */
function findHost(host: string, component: string, { hosts = [], nodes }: Partial<Facts>): Found {
	const machine = machinesOf(hosts).find(({ name, state }) => name === host || state.nodeName === host);
	const node = nodes?.objects.find(each => each.metadata.name === host || addressesOf(each).includes(host));
	const address = (node && addressesOf(node)[0]) ?? (/^[\w:][\w.:-]*$/.test(host) ? host : 'NODE');
	return { target: { component, name: host, host, address }, machine, node };
}
