import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { kubeadmKinds, kubeadmSpecOf } from '../../schema/cluster-api/cluster-api.ts';

const field = 'controlPlaneComponentHealthCheckSeconds';

/** These timeouts apply to the same components on the first node and on joining nodes. The webhook requires equal values. */
export default configCheck({
	id: 'config/cluster-api-timeouts-differ',
	title: 'kubeadm init and kubeadm join have different timeouts',
	remedy: 'Set the same number of seconds for both.',
	// Source: the webhook of KubeadmConfig.
	severity: 'error',
	kinds: kubeadmKinds,
	*each(root) {
		const spec = kubeadmSpecOf(root);
		const [init, join] = ['initConfiguration', 'joinConfiguration'].map(
			name => spec && scalarOf(fieldAt(spec, name, 'timeouts', field)),
		);
		if (init && join && init.text !== join.text) {
			yield problemAt(join, t('The value in "{0}" is {1}.', 'initConfiguration', init.text));
		}
	},
});
