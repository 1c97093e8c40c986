import { canonicalHost } from '../../../base/hosts.ts';
import { t } from '../../../base/localize.ts';
import { allNamesOf } from '../../../base/name-list.ts';
import { itemsOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import type { ServingAction } from '../../rollout/serving-step.ts';
import type { LiveObjects } from '../kubernetes/live-objects.ts';

export const requestKind = { apiVersion: 'certificates.k8s.io/v1', kind: 'CertificateSigningRequest' } as const;

/** A kubelet asks for "key encipherment" only with an RSA key. */
const allowedUsages = ['digital signature', 'key encipherment', 'server auth'];

/** The requests for a serving certificate that were made with the credentials of this node, oldest first. */
export async function listServingRequests(node: string, live: LiveObjects): Promise<KubeObject[]> {
	const all = await live.list(requestKind, 'spec.signerName=kubernetes.io/kubelet-serving');
	return all
		.filter(request => textOf(request, 'spec', 'username') === `system:node:${node}`)
		.toSorted((a, b) => (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''));
}

/** Why a request of the node must not be approved. The API server has checked its signature. */
export async function findObjection(
	request: KubeObject,
	{ node, names }: Pick<ServingAction, 'node' | 'names'>,
): Promise<string | undefined> {
	if (!itemsOf(request, 'spec', 'groups').includes('system:nodes')) {
		return t('Its requester is not in the group system:nodes.');
	}
	const usages = itemsOf(request, 'spec', 'usages').map(String);
	if (!usages.includes('server auth') || usages.some(usage => !allowedUsages.includes(usage))) {
		return t('Its usages are not those of a server: {0}.', allNamesOf(usages));
	}
	const { x509 } = await import('../../../net/x509.ts');
	const pem = Buffer.from(textOf(request, 'spec', 'request') ?? '', 'base64').toString();
	// The API server reads only the first block.
	const blocks = x509.PemConverter.decode(pem);
	const [der] = blocks;
	if (!der || blocks.length > 1) {
		return t('It does not contain exactly one request.');
	}
	const { subject, extensions } = new x509.Pkcs10CertificateRequest(der);
	if (subject !== `O=system:nodes, CN=system:node:${node}`) {
		return t('Its subject is {0}.', JSON.stringify(subject));
	}
	const [only, ...more] = extensions;
	if (!(only instanceof x509.SubjectAlternativeNameExtension) || more.length > 0) {
		return t('It has no names, or asks for other extensions.');
	}
	const others = only.names.items
		.filter(({ type, value }) => (type !== 'dns' && type !== 'ip') || !names.includes(canonicalHost(value)))
		.map(({ value }) => JSON.stringify(value));
	return others.length > 0 ? t('It has names that the plan did not show: {0}.', allNamesOf(others)) : undefined;
}
