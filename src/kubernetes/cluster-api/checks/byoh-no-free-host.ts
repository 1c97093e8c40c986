import { check } from '../../../engine/check.ts';
import { byohObjects, failing } from '../checks.ts';
import { labelsOf } from '../../analysis/nodes.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { selects } from '../../analysis/selectors.ts';
import { fieldOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** The controller uses any free host with matching labels, and reports only severity Info if there is none. */
export default check({
	id: 'cluster-api/byoh-no-free-host',
	title: 'No BYOH host is available for a Machine',
	remedy: 'Register a host, or set the labels of a host to match the selector.',
	severity: 'warning',
	symptomOf: ['blocked'],
	needs: ['byoMachines', 'byoHosts'],
	*run({ byoMachines, byoHosts }) {
		const free = byoHosts.objects.filter(
			host =>
				!('cluster.x-k8s.io/cluster-name' in labelsOf(host)) && fieldOf(host, 'status', 'machineRef') === undefined,
		);
		for (const machine of yield* byohObjects(byoMachines)) {
			const ready = failing(machine, 'BYOHostReady');
			if (ready?.reason === 'BYOHostsUnavailable') {
				const fitting = free.filter(host => selects(fieldOf(machine, 'spec', 'selector'), labelsOf(host)));
				yield problemWith(
					machine,
					t(
						'No host is assigned to {0}: {1} of {2} free hosts match its selector.',
						called(machine),
						fitting.length,
						free.length,
					),
					{
						condition: ready,
						severity: fitting.length === 0 ? 'error' : 'warning',
					},
				);
			}
		}
	},
});
