import { hostOf, isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { allNamesOf } from '../../base/name-list.ts';
import { findDiagnosedHosts } from '../../etcd/steps/host-steps.ts';
import { listOwnNames } from '../../host/analysis/machine.ts';
import { findEtcdHosts } from '../../kubernetes/analysis/etcd/known-hosts.ts';
import { isControlPlane, isReady } from '../../kubernetes/analysis/nodes.ts';
import { onHost, type Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostReply } from '../../model/host.ts';
import { itemsOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { answersOf } from '../../model/reply.ts';
import { diagnoseCall } from '../../procedures/diagnose-node.ts';
import { installationOf } from '../../procedures/find-installation.ts';
import { journalOf, readLog } from '../../procedures/read-log.ts';
import { anyTarget } from '../../procedures/target.ts';

/**
 * Decides which hosts the steps of an action ask the user to diagnose: one command, with the hosts filled in, and without those
 * that this run has read or could not read.
 */
export function resolveDiagnoses(steps: readonly Step[], facts: Partial<Facts>, apiServer = ''): readonly Step[] {
	const asking = steps.filter(step => findDiagnosedHosts(step) !== undefined);
	const [first] = asking;
	if (!first) {
		return steps;
	}
	const named = asking.flatMap(step => findDiagnosedHosts(step) ?? []);
	const isHere = named.length === 0 && first.members !== undefined;
	const wanted = [...new Set(named.length > 0 || isHere ? named : findControlPlane(facts, apiServer))];
	// Saved output has only parts of a host.
	const hosts = (facts.hosts ?? []).filter(host => !('state' in host && host.state.isSaved));
	const replyOf = (name: string) => hosts.find(host => listAliases(host, facts).includes(name));
	const unread = wanted.filter(name => !replyOf(name));
	const failed = wanted.filter(name => 'failure' in (replyOf(name) ?? {}));
	// A member at a loopback address is on one of the hosts, if any was read.
	const isRead = isHere
		? hosts.some(host => 'state' in host)
		: wanted.length > 0 && unread.length + failed.length === 0;
	const mayBeOthers = named.length === 0 && !isHere && wanted.length === 1;
	if (isRead && !mayBeOthers) {
		const needsNone = (step: Step): boolean => steps.length > asking.length && step.members === undefined;
		return steps.flatMap(step =>
			!asking.includes(step) ? [step] : needsNone(step) ? [] : [readLogs(step, wanted, { ...facts, hosts })],
		);
	}
	const hint = t('If {0} is a load balancer, name the nodes behind it instead.', apiServer);
	const text = named.length === 0 && wanted[0] === apiServer ? `${first.text} ${hint}` : first.text;
	const resolved = isHere
		? first
		: askForHosts({ ...first, text }, withServer(unread, facts), failed, hosts.length > 0);
	const withoutCall = (step: Step): Step[] => (step.text === first.text ? [] : [{ ...step, calls: [] }]);
	return steps.flatMap(step => (step === first ? [resolved] : asking.includes(step) ? withoutCall(step) : [step]));
}

/** A worker has no kubeconfig that can read the cluster, so a diagnosis of workers alone would know less than this one. */
function withServer(names: readonly string[], { nodes }: Partial<Facts>): readonly string[] {
	const all = nodes?.objects ?? [];
	const isWorker = (name: string): boolean => all.some(node => node.metadata.name === name && !isControlPlane(node));
	const server = all.find(node => isControlPlane(node) && isReady(node));
	return server && names.length > 0 && names.every(isWorker) ? [...names, server.metadata.name] : names;
}

function askForHosts(step: Step, unread: readonly string[], failed: readonly string[], hasRead: boolean): Step {
	const sentences = [step.text];
	if (failed.length > 0) {
		const text = t(
			'SSH to {0} has just failed. Check power and network, and run `quorum diagnose --local` at the console.',
			allNamesOf(failed),
		);
		sentences.push(text);
	} else if (unread.length === 0) {
		sentences.push(
			hasRead
				? t('Run `sudo quorum diagnose` on each other control plane node.')
				: t('Run `quorum diagnose --ssh HOST…` with the control plane nodes, or `sudo quorum diagnose` on one.'),
		);
	}
	return {
		...step,
		text: sentences.join(' '),
		host: undefined,
		calls: unread.length > 0 ? [diagnoseCall(unread)] : [],
	};
}

/** All that is left on a host that was read. */
function readLogs(step: Step, names: readonly string[], facts: Partial<Facts>): Step {
	const read = (facts.hosts ?? []).filter(host => 'state' in host);
	const member = step.members?.[0]?.name;
	const host =
		read.find(({ state }) => state.components.some(({ flags }) => member !== undefined && flags['name'] === member)) ??
		read.find(each => listOwnNames(each).includes(names[0] ?? '')) ??
		read[0];
	const program = step.members ? 'etcd' : 'kubelet';
	const { log, unit } = host?.state.components.find(({ component }) => component === program) ?? {};
	const known = log?.source.startsWith('/') ? onHost('tail', '-n', '50', log.source) : unit && journalOf(unit.name);
	const calls = known ? [known] : readLog(installationOf(facts, host?.name), anyTarget(program))[0]?.calls;
	const text = `${step.text} ${t('Read the end of the {0} log.', program)}`;
	return { ...step, text, host: step.host ?? host?.name, calls };
}

/** The user can name a host by its name or its address, and the member list and the Nodes have both. */
function listAliases(host: HostReply, { memberLists = [], statuses = [], nodes }: Partial<Facts>): string[] {
	const { components = [] } = 'state' in host ? host.state : {};
	const { flags = {} } = components.find(({ component }) => component === 'etcd') ?? {};
	const own = [...listOwnNames(host), ...(flags['advertise-client-urls']?.split(',').map(hostOf) ?? [])];
	const known = [
		...answersOf(memberLists)
			.flatMap(({ answer }) => answer.members)
			.map(({ name, clientUrls, peerUrls }) => [name, ...listRemoteHosts([...clientUrls, ...peerUrls])]),
		...statuses.map(({ memberName = '', endpoint }) => [memberName, ...listRemoteHosts([endpoint])]),
		...(nodes?.objects ?? []).map(node => [node.metadata.name, ...listAddresses(node)]),
	];
	return [...own, ...known.filter(names => names.some(name => name !== '' && own.includes(name))).flat()];
}

function listAddresses(node: KubeObject): string[] {
	return itemsOf(node, 'status', 'addresses').flatMap(each => textOf(each, 'address') ?? []);
}

function listRemoteHosts(urls: readonly string[]): string[] {
	return urls.filter(url => !isLoopback(url)).map(hostOf);
}

/** From the best source that names any. A certificate of kubeadm has the Service's address first, then that of its node. */
function findControlPlane(facts: Partial<Facts>, apiServer: string): string[] {
	const { statuses = [], kubernetesCertificates, apiServerHealth, hosts = [] } = facts;
	const { names = [] } = kubernetesCertificates?.handshake?.chain[0] ?? {};
	const isOfKubeadm = kubernetesCertificates?.handshake?.chain[0]?.subject === 'CN=kube-apiserver';
	const sources = [
		findEtcdHosts(facts),
		listRemoteHosts(apiServerHealth?.silence?.etcdUrls ?? []),
		listRemoteHosts(statuses.map(({ endpoint }) => endpoint)),
		isOfKubeadm ? names.filter(name => /^[\d.]+$|:/.test(name)).slice(1, 2) : [],
		hosts.flatMap(host => ('state' in host && !host.state.etcdData ? [] : [host.name])),
		[apiServer],
	];
	const isHost = (name: string): boolean => /^[\w:]/.test(name) && !/^127\.|^::1$|^localhost$/.test(name);
	return sources.map(each => each.filter(isHost)).find(each => each.length > 0) ?? [];
}
