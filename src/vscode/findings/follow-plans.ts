import type { Run } from '../../app/diagnosis.ts';
import { messageOf } from '../../base/errors.ts';
import { seenCluster } from '../../model/cluster-identity.ts';
import type { PlanRun } from '../../model/course.ts';
import { readPlanRuns } from '../../operations/run/plan-history.ts';
import type { Log } from '../log.ts';

/**
 * Returns a function for each poll of one cluster. It gives the plans that were last read from the journals, and reads them
 * again in the background, so that a slow disk delays no poll.
 */
export function followPlans(name: string, log: Pick<Log, 'failure'>): (run: Run) => readonly PlanRun[] | undefined {
	let plans: readonly PlanRun[] | undefined;
	let clusterId = '';
	let isReading = false;
	let logged: string | undefined;
	const logOnce = (error: unknown) => {
		if (logged !== messageOf(error)) {
			logged = messageOf(error);
			log.failure(error);
		}
	};
	return ({ collected, report }) => {
		const seen = seenCluster(collected.facts, report.members, clusterId);
		clusterId = seen.clusterId;
		if (!isReading) {
			isReading = true;
			void readPlanRuns({ ...seen, name })
				.then(read => void (plans = read), logOnce)
				.finally(() => void (isReading = false));
		}
		return plans;
	};
}
