import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, scalarOf, sitesAt } from '../../analysis/config-tree.ts';
import { plainInt } from '../../analysis/go-scalar.ts';
import { t } from '../../../base/localize.ts';

/** The API server cannot listen on a port that does not exist. */
export default configCheck({
	id: 'config/port-invalid',
	title: 'Port is out of range',
	remedy: 'Set a port from 1 to 65535. The default is 6443.',
	severity: 'error',
	kinds: ['kubeadm/InitConfiguration', 'kubeadm/JoinConfiguration'],
	*each(root) {
		const places = [['localAPIEndpoint'], ['controlPlane', 'localAPIEndpoint']];
		for (const site of places.flatMap(place => sitesAt(root, [...place, 'bindPort']))) {
			const scalar = scalarOf(site);
			const port = scalar?.node.type === 'int' ? plainInt(scalar.text) : undefined;
			// 0 selects the default.
			if (port !== undefined && (port < 0 || port > 65535)) {
				yield problemAt(site, t('Port {0} is not between 0 and 65535.', port));
			}
		}
	},
});
