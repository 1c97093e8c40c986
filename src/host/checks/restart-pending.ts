import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { kubeconfigOf } from '../analysis/certificates.ts';
import { findOutdatedFiles } from '../analysis/changes.ts';
import { hostCheck } from '../analysis/fault.ts';

/** A renewal or an upgrade restarts the components within this time. Quorum default. */
const maintenanceMs = 120_000;

/** A process reads its kubeconfig and its configuration only at its start. After a renewal, it fails when the old certificate expires. */
export default hostCheck({
	id: 'host/restart-pending',
	title: 'Component has not been restarted after a change',
	remedy: 'Check the changed file, then restart the component, on one node at a time.',
	severity: 'info',
	layer: 'setup',
	reads: ['files', 'certificates'],
	*faults({ name, state }) {
		for (const one of state.components) {
			const files = findOutdatedFiles(one, state).filter(({ modifiedAt }) => state.now - modifiedAt > maintenanceMs);
			if (files.length > 0) {
				const paths = namesOf(files.map(({ path }) => path));
				const isRenewed = files.some(({ path }) => path === kubeconfigOf(one, state)?.path);
				yield {
					message: t(
						'{0} on {1} started before {2} changed, and still uses the former content.',
						one.component,
						name,
						paths,
					),
					component: one,
					severity: isRenewed && one.supervisor === 'static-pod' ? 'warning' : 'info',
				};
			}
		}
	},
});
