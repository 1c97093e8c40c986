import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { nearest } from '../../../base/nearest.ts';
import { t } from '../../../base/localize.ts';
import { asUnknown, isTypo, newerGapOf } from '../../schema/coverage.ts';
import { keyAlgorithms } from '../../schema/kubernetes-versions.ts';

/** kubeadm creates all keys of the cluster with this algorithm, and supports only these names. */
export default configCheck({
	id: 'config/encryption-algorithm-invalid',
	title: 'Encryption algorithm is not supported',
	remedy: 'Use RSA-2048, RSA-3072, RSA-4096, ECDSA-P256 or ECDSA-P384.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	*each(root, around) {
		for (const site of textsAt(root, 'encryptionAlgorithm')) {
			if (!keyAlgorithms.includes(site.text)) {
				const meant = nearest(site.text, keyAlgorithms);
				const fix = meant === undefined ? undefined : setFix(t('Use "{0}"', meant), site, meant);
				const problem = problemAt(site, t('kubeadm does not support the algorithm "{0}".', site.text), { fix });
				yield asUnknown(problem, newerGapOf(around), isTypo(site.text, meant));
			}
		}
	},
});
