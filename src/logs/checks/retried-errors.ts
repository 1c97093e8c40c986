import { check } from '../../engine/check.ts';
import { groupInWords, readable } from '../log-check.ts';
import { persistentCount } from '../log-tally.ts';

const mostGroups = 5;

/** Components of Kubernetes try again after most errors, so they keep running while nothing works. */
export default check({
	id: 'log/retried-errors',
	title: 'Component retries after errors',
	remedy: 'The component tries again. If the error continues, check the object, file or address that it names.',
	severity: 'warning',
	needs: ['logs'],
	*run({ logs }) {
		for (const log of yield* readable(logs)) {
			for (const group of log.retriedErrors?.slice(0, mostGroups) ?? []) {
				yield {
					message: groupInWords(log, group),
					subject: { kind: 'file', document: log.document },
					severity: group.count >= persistentCount ? 'warning' : 'info',
				};
			}
		}
	},
});
