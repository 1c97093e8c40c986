import { logCheck } from '../log-check.ts';

/** Members that were not compared can be corrupt. */
export default logCheck({
	id: 'log/corruption-check-inconclusive',
	title: 'Data corruption check could not be completed',
	remedy: 'Repeat the check when all members are running and have caught up.',
	severity: 'info',
});
