import { check } from '../../engine/check.ts';
import { readable, reportGroup } from '../log-check.ts';
import { persistentCount } from '../tally/log-groups.ts';

const maxGroups = 5;

/** Components of Kubernetes log temporary and lasting errors alike, and can keep running while nothing works. */
export default check({
	id: 'log/retried-errors',
	title: 'Component logs errors',
	remedy: 'Check whether the error continues. If it does, check the object, file or address that it names.',
	severity: 'warning',
	needs: ['logs'],
	*run({ logs }) {
		for (const log of yield* readable(logs)) {
			for (const group of log.retriedErrors?.slice(0, maxGroups) ?? []) {
				yield {
					...reportGroup(log, group),
					severity: group.count >= persistentCount ? 'warning' : 'info',
				};
			}
		}
	},
});
