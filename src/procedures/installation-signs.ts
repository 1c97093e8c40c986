import type { ShownDistribution } from '../model/log-facts.ts';
import type { Certificate } from '../model/values.ts';

/**
 * Programs, paths and versions that only one installation has. RKE2 also has `/run/k3s` and modules with the suffix `-k3s1`, and
 * Talos and OpenShift also have `/etc/kubernetes`, so these show nothing. Neither do `hyperkube` and `/etc/kubernetes/cni/net.d`,
 * which OpenShift shares with others, a name such as `k3s-agent`, which a host can have, `oc`, which works with any cluster, and an
 * address before each line, which pdsh prints like talosctl.
 */
const signs: readonly (readonly [ShownDistribution, RegExp])[] = [
	[
		'rke2',
		/\brke2(?:\[\d+\]:|-(?:server|agent)(?:\.service|-load-balancer)| (?:server|agent|v\d|is up))|\b(?:system|journal)ctl [\w =-]{0,60}\brke2-(?:server|agent)(?![\w-])|(?:rancher\/|\/v1-)rke2\b|\d[+-]rke2r\d/,
	],
	[
		'k3s',
		/\bk3s(?:\[\d+\]:|(?:-agent)?\.service|-agent-load-balancer| (?:server|agent|kubectl|v\d|is up))|\b(?:system|journal)ctl [\w =-]{0,60}\bk3s-agent(?![\w-])|(?:(?:lib|etc)\/rancher\/|\/v1-)k3s\b|\d\+k3s\d/,
	],
	[
		'talos',
		/\[talos\] |\btalosctl |(?<![\w.-])\/system\/secrets\/(?:etcd|kubernetes)\/|\bTalos \(v\d|^NODE +SERVICE +STATE +HEALTH|^\d{1,3}(?:\.\d{1,3}){3}: (?:kern|user): +\w+: \[/,
	],
	[
		'openshift',
		/\b(?:bootkube\.sh|approve-csr\.sh|kubenswrapper|origin-node|atomic-openshift-node)\[|\/static-pod-(?:resources|certs)\/|\/opt\/openshift\/(?:auth|tls|manifests|openshift)\/|\bopenshift-(?:etcd|kube-apiserver|machine-config-operator|install|release-dev)\b|\/\/api-int\.[\w.-]{1,250}:(?:6443|22623)\b/,
	],
	[
		'kubeadm',
		/\bkubeadm(?:-flags\.env|\.conf| (?:init|join|upgrade|certs) )|\/etc\/kubernetes\/pki\/(?:etcd\/(?:ca|server|peer|healthcheck-client)|apiserver(?:-(?:etcd|kubelet)-client)?)\.(?:crt|key)\b/,
	],
	['etcd', /(?<![\w.-])etcd\.service(?!\.?\w)/],
];

/** The CAs that these create for etcd. Only those from the script for custom CAs tell K3s and RKE2 apart. */
const authorities = [
	['k3s', /\bCN=k3s-etcd-(?:server|peer)-ca@\d/],
	['rke2', /\bCN=rke2-etcd-(?:server|peer)-ca@\d/],
	['rancher', /\bCN=etcd-(?:server|peer)-ca@\d/],
	['openshift', /\bopenshift(?:-etcd_|, CN=)etcd-signer\b/],
] as const;

type Names = Pick<Certificate, 'subject' | 'issuer'>;

/**
 * Whose CA has issued these certificates. Those of the members go before the user's own, which can be for another cluster. The CA of
 * Talos is `O=etcd`, but so is each certificate of `--auto-tls`, so it counts only with the client certificate of Talos.
 */
export function distributionOfCertificates(
	ofMembers: readonly Names[],
	own: readonly Names[],
): (typeof authorities)[number][0] | 'talos' | undefined {
	const issued = ofMembers.length > 0 ? ofMembers : own;
	const isOfTalos =
		own.some(({ subject, issuer }) => subject === 'CN=talos' && issuer === 'O=etcd') &&
		issued.some(({ subject, issuer }) => issuer === 'O=etcd' && subject !== issuer);
	return isOfTalos ? 'talos' : authorities.find(([, sign]) => issued.some(({ issuer }) => sign.test(issuer)))?.[0];
}

const longestText = 2000;

/** The unit in a message of systemd, in a command or as the name of the file, and the first line of a start. Hosts have such names too. */
const roleSigns = {
	agent:
		/\b(?:k3s|rke2)-agent\.service|(?:-[a-z]{0,4}u |--unit[= ]|\bstatus )(?:k3s|rke2)-agent(?![\w-])|(?:^|[/\\])(?:k3s|rke2)-agent(?:\.log|\.txt)?$|Starting (?:k3s|rke2) agent v\d|Kubernetes Engine v2 \(agent\)/,
	server:
		/\b(?:k3s|rke2-server)\.service|(?:-[a-z]{0,4}u |--unit[= ]|\bstatus )(?:k3s|rke2-server)(?![\w-])|Starting (?:k3s|rke2) v\d|(?:k3s|rke2) is up and running|Kubernetes Engine v2 \(server\)/,
};

/** Whether these lines or paths of K3s or RKE2 show an agent, and no server. */
export function showsAgent(texts: readonly string[]): boolean {
	const shows = (sign: RegExp): boolean => texts.some(text => sign.test(text.slice(0, longestText)));
	return shows(roleSigns.agent) && !shows(roleSigns.server);
}

/** A unit or a program that the host does not have. The commands that name it are then no sign. */
const missing =
	/\bUnit ([\w-]+)\.service (?:could not be found|not found|not loaded)|\b(k3s|rke2|talosctl|kubeadm): (?:command )?not found/;

/** The distribution that most of these lines or paths show. */
export function distributionIn(texts: readonly string[]): ShownDistribution | undefined {
	const heads = texts.map(text => text.slice(0, longestText));
	const absent = new Set(heads.flatMap(text => missing.exec(text)?.slice(1).find(Boolean) ?? []));
	const isSign = (found: RegExpExecArray | null): boolean =>
		found !== null && !found[0].split(/[ .=]/).some(word => absent.has(word));
	const counts = signs.map(([name, sign]) => ({ name, count: heads.filter(text => isSign(sign.exec(text))).length }));
	const [most] = counts.sort((a, b) => b.count - a.count);
	return most?.count ? most.name : undefined;
}
