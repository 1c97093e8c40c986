import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, textAt, type Site } from '../../analysis/config-tree.ts';
import { parseAddress } from '../../../base/formats/ip.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { effectiveComponents, type EffectiveComponent } from '../../kubeadm/effective-components.ts';
import { findMainProbe, type Probe } from '../../kubeadm/probes.ts';
import { knownText } from '../../kubeadm/value.ts';
import { type Component, settingOf } from '../../schema/components.ts';
import { switchOf } from '../../analysis/go-scalar.ts';

/** The kubelet restarts a component if its probe fails, and a probe of the wrong address always fails. */
export default configCheck({
	id: 'config/static-pod-probe-elsewhere',
	title: 'Probe uses an address where the component does not listen',
	remedy: 'Set the probe to the host, port and scheme of listen-metrics-urls.',
	severity: 'error',
	kinds: ['static-pod', 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		for (const component of effectiveComponents(root, around)) {
			if (component.name === 'etcd') {
				yield* judgeEtcd(component);
			} else if (component.pod) {
				yield* judgeKubeadmProbes(component, findMainProbe(component.pod.probes));
			} else {
				yield* judgePorts(component);
			}
		}
	},
});

/** The probes of a manifest with a port number. A named port cannot be compared. */
function readProbes({ container }: Component): { port: Site & { text: string }; scheme: string }[] {
	return ['livenessProbe', 'startupProbe', 'readinessProbe'].flatMap(name => {
		const probe = container && fieldAt(container, name, 'httpGet');
		const port = probe && scalarOf(fieldAt(probe, 'port'));
		return probe && port?.node.type === 'int' ? { port, scheme: textAt(probe, 'scheme')?.toLowerCase() ?? 'http' } : [];
	});
}

function* judgeEtcd(process: EffectiveComponent): Generator<Problem> {
	const metrics = urlsOf(process, 'listen-metrics-urls');
	if (!metrics || metrics.includes(undefined)) {
		return;
	}
	// The kubelet has no client certificate.
	const asksAll = !switchOf(settingOf(process, 'client-cert-auth')?.text);
	const served = [...metrics, ...(asksAll ? (urlsOf(process, 'listen-client-urls') ?? []) : [])];
	for (const { port, scheme } of readProbes(process)) {
		if (!served.some(url => url?.port === port.text && url.scheme === scheme)) {
			const urls = metrics.map(url => `${url?.scheme}://${url?.host}`).join(', ');
			yield problemAt(
				port,
				t('The probe uses {0} on port {1}, but etcd serves health checks on {2}.', scheme, port.text, urls),
			);
		}
	}
	const setting = settingOf(process, 'listen-metrics-urls');
	if (setting && findMainProbe(process.pod?.probes ?? [])?.scheme === 'https' && !asksAll) {
		yield problemAt(setting.site, t('kubeadm probes the first URL, where etcd requires a client certificate.'), {
			remedy: t('Put {0} first.', 'http://127.0.0.1:2381'),
		});
	}
}

/** URLs in a flag; undefined if it is not set. */
function urlsOf(process: Component, flag: string) {
	return settingOf(process, flag)
		?.text?.split(',')
		.map(url => parseUrl(url.trim()));
}

function* judgePorts(component: Component): Generator<Problem> {
	const port = settingOf(component, 'secure-port')?.text ?? '';
	const wrong = readProbes(component).find(probe => probe.scheme === 'https' && probe.port.text !== port);
	if (wrong && /^[1-9]\d*$/.test(port)) {
		const message = t('{0} listens on port {1}, but its probes use port {2}.', component.name, port, wrong.port.text);
		yield problemAt(wrong.port, message, { remedy: t('Set the port of each probe to {0}.', port) });
	}
}

/** kubeadm does not take the address of its probes from the flags. */
function* judgeKubeadmProbes(component: Component, probe: Probe | undefined): Generator<Problem> {
	const { name } = component;
	const port = settingOf(component, 'secure-port');
	const probedPort = knownText(probe?.port);
	if (port && probedPort !== undefined && /^[1-9]\d*$/.test(port.text ?? '') && port.text !== probedPort) {
		const remedy =
			name === 'kube-apiserver'
				? t('Remove secure-port, and set localAPIEndpoint.bindPort for each node.')
				: t('Remove secure-port, or change the probes with a patch of kubeadm.');
		const message = t('{0} listens on port {1}, but its probes use port {2}.', name, port.text ?? '', probedPort);
		yield problemAt(port.site, message, { remedy });
	}
	if (name === 'kube-apiserver') {
		yield* judgeBindAddress(component, knownText(probe?.host));
	}
}

function* judgeBindAddress(apiServer: Component, probedHost: string | undefined): Generator<Problem> {
	const { name } = apiServer;
	const address = settingOf(apiServer, 'bind-address');
	const [bound, probed] = [parseAddress(address?.text ?? ''), parseAddress(probedHost ?? '')];
	// kubeadm never advertises a loopback address.
	const isElsewhere = probed ? probed.bits !== bound?.bits : /^(?:127\.|::1$)/.test(address?.text ?? '');
	if (address && bound && bound.bits !== 0n && isElsewhere) {
		const message = t('{0} listens only on {1}, but its probes use the advertise address.', name, address.text ?? '');
		yield problemAt(address.site, message, { remedy: t('Remove bind-address.') });
	}
}
