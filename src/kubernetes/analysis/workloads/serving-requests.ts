import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import type { Proposed } from '../../../engine/candidate.ts';
import { kubectl, manual } from '../../../model/action.ts';
import type { Facts } from '../../../model/facts.ts';
import { itemsOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';

/** The requests of these nodes for a serving certificate that are neither approved nor denied, oldest first. */
export function findPendingRequests(nodes: readonly string[], facts: Partial<Facts>): KubeObject[] {
	const users = new Set(nodes.map(node => `system:node:${node}`));
	return (users.size > 0 ? (facts.certificateSigningRequests?.objects ?? []) : [])
		.filter(
			request =>
				textOf(request, 'spec', 'signerName') === 'kubernetes.io/kubelet-serving' &&
				users.has(textOf(request, 'spec', 'username') ?? '') &&
				itemsOf(request, 'status', 'conditions').length === 0,
		)
		.sort((a, b) => (a.metadata.creationTimestamp ?? '').localeCompare(b.metadata.creationTimestamp ?? ''));
}

/** A kubelet waits only for its last request. */
export function adviseApproval(pending: readonly KubeObject[]): Pick<Proposed, 'evidence' | 'action'> | undefined {
	const last = new Map(pending.map(request => [textOf(request, 'spec', 'username'), request.metadata.name]));
	const names = [...last.values()].sort();
	const check = t('Check that each request has only the names and addresses of the node that made it.');
	const approve = t(
		'Approve the requests that you have checked. Kubernetes does not approve them by itself, also not at a renewal.',
	);
	return names.length === 0
		? undefined
		: {
				evidence: [t('The CertificateSigningRequest {0} has not been approved.', namesOf(names))],
				action: [
					manual(check, { calls: [kubectl('describe', 'csr', ...names)] }),
					manual(approve, { calls: [kubectl('certificate', 'approve', ...names)] }),
				],
			};
}
