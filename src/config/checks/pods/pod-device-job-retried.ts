import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldAt, isSet, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { containersIn, isDevice, podSpecOf } from '../../schema/pod-specs.ts';

/** A job that fails because of a defective device fails again on the same device, until its retries are used up. */
export default configCheck({
	id: 'config/pod-device-job-retried',
	title: 'Job with devices has no suitable podFailurePolicy',
	remedy:
		'Set podFailurePolicy with one rule for exit codes and one for DisruptionTarget, and set restartPolicy: Never.',
	// Source: the documentation of Kubernetes, "Handling retriable and non-retriable pod failures".
	severity: 'info',
	kinds: ['pod'],
	*each(root) {
		const job = fieldAt(root, 'spec', 'jobTemplate', 'spec') ?? fieldAt(root, 'spec');
		const kind = scalarOf(fieldAt(root, 'kind'))?.text;
		const spec = podSpecOf(root);
		if (!job || !spec || !/^(?:Job|CronJob)$/.test(kind ?? '')) {
			return;
		}
		const policy = fieldAt(job, 'podFailurePolicy');
		const restart = scalarOf(fieldAt(spec, 'restartPolicy'));
		const hasDevices = containersIn(spec).some(container => {
			const limits = fieldAt(container, 'resources', 'limits');
			return limits && entriesOf(limits).some(({ key }) => isDevice(key));
		});
		if (policy && isSet(policy) && restart && restart.text !== 'Never') {
			yield problemAt(
				restart,
				t('"podFailurePolicy" requires restartPolicy: Never. The API server rejects other values.'),
				{
					severity: 'error',
				},
			);
		} else if (!policy && (hasDevices || isSet(fieldAt(spec, 'resourceClaims')))) {
			yield problemAt(spec, t('Every failure is retried, including a failure caused by a broken device.'), {
				part: 'key',
			});
		}
	},
});
