import { automaticIfSame } from '../analysis/automatic-fix.ts';
import { configCheck } from '../analysis/config-check.ts';
import { problemAt, setFix, textsAt, type Site } from '../analysis/config-tree.ts';
import { parseUrl } from '../../base/formats/url.ts';
import { t } from '../../base/localize.ts';
import { kubernetesOf } from '../schema/targets.ts';
import { componentKinds, componentsOf, minorVersionOf, settingOf } from '../schema/components.ts';

/** The kubelet connects to the container runtime at this socket. Without a runtime, it starts no pods. */
export default configCheck({
	id: 'config/cri-socket-invalid',
	title: 'Container runtime socket is invalid',
	remedy: 'Use a URL such as unix:///run/containerd/containerd.sock.',
	severity: 'warning',
	kinds: [...componentKinds, 'kubeadm/ResetConfiguration', 'kubelet/KubeletConfiguration'],
	*each(root, around) {
		for (const kubelet of componentsOf(root, around, 'kubelet')) {
			for (const setting of ['container-runtime-endpoint', 'image-service-endpoint'].map(flag =>
				settingOf(kubelet, flag),
			)) {
				if (setting?.text?.endsWith('dockershim.sock') && (minorVersionOf(kubelet) ?? 24) >= 24) {
					// The runtime of the node is not known, and its running pods depend on it: no fix.
					const { fix: _fix, ...problem } = dockershim(setting.site);
					yield problem;
				}
			}
		}
		if (!root.document.kind.startsWith('kubeadm/')) {
			return;
		}
		for (const site of textsAt(root, 'nodeRegistration.criSocket', 'criSocket')) {
			if (/dockershim\.sock$/.test(site.text)) {
				yield* kubernetesOf(around.bundle, around.targets).version.minor < 24 ? [] : [dockershim(site)];
				continue;
			}
			// Windows nodes use a named pipe.
			if (site.text.startsWith('npipe://')) {
				continue;
			}
			if (site.text.startsWith('unix://')) {
				yield* parseUrl(site.text)
					? []
					: [problemAt(site, t('"{0}" is not a valid URL.', site.text), { severity: 'error' })];
				continue;
			}
			const whole = `unix://${site.text}`;
			const fix = site.text.startsWith('/') ? setFix(t('Use "{0}"', whole), site, whole) : undefined;
			const message = fix
				? t('A socket path without "unix://" is deprecated.')
				: t('kubeadm supports only unix sockets and would change this to "{0}".', whole);
			const isReadable = parseUrl(whole) !== undefined;
			yield problemAt(site, message, {
				fix: automaticIfSame(isReadable, fix),
				severity: isReadable ? 'warning' : 'error',
			});
		}
	},
});

function dockershim(site: Site) {
	const value = 'unix:///run/containerd/containerd.sock';
	return {
		...problemAt(
			site,
			t('dockershim was removed in Kubernetes 1.24, so no container runtime listens on this socket.'),
			{
				fix: setFix(t('Use "{0}"', value), site, value),
			},
		),
		remedy: t('Use the socket of containerd or CRI-O. For Docker Engine, install cri-dockerd and use its socket.'),
	};
}
