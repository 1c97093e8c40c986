import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { apiServersOf, settingOf } from '../../schema/components.ts';
import { switchOf } from '../../analysis/go-scalar.ts';

const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'];

/** The kubelet sends probes without credentials. If the API server rejects them with 401, it is restarted in a loop. */
export default configCheck({
	id: 'config/apiserver-anonymous-probes',
	title: 'API server rejects the probes of the kubelet',
	remedy:
		'Let anonymous requests reach only the health checks: replace --anonymous-auth=false with an AuthenticationConfiguration whose anonymous.conditions list /livez, /readyz and /healthz. Before Kubernetes 1.32, keep the flag and use tcpSocket probes.',
	// Source: kubeadm issue 3174.
	severity: 'warning',
	kinds: ['static-pod', 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		for (const server of apiServersOf(root, around)) {
			const { container } = server;
			const anonymous = settingOf(server, 'anonymous-auth');
			const isProbed = !container || probes.some(probe => fieldAt(container, probe, 'httpGet'));
			if (anonymous && switchOf(anonymous.text) === false && isProbed) {
				yield problemAt(
					anonymous.site,
					t('The kubelet probes the API server anonymously, gets status 401, and restarts it.'),
				);
			}
		}
	},
});
