import { logCheck } from '../log-check.ts';

/** etcd does not start until the setting is corrected. */
export default logCheck({
	id: 'log/start-refused',
	title: 'Process did not start because of its configuration',
	remedy: 'Fix the setting that is named in the log line.',
	severity: 'error',
});
