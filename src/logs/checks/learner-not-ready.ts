import { logCheck } from '../log-check.ts';

/** A learner that is far behind would delay every write as a voter. */
export default logCheck({
	id: 'log/learner-not-ready',
	title: 'Learner is not ready to be promoted',
	remedy:
		'Wait until the learner has caught up, then run `quorum member promote NAME`. If it does not catch up, check its network.',
	severity: 'info',
});
