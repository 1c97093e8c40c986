import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { expiredAuthorityAdvice, workerAdvice } from '../../host/renewal.ts';
import { kubeletCertificate } from '../../host/renewal-scripts.ts';
import { validFrom } from '../../model/certificate-age.ts';
import { inWords } from '../../procedures/in-words.ts';
import { renewCertificates } from '../../procedures/renew-certificates.ts';
import { clusterOf, isControlPlane, isUnusable, needsKubeletRenewal, type SurveyedNode } from './survey.ts';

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
	const {
		role,
		authorities,
		now,
		missingTools: [tool],
	} = node;
	if (node.installation) {
		return inWords(renewCertificates(node.installation, { component: 'kubelet', name: node.hostname }));
	}
	if (!node.isRoot) {
		return forFrontEnd({
			commandLine: t('Run this command as root on a node, or name the nodes with --ssh.'),
			editor: t('Log in as root, or as a user who can run sudo.'),
		});
	}
	if (role === 'none') {
		return forFrontEnd({
			commandLine: t(
				'This is not a node of kubeadm: /etc/kubernetes/kubelet.conf is missing. Name the nodes with --ssh.',
			),
			editor: t('This is not a node of kubeadm: /etc/kubernetes/kubelet.conf is missing.'),
		});
	}
	if (role === 'no-manifest') {
		return t('/etc/kubernetes/manifests/kube-apiserver.yaml is missing. Restore it first.');
	}
	if (tool !== undefined) {
		return t('{0} was not found. Install it, or add it to the PATH of root.', tool);
	}
	if (clusterOf(node) === '') {
		return t('{0} cannot be read. Copy it from another node.', `${node.certificatesDir}/ca.crt`);
	}
	if (Math.abs(node.clockOffsetMs) > maxOffsetMs) {
		const minutes = Math.round(Math.abs(node.clockOffsetMs) / 60_000);
		return t('Its clock differs from that of this machine by {0} min. Correct the wrong clock first.', minutes);
	}
	const issued = [authorities[0]?.certificate, node.server, node.kubelet];
	if (issued.some(each => each && validFrom(each) > now + maxOffsetMs)) {
		return t('Its clock is earlier than the start of its certificates. Correct the clock first.');
	}
	const expired = authorities.find(({ certificate }) => isUnusable(node, certificate));
	if (expired) {
		return expiredAuthorityAdvice(expired.path);
	}
	const keyless = authorities.find(({ pair }) => pair !== 'matches');
	if (keyless && isControlPlane(node)) {
		return t(
			'{0} is missing or does not belong to its CA. Copy it from another control-plane node, or have your external CA issue the certificates.',
			keyless.path.replace(/crt$/, 'key'),
		);
	}
	return needsKubeletRenewal(node) && node.nodeName === undefined
		? t('{0} is missing or invalid. Restore it, or join the node again.', kubeletCertificate)
		: undefined;
}

function obstacleAmong(node: SurveyedNode, nodes: readonly SurveyedNode[]): string | undefined {
	const [first = node] = nodes;
	if (clusterOf(node) !== clusterOf(first)) {
		return t('Its CA differs from that of {0}. Name only nodes of one cluster.', first.host.name);
	}
	if (nodes.some(other => other !== node && other.host.name === node.host.name)) {
		return t('This host is named twice.');
	}
	return needsKubeletRenewal(node) && !nodes.some(isControlPlane) ? workerAdvice(node.host.name) : undefined;
}
