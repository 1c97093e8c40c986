import { isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { hasExpired } from '../../model/certificate-age.ts';
import type { CredentialChange } from '../../model/changes/machine-change.ts';
import type { HostState } from '../../model/host.ts';
import {
	certificateAt,
	certificatesDirOf,
	resolveCertificatePath,
	usualCertificatesDir,
} from '../analysis/certificates.ts';
import { componentIn, isRead } from '../analysis/machine.ts';
import {
	certificateOf,
	hasExternalAuthority,
	isOfServer,
	isUsedAsUsual,
	listKubeadmFiles,
	userOf,
	type KubeadmFile,
} from './kubeadm-files.ts';
import { findKubeadmSettings, knowsFormerNames, type NodeInCluster } from './kubeadm-settings.ts';

/** The change that lets kubeadm write a file again. Undefined unless the new one is certain to fit the cluster. */
export function remakeCredentials(file: KubeadmFile, node: NodeInCluster): CredentialChange | undefined {
	const { name, state } = node.machine;
	const isKnown = state.distribution === 'kubeadm' && isRead(state, 'certificates') && isUsedAsUsual(file, state);
	const settings = isKnown && maySign(file, node) && isForRightName(file, state) && findKubeadmSettings(file, node);
	if (!settings) {
		return undefined;
	}
	const user = userOf(file, state);
	const isMissing = (path: string): boolean =>
		user
			? user.paths.some(each => resolveCertificatePath(each.path ?? '', state) === path && each.found === 'nothing')
			: state.kubeconfigs.every(each => each.path !== path);
	// etcd reads its certificates at each handshake.
	const needsStart = user !== undefined && !(user.component === 'etcd' && user.process);
	const certificatesDir = certificatesDirOf(state);
	return {
		kind: 'remake-credentials',
		host: name,
		components: needsStart ? [user.component] : [],
		phase: file.phase,
		paths: file.paths,
		existing: file.paths.filter(path => !isMissing(path)),
		backup: `/etc/kubernetes/backup-${state.now}`,
		settings: { ...settings, ...(certificatesDir !== usualCertificatesDir && { certificatesDir }) },
		...(hasExternalAuthority(state) && { ownAuthority: file.authority }),
	};
}

/** Whether the CA has its key, is the same on all nodes, and has signed most of the other files that it should have. */
function maySign(file: KubeadmFile, { machine: { state }, others }: NodeInCluster): boolean {
	const authority = certificateAt(state, file.authority);
	if (authority?.pair !== 'matches' || !authority.isAuthority || hasExpired(authority.certificate, state.now)) {
		return false;
	}
	const copies = others.flatMap(other => certificateAt(other.state, file.authority)?.fingerprint ?? []);
	const siblings = listKubeadmFiles(state)
		.filter(each => each.paths[0] !== file.paths[0] && each.authority === file.authority)
		.flatMap(each => certificateOf(each, state) ?? [])
		.filter(({ certificate }) => certificate);
	const signed = siblings.filter(({ signedBy }) => signedBy.includes(file.authority));
	// The CA of the front proxy signs only one.
	const isInUse = signed.length * 2 > siblings.length || file.phase[1] === 'front-proxy-client';
	// A certificate from a wrong clock would not be valid yet, or no longer.
	const isOnTime = Math.abs(state.clockOffsetMs) < backdatedMs;
	return isInUse && isOnTime && copies.every(fingerprint => fingerprint === authority.fingerprint);
}

/** kubeadm dates a certificate back by this time. */
const backdatedMs = 300_000;

/** kubeadm chooses the subject. A renamed host would join as a second node, and etcd can be set to accept other names only. */
function isForRightName(file: KubeadmFile, state: HostState): boolean {
	if (file.user === 'kubelet') {
		const names = certificateAt(state, `${certificatesDirOf(state)}/apiserver.crt`)?.certificate?.names ?? [];
		const issuedTo = /CN=system:node:([\w.-]+)/.exec(certificateOf(file, state)?.certificate?.subject ?? '')?.[1];
		return issuedTo === undefined ? names.includes(state.nodeName ?? '') : issuedTo === state.nodeName;
	}
	const flags = Object.keys(componentIn(state, 'etcd')?.flags ?? {});
	return !file.authority.endsWith('/etcd/ca.crt') || flags.every(flag => !flag.includes('cert-allowed-'));
}

/** Whether this kubeconfig alone has a server, and that fails while the API server of its node works. A local one can be a proxy. */
export function hasStrayServer({ paths: [path] }: KubeadmFile, { machine, others }: NodeInCluster): boolean {
	const own = machine.state.kubeconfigs.find(each => each.path === path);
	const { server, health } = own ?? {};
	const all = [machine, ...others].flatMap(({ state }) => state.kubeconfigs);
	return (
		server !== undefined &&
		!isLoopback(server) &&
		health?.outcome !== 'ok' &&
		health?.outcome !== 'denied' &&
		all.every(each => each.path === path || each.server !== server) &&
		componentIn(machine.state, 'kube-apiserver')?.health?.outcome === 'ok'
	);
}

export function warnOfLostNames(file: KubeadmFile, node: NodeInCluster): string | undefined {
	return isOfServer(file) && !knowsFormerNames(file, node)
		? t('The old SANs are not known. The new certificate has those of kubeadm and of the kubeconfigs on the nodes.')
		: undefined;
}
