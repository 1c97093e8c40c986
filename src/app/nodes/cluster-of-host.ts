import { hostOf, isHttp, isLoopback } from '../../base/hosts.ts';
import type { EtcdFiles } from '../../etcd/connection/connection.ts';
import { componentIn } from '../../host/analysis/machine.ts';
import type { HostCertificate, HostComponent, HostKubeconfig, HostState } from '../../model/host.ts';
import { isValidAt } from '../../model/certificate-age.ts';
import { etcdFlagsOf, isMemberOfServer, rancherSetting } from '../../model/rancher.ts';

/** How a host reaches etcd, according to its files. */
export interface EtcdOfHost {
	/** The member on this host. */
	readonly own?: { readonly url: string; readonly name: string | undefined } | undefined;
	/** Client URLs at which other members probably are. */
	readonly others: readonly string[];
	readonly files: EtcdFiles;
	/** For the peer ports, if they have another CA. */
	readonly peerFiles?: EtcdFiles | undefined;
	/** False if its client certificate is known to be expired, or not to fit its CA or key. */
	readonly isUsable: boolean;
}

/** Undefined if the host neither runs etcd nor has an API server that uses one. */
export function etcdOfHost(state: HostState): EtcdOfHost | undefined {
	const [etcd, apiServer] = [componentIn(state, 'etcd'), componentIn(state, 'kube-apiserver')];
	const rancherCa = state.certificates.find(({ path }) => path.endsWith('/server/tls/etcd/server-ca.crt'))?.path;
	// K3s also has these certificates if it stores its data in SQLite.
	const isEmbedded = rancherCa !== undefined && (state.etcdData ?? etcd) !== undefined;
	const flags = etcdFlagsOf(state);
	// A server that has not started since its address changed still has the old one in its file.
	const isCurrent = (url: string): boolean => !isEmbedded || state.addresses.includes(hostOf(url));
	const ownUrl =
		urlsIn(flags['advertise-client-urls']).find(isCurrent) ??
		urlsIn(flags['listen-client-urls'])[0]?.replace(/\/\/(0\.0\.0\.0|\[::\])/, '//127.0.0.1') ??
		(isEmbedded && (state.etcdData?.exists || etcd) ? 'https://127.0.0.1:2379' : undefined) ??
		(etcd?.supervisor === 'service' ? 'http://localhost:2379' : undefined);
	const servers = urlsIn(apiServer?.flags['etcd-servers']).filter(url => ownUrl === undefined || !isLoopback(url));
	const others = [...servers, ...(isEmbedded ? otherServers(state) : likelyMembers(etcd, ownUrl))];
	if (ownUrl === undefined && others.length === 0) {
		return undefined;
	}
	const caFile =
		(isEmbedded ? rancherCa : undefined) ?? pathOf(apiServer, 'etcd-cafile') ?? pathOf(etcd, 'trusted-ca-file');
	const trusted = pathOf(etcd, 'trusted-ca-file') ?? caFile;
	const folder = trusted?.replace(/[^/]*$/, '');
	const pairs = [
		...['healthcheck-client', 'client'].map(name => [`${folder}${name}.crt`, `${folder}${name}.key`] as const),
		[pathOf(apiServer, 'etcd-certfile'), pathOf(apiServer, 'etcd-keyfile')] as const,
		[pathOf(etcd, 'cert-file'), pathOf(etcd, 'key-file')] as const,
		[pathOf(etcd, 'peer-cert-file'), pathOf(etcd, 'peer-key-file')] as const,
	].flatMap(([certFile, keyFile]) => {
		const found = state.certificates.find(({ path }) => path === certFile);
		return found?.certificate?.clientAuth &&
			keyFile !== undefined &&
			found.pair !== 'missing' &&
			found.pair !== 'differs'
			? [{ files: { certFile: found.path, keyFile }, isUsable: isAccepted(found, trusted, state) }]
			: [];
	});
	const pair = pairs.find(({ isUsable }) => isUsable) ?? pairs[0];
	// The API server can name a wrong CA file, and etcd can trust another CA for clients than that of its own certificate.
	const issuer = state.certificates.find(({ path }) => path === pathOf(etcd, 'cert-file'))?.signedBy[0] ?? caFile;
	return {
		own: ownUrl === undefined ? undefined : { url: ownUrl, name: flags['name'] },
		others,
		peerFiles: isEmbedded ? peerFilesOf(state, rancherCa) : undefined,
		files: { ...(issuer !== undefined && { caFile: issuer }), ...pair?.files },
		isUsable: pair?.isUsable ?? trusted === undefined,
	};
}

