import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { utcTime } from '../../base/utc-time.ts';
import { hostCheck } from '../analysis/fault.ts';
import type { Machine } from '../analysis/machine.ts';

/** A node puts back a change that its plan has not confirmed. If Quorum was killed after a repair, the fault then returns. */
export default hostCheck({
	id: 'host/change-unconfirmed',
	title: 'Node is about to put back a change',
	remedy:
		'If that plan is no longer running, run `quorum fix` on the machine that started it. It checks the change, and confirms it or puts it back.',
	severity: 'warning',
	layer: 'setup',
	reads: [],
	faults: machine => describeTimers(machine).map(message => ({ message })),
});

export function describeTimers({ name, state }: Machine): string[] {
	return (state.timers ?? []).map(({ planId, firesAt }) =>
		t(
			'Plan {0} has changed {1} and has not confirmed that. The timer on the node runs out in {2}, at {3}.',
			planId,
			name,
			formatRoughly(firesAt - state.now),
			utcTime(firesAt),
		),
	);
}
