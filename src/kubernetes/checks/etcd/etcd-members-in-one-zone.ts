import { check } from '../../../engine/check.ts';
import { labelsOf } from '../../analysis/nodes.ts';
import { controlPlanePods, nodeNameOf } from '../../analysis/pods.ts';
import { t } from '../../../base/localize.ts';

const zoneLabel = 'topology.kubernetes.io/zone';

/** If a zone contains a majority of the members, its failure stops etcd. */
export default check({
	id: 'kubernetes/etcd-members-in-one-zone',
	title: 'Most etcd members are in one zone',
	remedy: 'Spread the control plane nodes across three zones.',
	severity: 'warning',
	needs: ['nodes', 'pods'],
	acceptsPartial: 'kube-system',
	*run({ nodes, pods }) {
		const homes = new Set(controlPlanePods(pods.objects, 'etcd').map(nodeNameOf));
		const zones = nodes.objects
			.filter(({ metadata }) => homes.has(metadata.name))
			.map(node => labelsOf(node)[zoneLabel]);
		const known = new Set(nodes.objects.map(node => labelsOf(node)[zoneLabel]).filter(zone => zone !== undefined));
		// With fewer than three zones this cannot be avoided.
		if (zones.length < 3 || zones.includes(undefined) || known.size < 3) {
			yield { notApplicable: t('There are fewer than three etcd members or zones, or a node has no zone label.') };
			return;
		}
		for (const [zone = '', members] of Map.groupBy(zones, each => each)) {
			if (members.length > zones.length / 2) {
				yield {
					message: t('{0} of {1} etcd {1|member|members} {0|is|are} in zone {2}.', members.length, zones.length, zone),
					subject: { kind: 'cluster' },
				};
			}
		}
	},
});