/** The files with which the member on this host talks to the others. */
export function peerFilesOfHost(state: HostState): EtcdFiles {
	const etcd = componentIn(state, 'etcd');
	const [caFile, certFile, keyFile] = ['trusted-ca', 'cert', 'key'].map(name => pathOf(etcd, `peer-${name}-file`));
	const own = { ...(caFile && { caFile }), ...(certFile && keyFile && { certFile, keyFile }) };
	return etcdOfHost(state)?.peerFiles ?? own;
}

/** The members in the database of a server of K3s or RKE2. Without one, only the server that it joins is known. */
function otherServers(state: HostState): string[] {
	const { members, nextStart } = state.rancher ?? {};
	const joined = nextStart === 'joins' ? URL.parse(rancherSetting(state.rancher, 'server') ?? '') : undefined;
	const others = members?.filter(member => !isMemberOfServer(member, state));
	return (
		others?.flatMap(({ clientUrls }) => clientUrls.slice(0, 1).filter(isHttp)) ??
		(joined ? [`https://${joined.hostname}:2379`] : [])
	);
}

function peerFilesOf({ certificates }: HostState, serverCa: string): EtcdFiles | undefined {
	const named = (file: string): string => serverCa.replace('server-ca.crt', file);
	const certFile = named('peer-server-client.crt');
	return certificates.some(({ path, pair }) => path === certFile && pair !== 'missing' && pair !== 'differs')
		? { caFile: named('peer-ca.crt'), certFile, keyFile: named('peer-server-client.key') }
		: undefined;
}

/** The kubeconfig of the administrator: one with a valid certificate, if there is any. */
export function adminOfHost(state: HostState): { kubeconfig: HostKubeconfig; isUsable: boolean } | undefined {
	const found = ['admin.conf', 'k3s.yaml', 'rke2.yaml', 'super-admin.conf']
		.flatMap(name => state.kubeconfigs.filter(({ path, server }) => path.endsWith(`/${name}`) && server !== undefined))
		.map(kubeconfig => {
			const client = state.certificates.find(({ path }) => path === kubeconfig.clientCertificate);
			return { kubeconfig, isUsable: client === undefined || isAccepted(client, undefined, state) };
		});
	return found.find(({ isUsable }) => isUsable) ?? found[0];
}

/** Whether a component of the host does not run, or fails its own health check. */
export function hasComponentDown({ components, unread }: HostState): boolean {
	const seesProcesses = unread.every(({ part }) => part !== 'processes');
	return components.some(
		({ process, health }) =>
			(process === undefined ? seesProcesses : process.isStopped) ||
			['failing', 'refused', 'timeout'].includes(health?.outcome ?? ''),
	);
}

function isAccepted({ certificate, signedBy }: HostCertificate, caFile: string | undefined, state: HostState): boolean {
	const isCaKnown = state.certificates.some(({ path }) => path === caFile);
	return (
		certificate !== undefined &&
		isValidAt(certificate, state.now) &&
		(caFile === undefined || !isCaKnown || signedBy.includes(caFile))
	);
}

/** The path on the host of the file that a flag names. */
function pathOf(component: HostComponent | undefined, flag: string): string | undefined {
	return component?.paths.find(({ namedBy }) => namedBy === flag)?.path;
}

function urlsIn(list = ''): string[] {
	return list
		.split(',')
		.map(url => url.trim())
		.filter(isHttp);
}

/** Members in `--initial-cluster` usually serve clients like this one: with the same scheme, and on the port below their peer port. */
function likelyMembers(etcd: HostComponent | undefined, ownUrl: string | undefined): string[] {
	const own = URL.parse(ownUrl ?? '');
	const ownPeer = URL.parse(urlsIn(etcd?.flags['initial-advertise-peer-urls'])[0] ?? '');
	const distance = own && ownPeer ? Number(ownPeer.port) - Number(own.port) : 1;
	return (etcd?.flags['initial-cluster'] ?? '').split(',').flatMap(entry => {
		const [name, url = ''] = entry.trim().split('=');
		const peer = URL.parse(url);
		const isOther = peer && name !== etcd?.flags['name'] && peer.host !== ownPeer?.host;
		const client = isOther && own ? `${own.protocol}//${peer.hostname}:${Number(peer.port) - distance}` : '';
		return isHttp(client) ? [client] : [];
	});
}
