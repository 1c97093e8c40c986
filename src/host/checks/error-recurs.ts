import { brokenOn } from '../analysis/condition.ts';
import { hostCheck } from '../analysis/fault.ts';
import { quoteLastingErrors, reportOngoingErrors } from '../analysis/logged-faults.ts';

/** A health check covers little of what a component does. An error that it keeps logging shows what else fails. */
export default hostCheck({
	id: 'host/error-recurs',
	title: 'Recurring error in the log',
	remedy: 'Read the end of its log, and fix what the error says.',
	severity: 'warning',
	layer: 'workloads',
	reads: ['logs'],
	// The other components log the effects of one that is broken, also those of other hosts.
	faults: (machine, _params, all) => [
		...(brokenOn(machine.state).length > 0 ? [] : reportOngoingErrors(machine, 'fault')),
		...(all.some(({ state }) => brokenOn(state).length > 0) ? [] : quoteLastingErrors(machine)),
	],
});
