import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { expiredAuthorityAdvice, rancherAdvice, workerAdvice } from '../../host/renewal.ts';
import { apiAddress, apiIsReady, kubeletCertificate, readCertificate } from '../../host/renewal-scripts.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import { sh } from '../recovery/host-script.ts';

/** What a renewal needs to know about a node. */
export interface SurveyedNode {
	readonly host: SshHost;
	/** Its clock minus that of this machine. */
	readonly clockOffsetMs: number;
	/** The values of `surveyScript` by name. */
	readonly facts: ReadonlyMap<string, readonly string[]>;
}

/** Prints the host name and the fingerprint of the cluster's CA. */
export const printIdentity =
	'echo "$(uname -n) $(openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -fingerprint -sha256 | cut -d= -f2 | tr -d : | tr A-F a-f)"';

/** Prints when the namespace kube-system was created. */
const printCreationTime = `${apiAddress}
kubectl --kubeconfig=admin.conf --server="https://$api" --tls-server-name=kubernetes --request-timeout=5s get namespace kube-system -o 'jsonpath={.metadata.creationTimestamp}' 2>/dev/null`;

/** Prints the URLs of etcd and of the API server from files, so also while they are down. */
const printUrls = `${apiAddress}
echo "https://$api"; sed -n 's/^ *server: *//p' admin.conf
flag kube-apiserver etcd-servers; flag etcd advertise-client-urls; flag etcd initial-advertise-peer-urls`;

/** Only reads. Prints lines of `name=value`. */
export const surveyScript = sh(`
echo "now=$(date +%s)"
echo "user=$(id -u)"
for d in k3s rke2; do [ ! -d /var/lib/rancher/$d/agent ] || echo "rancher=$d"; done
cd /etc/kubernetes 2>/dev/null && [ -e kubelet.conf ] || exit 0
${readCertificate}
echo "identity=$(${printIdentity})"
tools="openssl tar systemctl" authorities=pki/ca
if [ -e manifests/kube-apiserver.yaml ]; then
	echo "role=control-plane"
	tools="$tools kubeadm kubectl timeout" authorities="pki/ca pki/front-proxy-ca"
	[ ! -e manifests/etcd.yaml ] || authorities="$authorities pki/etcd/ca"
	for a in $authorities; do
		key=$(openssl pkey -in $a.key -passin pass: -pubout 2>/dev/null)
		[ -n "$key" ] && [ "$key" = "$(openssl x509 -in $a.crt -noout -pubkey)" ] || echo "no-key=$PWD/$a.key"
	done
	(${apiIsReady}) >/dev/null 2>&1 && echo "ready=yes" && echo "created=$(${printCreationTime})"
	(${printUrls}) 2>/dev/null | tr , '\\n' | sed 's/^/url=/'
	grep -ls 'admin\\.conf' manifests/* | sed "s#^#uses-admin=$PWD/#"
elif [ -e pki/apiserver.crt ]; then echo "role=no-manifest"
else echo "role=worker"; fi
for tool in $tools; do command -v $tool >/dev/null || echo "no-tool=$tool"; done
for a in $authorities; do
	openssl x509 -in $a.crt -noout -checkend 0 >/dev/null 2>&1 || echo "expired-ca=$PWD/$a.crt"
done
for c in pki/ca.crt pki/apiserver.crt kubelet.conf; do pem $c | openssl x509 -noout -startdate 2>/dev/null; done
if ! pem kubelet.conf | openssl x509 -noout -checkend 0 >/dev/null 2>&1; then
	echo "kubelet=$(openssl x509 -in ${kubeletCertificate} -noout -subject -nameopt RFC2253 | sed -n 's/.*CN=system:node:\\([^,]*\\).*/\\1/p')"
fi
`);

