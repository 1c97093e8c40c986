import type { CheckId } from '../../model/check-ids.ts';
import type { HostCertificate, HostComponent, HostKubeconfig, HostState } from '../../model/host.ts';
import { componentIn } from './machine.ts';
import { hasExpired, validUntil } from '../../model/certificate-age.ts';

export const usualCertificatesDir = '/etc/kubernetes/pki';

type Folders = Pick<HostState, 'certificateFolders'>;

/** Where kubeadm has its certificates on this host. */
export function certificatesDirOf({ certificateFolders }: Folders): string {
	return certificateFolders?.[0] ?? usualCertificatesDir;
}

/** The same file by its path in `certificatesDirOf`, if `path` leads there through a link. */
export function resolveCertificatePath(path: string, state: Folders): string {
	const folder = state.certificateFolders?.find(each => path.startsWith(`${each}/`));
	return folder === undefined ? path : `${certificatesDirOf(state)}${path.slice(folder.length)}`;
}

export function pathOf(component: HostComponent | undefined, flag: string): string | undefined {
	return component?.paths.find(({ namedBy }) => namedBy === flag)?.path;
}

export function certificateAt({ certificates }: HostState, path: string | undefined): HostCertificate | undefined {
	return certificates.find(each => each.path === path);
}

/** Whether the CA in this file has signed a certificate of the host, other than a CA. */
export function hasSignedAny(path: string, { certificates }: HostState): boolean {
	return certificates.some(({ isAuthority, signedBy }) => !isAuthority && signedBy.includes(path));
}

export function kubeconfigOf(component: HostComponent, { kubeconfigs }: HostState): HostKubeconfig | undefined {
	return kubeconfigs.find(({ path }) => path === pathOf(component, 'kubeconfig'));
}

/** The kubeconfig for administrators that the distribution writes. */
export function adminKubeconfig({ kubeconfigs }: HostState): HostKubeconfig | undefined {
	return kubeconfigs.find(({ path }) => /\/(?:admin\.conf|k3s\.yaml|rke2\.yaml)$/.test(path));
}

/** Without these, only logs, exec and aggregated APIs fail. */
const optionalFlags = /^(?:kubelet-client-|proxy-client-|requestheader-)/;

/** Saved output does not show which files a component has opened. Source: kubeadm. */
const kubeadmUsers = new Map([
	['/etc/kubernetes/pki/etcd/server.crt', 'etcd'],
	['/etc/kubernetes/pki/etcd/peer.crt', 'etcd'],
	['/etc/kubernetes/pki/apiserver.crt', 'kube-apiserver'],
	['/etc/kubernetes/pki/apiserver-etcd-client.crt', 'kube-apiserver'],
]);

/** The components that use a certificate. With `isEssential`, only those that do not work without it. */
export function usersOf({ path }: HostCertificate, state: HostState, isEssential = false): HostComponent[] {
	const distribution = componentIn(state, 'k3s', 'rke2');
	const users = state.components.filter(
		each =>
			kubeconfigOf(each, state)?.clientCertificate === path ||
			(state.isSaved === true && kubeadmUsers.get(path) === each.component) ||
			each.paths.some(
				named =>
					named.path === path &&
					!named.namedBy.startsWith('volume ') &&
					!(isEssential && optionalFlags.test(named.namedBy)),
			),
	);
	const isOfDistribution = /^\/var\/lib\/rancher\/\w+\/(?:agent|server\/tls(?:\/etcd)?)\/[^/]+$/.test(path);
	return distribution && isOfDistribution && users.length === 0 ? [distribution] : users;
}

/** Backups and the self-signed certificate of the kubelet, which nobody verifies, are not among them. */
export function certificatesInUse(state: HostState): HostCertificate[] {
	const admin = adminKubeconfig(state)?.clientCertificate;
	return state.certificates.filter(each => state.isSaved || each.path === admin || usersOf(each, state).length > 0);
}

export function endOf({ certificate }: HostCertificate): number {
	return certificate ? validUntil(certificate) : Infinity;
}

/** The time by the machine of the diagnosis. */
export function trueTimeOf({ now, clockOffsetMs }: HostState): number {
	return now - clockOffsetMs;
}

export function expiredOn(state: HostState): HostCertificate[] {
	// If the two clocks disagree about it, one of them is the fault.
	return certificatesInUse(state).filter(each => hasExpired(each.certificate, Math.min(state.now, trueTimeOf(state))));
}

export function dayOf(time: number): string {
	return new Date(time).toISOString().slice(0, 10);
}

export function shortName({ path }: HostCertificate): string {
	return path.replace(/^.*\/(?:pki|tls|kubernetes)\//, '');
}

/** Checks that fail with a certificate of a node. */
export const certificateSymptoms: readonly CheckId[] = [
	'etcd/certificate-expires',
	'etcd/certificate-issuers-differ',
	'etcd/tls-refused',
	'host/api-access-fails',
	'kubernetes/api-server-certificate-expires',
	'kubernetes/api-server-certificate-mismatch',
	'kubernetes/api-server-not-ready',
	'kubernetes/client-certificate-expires',
	'kubernetes/distribution-certificates-expire',
];
