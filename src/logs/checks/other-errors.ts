import { check } from '../../engine/check.ts';
import { t } from '../../base/localize.ts';
import { readable, reportGroup } from '../log-check.ts';
import { nameOfLog } from '../log-name.ts';

const maxGroups = 10;

/** Reports errors that match no known line. */
export default check({
	id: 'log/other-errors',
	title: 'Other errors in the log',
	remedy: 'Read the log lines, and search for their text in the issue tracker of the program.',
	severity: 'warning',
	isCatchAll: true,
	needs: ['logs'],
	*run({ logs }) {
		for (const log of yield* readable(logs)) {
			const fatalFirst = log.otherErrors.toSorted((a, b) => Number(b.isFatal === true) - Number(a.isFatal === true));
			for (const group of fatalFirst.slice(0, maxGroups)) {
				yield {
					...reportGroup(log, group),
					...(group.isFatal && {
						severity: group.isBeforeStart ? 'info' : 'error',
						remedy: t(
							'The process ended with this error. Read the lines before it, and search for its text in the issue tracker of the component.',
						),
					}),
				};
			}
			if (log.otherErrors.length > maxGroups) {
				yield {
					message: t(
						'{0}: {1} more {1|type|types} of errors.',
						nameOfLog(log.document),
						log.otherErrors.length - maxGroups,
					),
					subject: { kind: 'file', document: log.document },
				};
			}
		}
	},
});
