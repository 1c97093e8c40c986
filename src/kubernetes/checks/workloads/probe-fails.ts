import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { findSuspects } from '../../analysis/applications/container-fault.ts';
import { findProbeFault } from '../../analysis/applications/probe-faults.ts';
import { perWorkload } from '../../analysis/workloads/workloads.ts';

/** The probe keeps restarting the container, or does not fit its port, protocol or path, so that waiting does not help. */
export default check({
	id: 'kubernetes/probe-fails',
	title: 'Container probe keeps failing',
	remedy: 'Make the port, protocol, path and timing of the probe fit the application.',
	severity: 'error',
	symptomOf: ['nodeDown', 'dependent'],
	needs: ['pods', 'now'],
	uses: ['kubeEvents'],
	acceptsPartial: true,
	*run(facts) {
		const sights = findSuspects(facts).flatMap(suspect => {
			const fault = findProbeFault(suspect, facts);
			const container = suspect.status.name;
			return fault?.isLasting
				? [
						{
							pod: suspect.pod,
							key: `${container} ${fault.probe}`,
							data: { container, probe: fault.probe },
							detail: t('the {0} of container {1} fails: {2}', fault.probe, container, fault.detail),
						},
					]
				: [];
		});
		for (const { about, label, detail } of perWorkload(sights)) {
			yield { message: t('{0}: {1}', label, detail), ...about };
		}
	},
});
