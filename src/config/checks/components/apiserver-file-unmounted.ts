import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, isOpaque, isSet, problemAt, sitesAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { effectiveComponents, findConfiguration } from '../../kubeadm/effective-components.ts';
import { sections } from '../../kubeadm/static-pods.ts';
import { canHideFields } from '../../kubeadm/value.ts';
import { isOnVolume, type Volume } from '../../kubeadm/volumes.ts';
import { buildPatchedPods } from '../../patches/apply-patches.ts';
import { settingOf, type Component } from '../../schema/components.ts';
import { addExtraVolumeFix } from '../../schema/fixes/extra-volume-fix.ts';
import { kubernetesFlag } from '../../schema/flags/kubernetes-flags.ts';
import type { Setting } from '../../schema/settings.ts';
import { mountOf } from '../../schema/volumes.ts';

/** Files that a component writes, or reads only with other settings. */
const notNeeded = ['audit-log-path', 'log-file', 'debug-socket-path', 'write-config-to', 'cloud-config'];

/** A container can read files of the node only through a mounted volume. Without its file, the component does not start. */
export default configCheck({
	id: 'config/apiserver-file-unmounted',
	title: 'File of a control plane component is not mounted, or is read-only',
	remedy: 'Mount the host directory at the same path.',
	severity: 'error',
	kinds: ['static-pod', 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		for (const server of effectiveComponents(root, around)) {
			const section = Object.entries(sections).find(([name]) => name === server.name && name !== 'etcd')?.[1];
			const list = server.container
				? fieldAt(server.container, 'volumeMounts')
				: fieldAt(root, section ?? '', 'extraVolumes');
			const mounts = list ? sitesAt(list, ['*']) : [];
			// A volume that is a placeholder or has no path yet can be meant for any file.
			if (
				section === undefined ||
				canHideVolumes(server, section) ||
				isOpaque(list) ||
				mounts.some(mount => !isSet(fieldAt(mount, 'mountPath')))
			) {
				continue;
			}
			yield* judgeAuditLog(server, mounts, server.container ? undefined : section);
			// A pod without any mount is one mistake.
			const limit = mounts.length === 0 ? 1 : undefined;
			yield* server.container
				? findUnmounted(server, path => mountOf(path, mounts) !== undefined)
						.slice(0, limit)
						.map(each => describe(server, each))
				: judgeKubeadm(server, mounts, section, around);
		}
	},
});

/** A template can add them, and so can the script that writes the document. */
function canHideVolumes({ root, container }: Component, section: string): boolean {
	const own = container ? undefined : fieldAt(root, section);
	return (
		own !== undefined && (root.document.isUnfinished === true || (canHideFields(own) && !fieldAt(own, 'extraVolumes')))
	);
}

function* judgeAuditLog(server: Component, mounts: readonly Site[], section: string | undefined): Generator<Problem> {
	const log = settingOf(server, 'audit-log-path');
	if (!log?.text?.startsWith('/')) {
		return;
	}
	const holder = mountOf(log.text, mounts);
	const readOnly = holder && fieldAt(holder, 'readOnly');
	if (readOnly && booleanOf(readOnly)) {
		yield problemAt(
			readOnly,
			t(
				'The API server cannot write its audit log to {0} because this volume is read-only. It does not start.',
				log.text,
			),
			{ remedy: t('Make this volume mount writable.') },
		);
	}
	if (section && !holder && !log.text.startsWith('/dev/')) {
		yield problemAt(
			log.site,
			t('{0} is not in a mounted volume, so the audit log is lost with the container.', log.text),
			{
				severity: 'info',
				remedy: t('Mount a writable host directory at that path.'),
				fix: addExtraVolumeFix(server.root, section, log.flag, log.text),
			},
		);
	}
}

function* judgeKubeadm(
	server: Component,
	mounts: readonly Site[],
	section: string,
	around: Surroundings,
): Generator<Problem> {
	const configuration = findConfiguration(around);
	const { volumes = [], isOpen } = buildPatchedPods(configuration).find(({ name }) => name === server.name) ?? {};
	const mayBePatched = configuration.patches && (!configuration.patchFiles || isOpen);
	// Up to 1.30, kubeadm mounts all of this folder.
	const mayBeOld = (path: string) => configuration.release.source === 'newest' && path.startsWith('/etc/pki/');
	// Another rule reports a volume that kubeadm drops for a later one.
	const unmounted = findUnmounted(
		server,
		path => isOnVolume(path, volumes) || mountOf(path, mounts) !== undefined || mayBeOld(path),
	);
	const replacing = volumes.find(({ name, site }) => site && ['k8s-certs', 'kubeconfig'].includes(name));
	const isLost = replacing && unmounted.some(({ source }) => source);
	if (replacing?.site && isLost) {
		const message = t(
			'This replaces the volume "{0}" of kubeadm, so {1} cannot find its files.',
			replacing.name,
			server.name,
		);
		yield problemAt(fieldAt(replacing.site, 'name') ?? replacing.site, message, {
			remedy: t('Give each volume its own name.'),
		});
	}
	for (const setting of unmounted.filter(({ source }) => !source || (source === 'derived' && !isLost))) {
		const fix = addExtraVolumeFix(server.root, section, setting.flag, setting.text ?? '');
		// A patch can add the volume.
		yield { ...describe(server, setting), ...(fix && { fix }), ...(mayBePatched && { severity: 'warning' }) };
	}
	yield* findSecondMounts(volumes);
}

function findUnmounted({ name, settings }: Component, isMounted: (path: string) => boolean): Setting[] {
	return settings.filter(({ flag, text = '' }) => {
		const known = kubernetesFlag(name, flag);
		const isFile = known?.path === 'file' || /-(?:file|kubeconfig)$/.test(flag);
		return (
			isFile && !notNeeded.includes(flag) && text.split(',').some(path => path.startsWith('/') && !isMounted(path))
		);
	});
}

function describe({ name }: Component, { flag, text = '', site }: Setting): Problem {
	return problemAt(site, t('"{0}": {1} is not in a mounted volume, so {2} cannot find it.', flag, text, name));
}

/** Each mount of a pod needs its own path. */
function* findSecondMounts(volumes: readonly Volume[]): Generator<Problem> {
	for (const { mountPath, site } of volumes) {
		const own = site && volumes.find(each => !each.site && each.mountPath.text === mountPath.text);
		if (own && mountPath.sites[0] && !mountPath.isUnknown) {
			yield problemAt(
				mountPath.sites[0],
				t('Another volume is mounted at {0}. The kubelet refuses the static pod.', mountPath.text),
				{
					remedy: t('Remove this volume, or name it "{0}" to replace that of kubeadm.', own.name),
					...(own.isOptional && { severity: 'warning' }),
				},
			);
		}
	}
}
