import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { downPodsOf } from '../../analysis/etcd/etcd-pod-states.ts';
import { subjectOfObject } from '../../analysis/problem.ts';

/** In a StatefulSet, each pod is one member of etcd. The Service of the application leaves out a pod that is not ready. */
export default check({
	id: 'kubernetes/etcd-pod-down',
	title: 'etcd StatefulSet pod is not working',
	remedy: 'Read the events and the log of the pod. Keep its volume.',
	severity: 'error',
	needs: ['etcdAccess', 'pods'],
	helps: ['statuses', 'linearizableReads'],
	*run({ etcdAccess: { statefulSet }, ...facts }) {
		if (!statefulSet) {
			yield { notApplicable: t('No StatefulSet was selected.') };
			return;
		}
		const { namespace } = statefulSet;
		for (const { member, message, state, container } of downPodsOf(statefulSet, facts)) {
			const subject = subjectOfObject({ apiVersion: 'v1', kind: 'Pod', namespace, name: member.pod });
			const data = { container: container?.name, condition: container ? 'Ready' : 'PodScheduled' };
			yield { message, subject, data, severity: state === 'unserved' ? 'warning' : 'error' };
		}
	},
});
