import { check } from '../../../engine/check.ts';
import { isControlPlane, labelsOf } from '../../analysis/nodes.ts';
import { isRenewedWithin } from '../../analysis/leases.ts';
import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { diagnoseNodes } from '../../../procedures/diagnose-node.ts';
import { inWords } from '../../../procedures/in-words.ts';
import { onNode } from '../../../procedures/node-remedies.ts';

/** Clients do not notice while another API server is available, but the next failure is an outage. */
export default check({
	id: 'kubernetes/api-server-missing',
	title: 'API server is missing on a control plane node',
	remedy: onNode(
		'Run `quorum diagnose` as root on that node, or `quorum diagnose --ssh HOST` from another machine. It checks the node from the disk up.',
	),
	severity: 'error',
	symptomOf: ['nodeDown'],
	needs: ['leases', 'nodes', 'now'],
	acceptsPartial: 'kube-system',
	params: {
		staleSeconds: {
			default: 120,
			unit: 'seconds',
			description: 'Time without renewal after which the identity lease of an API server is stale',
			source: 'Twelve missed renewals; an API server renews its lease every 10 s',
		},
	},
	*run({ leases, nodes, now }, { staleSeconds }, at) {
		const identities = leases.objects.filter(
			lease =>
				lease.metadata.namespace === 'kube-system' &&
				labelsOf(lease)['apiserver.kubernetes.io/identity'] === 'kube-apiserver',
		);
		const controlPlane = nodes.objects.filter(isControlPlane);
		if (identities.length === 0 || controlPlane.length === 0) {
			yield { notApplicable: t('No API server leases or no control plane nodes found.') };
			return;
		}
		const alive = identities.filter(lease => isRenewedWithin(leases, lease, now, staleSeconds * 1000));
		if (alive.length < controlPlane.length) {
			const hosts = alive.map(lease => labelsOf(lease)['kubernetes.io/hostname']?.toLowerCase());
			const missing = controlPlane.map(({ metadata }) => metadata.name).filter(name => !hosts.includes(name));
			const counts = [alive.length, controlPlane.length] as const;
			// Nodes can have other names than their hosts.
			if (missing.length !== controlPlane.length - alive.length) {
				yield { message: t('Only {0} of {1} API servers renew their lease.', ...counts), subject: { kind: 'cluster' } };
				return;
			}
			const targets = missing.map(name => ({ component: 'kube-apiserver', name }));
			yield {
				message: t('Only {0} of {1} API servers renew their lease (missing: {2}).', ...counts, namesOf(missing)),
				subject: { kind: 'cluster' },
				remedy: inWords(diagnoseNodes(at, targets)),
			};
		}
	},
});
