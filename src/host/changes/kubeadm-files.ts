import { hostOf, isNamed } from '../../base/hosts.ts';
import type { HostCertificate, HostComponent, HostState } from '../../model/host.ts';
import { certificateAt, certificatesDirOf, pathOf, resolveCertificatePath } from '../analysis/certificates.ts';
import { componentIn } from '../analysis/machine.ts';
import { kubeletCertificate } from '../renewal-scripts.ts';

/** A certificate with its key, or a kubeconfig, that a phase of `kubeadm init` writes. */
export interface KubeadmFile {
	readonly phase: readonly [kind: 'certs' | 'kubeconfig', name: string];
	/** The certificate or kubeconfig first. */
	readonly paths: readonly [string, ...string[]];
	/** The certificate of its CA. */
	readonly authority: string;
	/** The component that reads it, with a flag for each path. */
	readonly user?: string;
	readonly flags: readonly string[];
}

const api = 'kube-apiserver';

/** With their paths on this host. Source: "PKI certificates and requirements" in the Kubernetes documentation. */
export function listKubeadmFiles(state: HostState): KubeadmFile[] {
	const stemOf = (name: string): string => `${certificatesDirOf(state)}/${name.replace(/^etcd-/, 'etcd/')}`;
	// `name` and `authority` are kubeadm's names for the certificate and its CA.
	const certificate = (name: string, authority: string, user: string, ...flags: readonly string[]): KubeadmFile => {
		const paths = [`${stemOf(name)}.crt`, `${stemOf(name)}.key`] as const;
		return { phase: ['certs', name], paths, authority: `${stemOf(authority)}.crt`, user, flags };
	};
	const kubeconfig = (name: string, user?: string): KubeadmFile => ({
		phase: ['kubeconfig', name],
		paths: [`/etc/kubernetes/${name}.conf`],
		authority: `${stemOf('ca')}.crt`,
		...(user === undefined ? { flags: [] } : { user, flags: ['kubeconfig'] }),
	});
	return [
		certificate('apiserver', 'ca', api, 'tls-cert-file', 'tls-private-key-file'),
		certificate('apiserver-kubelet-client', 'ca', api, 'kubelet-client-certificate', 'kubelet-client-key'),
		certificate('apiserver-etcd-client', 'etcd-ca', api, 'etcd-certfile', 'etcd-keyfile'),
		certificate('front-proxy-client', 'front-proxy-ca', api, 'proxy-client-cert-file', 'proxy-client-key-file'),
		certificate('etcd-server', 'etcd-ca', 'etcd', 'cert-file', 'key-file'),
		certificate('etcd-peer', 'etcd-ca', 'etcd', 'peer-cert-file', 'peer-key-file'),
		kubeconfig('admin'),
		kubeconfig('controller-manager', 'kube-controller-manager'),
		kubeconfig('scheduler', 'kube-scheduler'),
		kubeconfig('kubelet', 'kubelet'),
	];
}

export function findKubeadmFile(path: string, state: HostState): KubeadmFile | undefined {
	const written = path === kubeletCertificate ? '/etc/kubernetes/kubelet.conf' : resolveCertificatePath(path, state);
	return listKubeadmFiles(state).find(({ paths }) => paths.includes(written));
}

/** The certificate that the API server presents. */
export function findServingFile(state: HostState): KubeadmFile | undefined {
	return listKubeadmFiles(state).find(({ phase }) => phase[1] === 'apiserver');
}

/** kubeadm takes the cluster's CA for an external one if its key is not on the node. */
export function hasExternalAuthority(state: HostState): boolean {
	return certificateAt(state, `${certificatesDirOf(state)}/ca.crt`)?.pair === 'missing';
}

export function userOf({ user }: KubeadmFile, state: HostState): HostComponent | undefined {
	return user === undefined ? undefined : componentIn(state, user);
}

/** If a flag names another file, the flag may be the mistake, and a new file would not be read. */
export function isUsedAsUsual(file: KubeadmFile, state: HostState): boolean {
	return file.flags.every(
		(flag, index) => resolveCertificatePath(pathOf(userOf(file, state), flag) ?? '', state) === file.paths[index],
	);
}

export function certificateOf(
	{ phase: [kind], paths: [path] }: KubeadmFile,
	state: HostState,
): HostCertificate | undefined {
	const client = state.kubeconfigs.find(each => each.path === path)?.clientCertificate;
	return certificateAt(state, kind === 'certs' ? path : client);
}

/** Whether the facts show that no program can work with it. An expired one has the plan that renews certificates. */
export function isDamaged(file: KubeadmFile, state: HostState): boolean {
	const one = certificateOf(file, state);
	if (!one?.certificate || one.pair === 'differs' || one.pair === 'missing' || !one.signedBy.includes(file.authority)) {
		return true;
	}
	if (file.phase[0] === 'certs') {
		return lacksOwnAddress(file, state);
	}
	const config = state.kubeconfigs.find(({ path }) => path === file.paths[0]);
	return config?.server === undefined || !config.trusts.includes(file.authority);
}

/** The address that the manifests advertise. Undefined unless the host has it. */
export function findNodeAddress(file: KubeadmFile, state: HostState): string | undefined {
	const [url] = componentIn(state, 'etcd')?.flags['initial-advertise-peer-urls']?.split(',') ?? [];
	const ofEtcd = file.user === 'etcd' && url !== undefined;
	const address = ofEtcd ? hostOf(url) : componentIn(state, api)?.flags['advertise-address'];
	return address !== undefined && state.addresses.includes(address) ? address : undefined;
}

export function lacksOwnAddress(file: KubeadmFile, state: HostState): boolean {
	const { certificate: found } = certificateOf(file, state) ?? {};
	const address = findNodeAddress(file, state);
	return isOfServer(file) && found !== undefined && address !== undefined && !isNamed(address, found.names);
}

export function isOfServer({ phase: [, name] }: KubeadmFile): boolean {
	return ['apiserver', 'etcd-server', 'etcd-peer'].includes(name);
}
