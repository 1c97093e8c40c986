import { check } from '../../../engine/check.ts';
import { clusterApiObjects } from '../checks.ts';
import { isFromTopology, ofSameCluster } from '../fleet.ts';
import { clusterNameOf } from '../objects.ts';
import { podLabelsOf } from '../../analysis/dependency-graph.ts';
import { isOlder } from '../../analysis/time.ts';
import { labelsOf } from '../../analysis/nodes.ts';
import { called, fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { selects } from '../../analysis/selectors.ts';
import { fieldOf, type KubeObject, type Listing } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Machines without a MachineHealthCheck are not replaced. Machines with two are replaced twice. */
export default check({
	id: 'cluster-api/health-check-selection',
	title: 'MachineHealthCheck selects no Machine or overlaps another',
	remedy: 'Change the selectors so that each Machine matches exactly one MachineHealthCheck.',
	severity: 'warning',
	needs: ['machineHealthChecks', 'machines', 'now'],
	uses: ['machineDeployments'],
	*run({ machineHealthChecks, machines, machineDeployments, now }) {
		const checks = yield* clusterApiObjects(machineHealthChecks);
		const selected = checks.map(check => ({
			check,
			own: ofSameCluster(machines, check).filter(machine =>
				selects(fieldOf(check, 'spec', 'selector'), labelsOf(machine)),
			),
		}));
		for (const { check, own } of selected) {
			const isNew = !isOlder(now, check.metadata.creationTimestamp, 60_000);
			if (own.length === 0 && !isNew && !selectsFutureMachines(check, machineDeployments)) {
				yield problemWith(check, t('{0} selects no Machines.', called(check)), {
					anchor: fieldAnchor(check, 'spec', 'selector'),
				});
			}
		}
		const byMachine = Map.groupBy(
			selected.flatMap(({ check, own }) => own.map(machine => ({ check, machine }))),
			({ machine }) => machine,
		);
		const doubled = [...byMachine].filter(([, checks]) => checks.length > 1);
		for (const [names, pairs] of Map.groupBy(doubled, ([, checks]) =>
			checks.map(({ check }) => check.metadata.name).join(', '),
		)) {
			const [first] = pairs;
			if (first) {
				yield problemWith(
					first[0],
					t(
						'{0} {0|Machine|Machines} {0|is|are} selected by more than one MachineHealthCheck: {1}.',
						pairs.length,
						names,
					),
				);
			}
		}
	},
});

/** A pool has no Machines while it is scaled to zero, or before its infrastructure is ready. */
function selectsFutureMachines(check: KubeObject, deployments: Listing | undefined): boolean {
	const pools = ofSameCluster(deployments, check).map(each => ({
		...podLabelsOf(each),
		'cluster.x-k8s.io/deployment-name': each.metadata.name,
	}));
	const cluster = { 'cluster.x-k8s.io/cluster-name': clusterNameOf(check) ?? '' };
	return (
		isFromTopology(check) ||
		[{ 'cluster.x-k8s.io/control-plane': '' }, ...pools].some(labels =>
			selects(fieldOf(check, 'spec', 'selector'), { ...labels, ...cluster }),
		)
	);
}
