import { certificatesDirOf } from '../../host/analysis/certificates.ts';
import type { HostFacts } from '../../host/host-facts.ts';
import { readGraceSeconds } from '../../host/pod-restart.ts';
import { kubeletCertificate } from '../../host/renewal-scripts.ts';
import { foundAt } from '../../host/state/answers.ts';
import { staticPodsOf } from '../../host/state/components.ts';
import { detectLayout, distributionOf } from '../../host/state/layout.ts';
import { filesIn, manifestFolder } from '../../host/static-pods.ts';
import { hasExpired } from '../../model/certificate-age.ts';
import type { HostCertificate, HostComponent, HostState } from '../../model/host.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import { defaultRancher, type Installation } from '../../procedures/installation.ts';
import type { GuardCondition } from '../changes/hosts/node-action.ts';
import type { Risk, StartRefused } from '../guard/member-start.ts';

/** What a renewal needs to know about a node. */
export interface SurveyedNode extends Survey, Pick<HostState, 'now' | 'clockOffsetMs'> {
	readonly host: SshHost;
	/** Set if it has a pod of etcd, which the start of a kubelet that is down would start, too. */
	readonly guard?: NodeGuard;
}

export interface NodeGuard {
	readonly condition: GuardCondition;
	readonly risks: readonly Risk[];
	readonly refusal?: StartRefused;
}

interface Survey {
	readonly hostname: string;
	readonly isRoot: boolean;
	/** One that renews its certificates itself. */
	readonly installation?: Installation | undefined;
	readonly role: 'control-plane' | 'no-manifest' | 'worker' | 'none';
	readonly hasEtcd: boolean;
	readonly certificatesDir: string;
	readonly missingTools: readonly string[];
	/** The CAs that the node uses, that of the cluster first. A missing file has no `certificate`. */
	readonly authorities: readonly Pick<HostCertificate, 'path' | 'certificate' | 'pair' | 'fingerprint'>[];
	readonly server: HostCertificate['certificate'];
	/** That of kubelet.conf. */
	readonly kubelet: HostCertificate['certificate'];
	/** The name in the kubelet's current certificate. */
	readonly nodeName: string | undefined;
	readonly isReady: boolean;
	/** When the namespace kube-system was created. */
	readonly createdAt: string | undefined;
	/** Those of etcd and of the API server. They come from files, so they are also known while these are down. */
	readonly urls: readonly string[];
	/** The manifests that name admin.conf. */
	readonly usersOfAdmin: readonly string[];
	/** How long its static pods may take to shut down. */
	readonly graceSeconds: number;
}

export function readSurvey(
	facts: HostFacts,
	credentials: Pick<HostState, 'certificateFolders' | 'certificates' | 'kubeconfigs'>,
): Survey {
	const { certificates, kubeconfigs } = credentials;
	const pki = certificatesDirOf(credentials);
	const installation = findOtherInstallation(facts);
	const role = installation ? 'none' : roleOf(facts, pki);
	const isPlane = role === 'control-plane';
	const manifests = isPlane ? filesIn(facts, manifestFolder) : [];
	const hasEtcd = manifests.some(({ subject }) => subject === `${manifestFolder}/etcd.yaml`);
	const fileAt = (path: string | undefined) => certificates.find(each => each.path === path);
	const kubeconfig = (name: string) => kubeconfigs.find(({ path }) => path === `/etc/kubernetes/${name}.conf`);
	const tools = ['openssl', 'tar', 'systemctl', ...(isPlane ? ['kubeadm', 'kubectl'] : [])];
	const authorities = ['ca.crt', ...(isPlane ? ['front-proxy-ca.crt'] : []), ...(hasEtcd ? ['etcd/ca.crt'] : [])];
	return {
		hostname: facts.get('hostname')?.trim() ?? '',
		isRoot: facts.get('user')?.trim() === '0',
		installation,
		role,
		hasEtcd,
		certificatesDir: pki,
		missingTools: tools.filter(name => facts.ask('tool', name) === undefined),
		authorities: authorities
			.map(name => `${pki}/${name}`)
			.map(path => fileAt(path) ?? { path, pair: 'unknown' as const }),
		server: fileAt(`${pki}/apiserver.crt`)?.certificate,
		kubelet: fileAt(kubeconfig('kubelet')?.clientCertificate)?.certificate,
		nodeName: /CN=system:node:([^,]+)/.exec(fileAt(kubeletCertificate)?.certificate?.subject ?? '')?.[1],
		isReady: facts.get('ready') !== undefined,
		createdAt: facts.get('ready')?.trim() || undefined,
		urls: isPlane ? urlsOf(facts, kubeconfig('admin')?.server) : [],
		usersOfAdmin: manifests.filter(({ text }) => text.includes('admin.conf')).map(({ subject }) => subject),
		graceSeconds: readGraceSeconds(manifests.map(({ text }) => text)),
	};
}

