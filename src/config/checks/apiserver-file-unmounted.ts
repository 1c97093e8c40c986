import { configCheck } from '../analysis/config-check.ts';
import { booleanOf, fieldAt, isOpaque, isSet, problemAt, sitesAt, textAt } from '../analysis/config-tree.ts';
import { t } from '../../base/localize.ts';
import { componentsOf, settingOf } from '../schema/components.ts';
import { addExtraVolumeFix } from '../schema/extra-volume-fix.ts';
import { mountOf } from '../schema/volumes.ts';

/** Flags with a file whose names do not end in "file". */
const others = [
	'encryption-provider-config',
	'admission-control-config-file',
	'etcd-cafile',
	'etcd-certfile',
	'etcd-keyfile',
];

/** The section of each component in a ClusterConfiguration. */
const sections: Readonly<Record<string, string>> = {
	'kube-apiserver': 'apiServer',
	'kube-controller-manager': 'controllerManager',
	'kube-scheduler': 'scheduler',
};

/** Directories with CA certificates that kubeadm mounts. */
const ofKubeadm = /^\/(?:etc\/(?:ssl\/certs|pki|ca-certificates)|usr\/(?:local\/)?share\/ca-certificates)\//;

/** A container can read files of the node only through a mounted volume. Without its file, the component does not start. */
export default configCheck({
	id: 'config/apiserver-file-unmounted',
	title: 'File of a control plane component is not mounted, or is read-only',
	remedy: 'Mount the host directory at the same path. A volume for audit logs must be writable.',
	severity: 'error',
	kinds: ['static-pod', 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		for (const server of componentsOf(root, around).filter(({ name }) => name in sections)) {
			const mounts = server.container
				? sitesAt(server.container, ['volumeMounts', '*'])
				: sitesAt(root, [sections[server.name] ?? '', 'extraVolumes', '*']);
			const section = server.container ? undefined : sections[server.name];
			// A volume that is a placeholder or has no path yet can be meant for any file.
			if (
				isOpaque(section ? fieldAt(root, section, 'extraVolumes') : undefined) ||
				mounts.some(mount => !isSet(fieldAt(mount, 'mountPath')))
			) {
				continue;
			}
			const log = settingOf(server, 'audit-log-path');
			const holder = log?.text?.startsWith('/') ? mountOf(log.text, mounts) : undefined;
			const readOnly = holder && fieldAt(holder, 'readOnly');
			if (readOnly && booleanOf(readOnly)) {
				yield problemAt(
					readOnly,
					t(
						'The API server cannot write its audit log to {0} because this volume is read-only. It does not start.',
						log?.text ?? '',
					),
				);
			}
			const certificates = textAt(root, 'certificatesDir') ?? '/etc/kubernetes/pki';
			const isOfKubeadm = (path: string) =>
				!server.container &&
				(path.startsWith(certificates) ||
					ofKubeadm.test(path) ||
					path === `/etc/kubernetes/${server.name.replace('kube-', '')}.conf`);
			if (section && log?.text?.startsWith('/') && !holder && !log.text.startsWith('/dev/')) {
				yield problemAt(
					log.site,
					t('{0} is not in a mounted volume, so the audit log is lost with the container.', log.text),
					{
						severity: 'info',
						fix: addExtraVolumeFix(root, section, log.flag, log.text),
					},
				);
			}
			for (const { flag, text, site } of server.settings) {
				const isFile =
					(server.container && others.includes(flag)) ||
					['config', 'encryption-provider-config'].includes(flag) ||
					/(?:-file|-config-file|-kubeconfig)$/.test(flag);
				const isThere = (text ?? '')
					.split(',')
					.every(path => !path.startsWith('/') || isOfKubeadm(path) || mountOf(path, mounts));
				if (text !== undefined && isFile && !isThere) {
					yield problemAt(
						site,
						t('"{0}": {1} is not in a mounted volume, so {2} cannot find it.', flag, text, server.name),
						{ fix: section ? addExtraVolumeFix(root, section, flag, text) : undefined },
					);
				}
			}
		}
	},
});
