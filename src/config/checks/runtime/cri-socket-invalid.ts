import { automaticIfSame } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt, type Site } from '../../analysis/config-tree.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';
import type { Problem, Severity } from '../../../model/finding.ts';
import type { Fix } from '../../../model/fix.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import type { Component, Setting } from '../../schema/settings.ts';
import { kubernetesOf } from '../../schema/targets.ts';
import { componentKinds, componentsOf, minorVersionOf, settingOf } from '../../schema/components.ts';

/** The kubelet connects to the container runtime at this socket. Without a runtime, it starts no pods. */
export default configCheck({
	id: 'config/cri-socket-invalid',
	title: 'Container runtime socket is invalid',
	remedy: 'Use a URL such as unix:///run/containerd/containerd.sock.',
	severity: 'warning',
	kinds: [...componentKinds, 'kubeadm/ResetConfiguration', 'kubelet/KubeletConfiguration'],
	fixIsRemedy: true,
	*each(root, around) {
		for (const kubelet of componentsOf(root, around, 'kubelet')) {
			yield* judgeKubelet(kubelet);
		}
		if (!root.document.kind.startsWith('kubeadm/')) {
			return;
		}
		for (const site of textsAt(root, 'nodeRegistration.criSocket', 'criSocket')) {
			if (/dockershim\.sock$/.test(site.text)) {
				yield* kubernetesOf(around.bundle, around.targets).version.minor < 24 ? [] : [dockershim(site)];
			} else {
				yield* judgeCriSocket(site, site.text);
			}
		}
	},
});

function* judgeKubelet(kubelet: Component): Generator<Problem> {
	for (const setting of ['container-runtime-endpoint', 'image-service-endpoint'].map(flag =>
		settingOf(kubelet, flag),
	)) {
		if (setting?.text?.endsWith('dockershim.sock') && (minorVersionOf(kubelet) ?? 24) >= 24) {
			// The runtime of the node is not known, and its running pods depend on it: no fix.
			const { fix: _fix, ...problem } = dockershim(setting.site);
			yield problem;
		} else if (setting?.text && !setting.site.path.includes('criSocket')) {
			yield* judgeEndpoint(kubelet, setting, setting.text);
		}
	}
}

/** The socket in a configuration of kubeadm. */
function* judgeCriSocket(site: Site, text: string): Generator<Problem> {
	// Windows nodes use a named pipe.
	if (text.startsWith('npipe://')) {
		return;
	}
	if (text.startsWith('unix://')) {
		yield* parseUrl(text)
			? findLostFolder(site, text, meant => setFix(t('Use "{0}"', meant), site, meant), 'error')
			: [problemAt(site, t('"{0}" is not a valid URL.', text), { severity: 'error' })];
		return;
	}
	const whole = `unix://${text}`;
	const fix = text.startsWith('/') ? setFix(t('Use "{0}"', whole), site, whole) : undefined;
	const message = fix
		? t('A socket path without "unix://" is deprecated.')
		: t('kubeadm supports only unix sockets and would change this to "{0}".', whole);
	const isReadable = parseUrl(whole) !== undefined;
	yield problemAt(site, message, {
		fix: automaticIfSame(isReadable, fix),
		severity: isReadable ? (fix ? 'info' : 'warning') : 'error',
	});
}

/** Source: `GetAddressAndDialer` of k8s.io/cri-client. Windows also has `npipe` and `tcp`. */
function judgeEndpoint(kubelet: Component, setting: Setting, text: string): Problem[] {
	if (!/^["']?(?:\/|\\|unix:|npipe:|tcp:)/.test(text)) {
		return [problemAt(setting.site, t('"{0}" is not the path or URL of a socket.', text))];
	}
	// kubeadm can replace the endpoint of a file with that of the node.
	const fixTo = (meant: string): Fix | undefined =>
		setting.isField
			? setFix(t('Use "{0}"', meant), setting.site, meant)
			: flagFix(t('Use "{0}"', meant), kubelet, setting, setting.flag, meant);
	return findLostFolder(setting.site, text, fixTo, 'warning');
}

/** With two slashes, the first folder is read as a host and ignored. That does no harm to `/var/run`, which is `/run`. */
function findLostFolder(
	site: Site,
	text: string,
	fixTo: (meant: string) => Fix | undefined,
	severity: Severity,
): Problem[] {
	const [, folder, path = ''] = /^unix:\/\/([^/]+)(.*)$/.exec(text) ?? [];
	if (folder === undefined || (folder === 'var' && path.startsWith('/run/'))) {
		return [];
	}
	const message = t(
		'A slash is missing: "{0}" is read as a host, not as a part of the path. Start with unix:///.',
		folder,
	);
	return [problemAt(site, message, { fix: fixTo(`unix:///${folder}${path}`), severity })];
}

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