/** `askedAt`: the time on this machine when the script started. */
export function parseSurvey(host: SshHost, output: string, askedAt: number): SurveyedNode {
	const facts = new Map<string, string[]>();
	for (const line of output.split('\n')) {
		const [name = '', ...value] = line.split('=');
		facts.set(name, [...(facts.get(name) ?? []), value.join('=')]);
	}
	return { host, facts, clockOffsetMs: Number(facts.get('now')?.[0]) * 1000 - askedAt };
}

export function factOf({ facts }: SurveyedNode, name: string): string | undefined {
	return facts.get(name)?.[0];
}

export function isControlPlane(node: SurveyedNode): boolean {
	return factOf(node, 'role') === 'control-plane';
}

/** The start of the fingerprint of the CA, because the ID of etcd is not known while it is down. */
export function clusterOf(node: SurveyedNode): string {
	return factOf(node, 'identity')?.split(' ')[1]?.slice(0, 16) ?? '';
}

/** kubeadm dates a certificate back by this time. Source: `CertificateBackdate` in its constants. */
const maxOffsetMs = 5 * 60_000;

/** Throws `ExpectedError` with what to do if a renewal would fail or do harm. */
export function demandRenewable(nodes: readonly SurveyedNode[]): void {
	for (const node of nodes) {
		const obstacle = obstacleOn(node) ?? obstacleAmong(node, nodes);
		if (obstacle !== undefined) {
			throw new ExpectedError(`${node.host.name}: ${obstacle} ${t('No changes were made.')}`);
		}
	}
}

function obstacleOn(node: SurveyedNode): string | undefined {
	const [role, rancher, tool, key, authority] = ['role', 'rancher', 'no-tool', 'no-key', 'expired-ca'].map(name =>
		factOf(node, name),
	);
	const now = Number(factOf(node, 'now')) * 1000;
	if (role === undefined && (rancher === 'k3s' || rancher === 'rke2')) {
		return rancherAdvice(rancher);
	}
	if (factOf(node, 'user') !== '0') {
		return t('Run this command as root on a node, or name the nodes with --ssh.');
	}
	if (role === undefined) {
		return t('This is not a node of kubeadm: /etc/kubernetes/kubelet.conf is missing. Name the nodes with --ssh.');
	}
	if (role === 'no-manifest') {
		return t('/etc/kubernetes/manifests/kube-apiserver.yaml is missing. Restore it first.');
	}
	if (tool !== undefined) {
		return t('{0} was not found. Install it, or add it to the PATH of root.', tool);
	}
	if (clusterOf(node) === '') {
		return t('/etc/kubernetes/pki/ca.crt cannot be read. Copy it from another node.');
	}
	if (Math.abs(node.clockOffsetMs) > maxOffsetMs) {
		const minutes = Math.round(Math.abs(node.clockOffsetMs) / 60_000);
		return t('Its clock differs from that of this machine by {0} min. Correct the wrong clock first.', minutes);
	}
	if (node.facts.get('notBefore')?.some(date => Date.parse(date) > now + maxOffsetMs)) {
		return t('Its clock is earlier than the start of its certificates. Correct the clock first.');
	}
	if (authority !== undefined) {
		return expiredAuthorityAdvice(authority);
	}
	if (key !== undefined) {
		return t(
			'{0} is missing or does not belong to its CA. Copy it from another control-plane node, or have your external CA issue the certificates.',
			key,
		);
	}
	return factOf(node, 'kubelet') === ''
		? t('{0} is missing or invalid. Restore it, or join the node again.', kubeletCertificate)
		: undefined;
}

function obstacleAmong(node: SurveyedNode, nodes: readonly SurveyedNode[]): string | undefined {
	const [first = node] = nodes;
	if (clusterOf(node) !== clusterOf(first)) {
		return t('It has another CA than {0}. Name the nodes of one cluster.', first.host.name);
	}
	if (nodes.some(other => other !== node && other.host.name === node.host.name)) {
		return t('This host is named twice.');
	}
	return factOf(node, 'kubelet') !== undefined && !nodes.some(isControlPlane)
		? workerAdvice(node.host.name)
		: undefined;
}