/** Empty if the manifest with the usual name is missing. */
export function readStaticPod(facts: HostFacts, name: string): HostComponent[] {
	const own = filesIn(facts, manifestFolder).filter(({ subject }) => subject === `${manifestFolder}/${name}.yaml`);
	return staticPodsOf(facts, own, '', false);
}

function urlsOf(facts: HostFacts, server: string | undefined): string[] {
	const [api, etcd] = ['kube-apiserver', 'etcd'].map(name => readStaticPod(facts, name)[0]?.flags);
	const ofEtcd = [api?.['etcd-servers'], etcd?.['advertise-client-urls'], etcd?.['initial-advertise-peer-urls']];
	return [facts.ask('api', 'own')?.trim(), server, ...ofEtcd].flatMap(list => list?.split(',') ?? []);
}

function findOtherInstallation(facts: HostFacts): Installation | undefined {
	const layout = detectLayout(facts, undefined);
	const distribution = distributionOf(facts, layout);
	if (distribution === undefined || distribution === 'openshift') {
		return distribution && { kind: distribution };
	}
	const usual = defaultRancher(distribution);
	return { ...usual, unit: layout.rancher?.unit?.name.replace(/\.service$/, '') ?? usual.unit };
}

function roleOf(facts: HostFacts, pki: string): Survey['role'] {
	const [isNode, hasManifest, hasCertificate] = [
		'/etc/kubernetes/kubelet.conf',
		`${manifestFolder}/kube-apiserver.yaml`,
		`${pki}/apiserver.crt`,
	].map(path => foundAt(facts, path) !== 'nothing');
	if (!isNode) {
		return 'none';
	}
	if (hasManifest) {
		return 'control-plane';
	}
	return hasCertificate ? 'no-manifest' : 'worker';
}

export function isControlPlane({ role }: SurveyedNode): boolean {
	return role === 'control-plane';
}

/** A certificate that cannot be read counts as expired. */
export function isUnusable({ now }: SurveyedNode, certificate: HostCertificate['certificate']): boolean {
	return certificate === undefined || hasExpired(certificate, now);
}

export function needsKubeletRenewal(node: SurveyedNode): boolean {
	return isUnusable(node, node.kubelet);
}

/** Prints the host name and the fingerprint of the cluster's CA, like `identityOf`. `$1`: `certificatesDir`. */
export const printIdentity = `echo "$(uname -n) $(openssl x509 -in "$1/ca.crt" -noout -fingerprint -sha256 | cut -d= -f2 | tr -d : | tr A-F a-f)"`;

export function identityOf(node: SurveyedNode): string {
	return `${node.hostname} ${fingerprintOf(node)}`;
}

/** The start of the fingerprint of the CA, because the ID of etcd is not known while it is down. */
export function clusterOf(node: SurveyedNode): string {
	return fingerprintOf(node).slice(0, 16);
}

function fingerprintOf({ authorities: [authority] }: SurveyedNode): string {
	return authority?.fingerprint?.replaceAll(':', '').toLowerCase() ?? '';
}
