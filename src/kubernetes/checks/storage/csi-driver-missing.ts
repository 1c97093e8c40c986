import { check } from '../../../engine/check.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { itemsOf, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** The node cannot mount or unmount volumes of this driver. */
export default check({
	id: 'kubernetes/csi-driver-missing',
	title: 'Node lacks a CSI driver that its volumes need',
	remedy: 'Check the pod of the CSI driver on that node.',
	severity: 'error',
	symptomOf: ['dependent'],
	needs: ['csiNodes', 'volumeAttachments', 'nodes'],
	*run({ csiNodes, volumeAttachments, nodes }) {
		const drivers = new Map(
			csiNodes.objects.map(node => [
				node.metadata.name,
				new Set(itemsOf(node, 'spec', 'drivers').map(driver => textOf(driver, 'name'))),
			]),
		);
		for (const [nodeName, attachments] of Map.groupBy(
			volumeAttachments.objects,
			each => textOf(each, 'spec', 'nodeName') ?? '',
		)) {
			const node = nodes.objects.find(({ metadata }) => metadata.name === nodeName);
			const lost = new Set(
				attachments.map(each => textOf(each, 'spec', 'attacher')).filter(name => !drivers.get(nodeName)?.has(name)),
			);
			if (node && lost.size > 0) {
				yield problemWith(
					node,
					t('{0} has volumes that need {1}, which is not registered on the node.', called(node), [...lost].join(', ')),
				);
			}
		}
	},
});
