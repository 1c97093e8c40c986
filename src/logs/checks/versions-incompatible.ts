import { logCheck } from '../log-check.ts';

/** Members more than one minor version apart reject each other. */
export default logCheck({
	id: 'log/versions-incompatible',
	title: 'Member versions are not compatible',
	remedy:
		'Bring all members to the same minor version, one minor version at a time. Restart one member at a time, and only while the cluster tolerates a failure.',
	severity: 'error',
});
