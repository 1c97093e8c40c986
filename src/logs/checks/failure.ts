import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { check } from '../../engine/check.ts';
import { nameOfLog } from '../log-name.ts';
import { isReportedElsewhere, readable } from '../log-check.ts';
import { groupsWith, reasonsOf } from '../log-reasons.ts';
import { joinRemedy } from '../../procedures/remedy.ts';

/** Many programs do not mark the decisive line as fatal, or print it without a level. */
export default check({
	id: 'log/failure',
	title: 'Text shows a failure',
	remedy: 'Follow the action of the cause that explains this line.',
	severity: 'error',
	needs: ['logs'],
	*run({ logs }, _params, at) {
		for (const log of yield* readable(logs)) {
			for (const { reason, messages } of reasonsOf(log)) {
				if (!groupsWith(log, messages).some(group => isReportedElsewhere(log, group))) {
					yield {
						message: t('{0}: “{1}”', nameOfLog(log.document), wholeMessage(reason.line)),
						data: { reason: reason.id },
						subject: { kind: 'file', document: log.document },
						remedy: joinRemedy(reason.steps(at), at),
					};
				}
			}
		}
	},
});
