import { parseAddress } from '../../base/formats/ip.ts';
import { hostOf, isLoopback } from '../../base/hosts.ts';
import type { KubeadmSettings } from '../../model/changes/machine-change.ts';
import type { Facts } from '../../model/facts.ts';
import { integerFlag } from '../../model/flags.ts';
import type { HostState } from '../../model/host.ts';
import { adminKubeconfig } from '../analysis/certificates.ts';
import { componentIn, listOwnNames, type Machine } from '../analysis/machine.ts';
import { certificateOf, findNodeAddress, isOfServer, type KubeadmFile } from './kubeadm-files.ts';

export type ClusterFacts = Partial<Pick<Facts, 'kubeadmConfig' | 'kubernetesCertificates'>>;

/** A node, and the others of its cluster that were read. */
export interface NodeInCluster {
	readonly machine: Machine;
	readonly others: readonly Machine[];
	readonly facts: ClusterFacts;
}

const fieldsOfNames: Readonly<Record<string, string>> = {
	apiserver: 'apiServer.certSANs',
	'etcd-server': 'etcd.local.serverCertSANs',
	'etcd-peer': 'etcd.local.peerCertSANs',
};

/** Undefined if one of them is not known. */
export function findKubeadmSettings(file: KubeadmFile, node: NodeInCluster): KubeadmSettings | undefined {
	const { state } = node.machine;
	const { nodeName } = state;
	const { flags = {}, image = '' } = componentIn(state, 'kube-apiserver') ?? {};
	const [, version] = /:(v1\.\d+\.\d+)/.exec(image) ?? [];
	const address = findNodeAddress(file, state);
	const port = integerFlag({ 'secure-port': '6443', ...flags }, 'secure-port');
	if (nodeName === undefined || version === undefined || address === undefined || !port) {
		return undefined;
	}
	const settings = { version, nodeName, address, port, names: isOfServer(file) ? listNames(file, node) : [] };
	const [, name] = file.phase;
	if (name === 'apiserver') {
		const serviceRange = flags['service-cluster-ip-range'];
		const dnsDomain = findDomain(node);
		return serviceRange === undefined ? undefined : { ...settings, serviceRange, ...(dnsDomain && { dnsDomain }) };
	}
	if (name !== 'admin' && name !== 'kubelet') {
		return settings;
	}
	const endpoint = findEndpoint(node);
	return endpoint === undefined ? undefined : { ...settings, endpoint };
}

/** The one of kubeadm-config, or else the one that the kubeconfigs for administrators agree on. */
function findEndpoint({ machine, others, facts }: NodeInCluster): string | undefined {
	const servers = [machine, ...others].flatMap(({ state }) => adminKubeconfig(state)?.server ?? []);
	const [only, ...more] = new Set(servers.map(server => server.replace(/^https:\/\/|\/$/g, '')));
	const configured = facts.kubeadmConfig?.config?.fields['controlPlaneEndpoint'];
	return [configured, more.length === 0 ? only : undefined].find(each => /^[\w.:[\]-]+$/.test(each ?? ''));
}

/** kubeadm also writes the DNS domain into the issuer of tokens. */
function findDomain({ machine, facts }: NodeInCluster): string | undefined {
	const issuer = componentIn(machine.state, 'kube-apiserver')?.flags['service-account-issuer'] ?? '';
	const [, ofIssuer] = /^https:\/\/kubernetes\.default\.svc\.([\w.-]+)$/.exec(issuer) ?? [];
	return [facts.kubeadmConfig?.config?.fields['networking.dnsDomain'], ofIssuer].find(isName);
}

/** Whether something shows which further SANs the certificate had. */
export function knowsFormerNames(file: KubeadmFile, node: NodeInCluster): boolean {
	return node.facts.kubeadmConfig?.config !== undefined || listFormerNames(file, node).length > 0;
}

function listFormerNames(file: KubeadmFile, { machine, others, facts }: NodeInCluster): string[] {
	const own = [machine, ...others].flatMap(({ state }) => certificateOf(file, state)?.certificate?.names ?? []);
	const { untrusted, chain: [served] = [] } = facts.kubernetesCertificates?.handshake ?? {};
	// A proxy in front of the API server has a certificate of its own.
	const isServed = file.phase[1] === 'apiserver' && untrusted === undefined && served?.subject === 'CN=kube-apiserver';
	return isServed ? [...own, ...served.names] : own;
}

/** All that the certificate had or that clients use, without the names of other nodes and those that kubeadm adds anyway. */
function listNames(file: KubeadmFile, node: NodeInCluster): string[] {
	const { machine, others, facts } = node;
	const { state } = machine;
	const configured = facts.kubeadmConfig?.config?.fields[fieldsOfNames[file.phase[1]] ?? '']?.split(',') ?? [];
	const ofOthers = others.flatMap(other => [other.state.nodeName, findNodeAddress(file, other.state)]);
	const former = listFormerNames(file, node).filter(name => !ofOthers.includes(name));
	const used = file.user === 'etcd' ? listHostsOfEtcd(state) : listHostsOfApi(node);
	const isAdded = (name: string): boolean =>
		name === state.nodeName ||
		name === findNodeAddress(file, state) ||
		(file.user === 'etcd'
			? ['localhost', '127.0.0.1', '0:0:0:0:0:0:0:1'].includes(name)
			: /^kubernetes(?:\.default(?:\.svc)?)?$/.test(name));
	return [...new Set([...configured.map(name => name.trim()), ...former, ...used])].filter(
		name => isName(name) && !isAdded(name),
	);
}

function listHostsOfEtcd(state: HostState): string[] {
	const urls = componentIn(state, 'etcd')?.flags['advertise-client-urls']?.split(',') ?? [];
	return urls.map(hostOf).filter(host => !parseAddress(host) || state.addresses.includes(host));
}

/** The endpoint, and the names of this node that kubeconfigs have. */
function listHostsOfApi(node: NodeInCluster): string[] {
	const { machine, others } = node;
	const servers = [machine, ...others].flatMap(({ state }) => state.kubeconfigs.flatMap(({ server }) => server ?? []));
	const own = servers.filter(server => isLoopback(server) || listOwnNames(machine).includes(hostOf(server)));
	const endpoint = findEndpoint(node);
	return [...(endpoint === undefined ? [] : [`https://${endpoint}`]), ...own].map(hostOf);
}

/** A masked value is none. */
function isName(name: string | undefined): boolean {
	return /^(?:\*\.)?[a-z\d:][a-z\d.:-]{0,252}$/i.test(name ?? '');
}
