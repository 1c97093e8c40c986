import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, setFix } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf, settingOf } from '../../schema/components.ts';

const name = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';

/** kubeadm finds etcd members by this annotation when it joins, resets or upgrades nodes. */
export default configCheck({
	id: 'config/static-pod-annotation-differs',
	title: 'kubeadm annotation does not match advertise-client-urls',
	remedy: 'Set the annotation to the value of advertise-client-urls.',
	severity: 'warning',
	kinds: ['static-pod'],
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const annotation = scalarOf(fieldAt(root, 'metadata', 'annotations', name));
			const advertised = settingOf(process, 'advertise-client-urls')?.text;
			if (annotation && advertised !== undefined && annotation.text !== advertised) {
				const fix = setFix(t('Use "{0}"', advertised), annotation, advertised);
				yield problemAt(annotation, t('advertise-client-urls is {0}.', advertised), { fix });
			}
		}
	},
});
