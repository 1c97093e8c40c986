import { absolutePath, hostPathOf, type Mount } from '../../base/host-paths.ts';
import type { HostState } from '../../model/host.ts';
import { fieldIn, valueOfFlag, type Settings } from './settings.ts';

/** A file that a flag names, and that the user can have beside the kubeadm file. */
export interface NamedFile {
	readonly flag: string;
	/** On the node. */
	readonly path: string;
	/** Without its folder. */
	readonly name: string;
}

/** It is listed so that a changed copy is refused, and not passed over. */
export const encryptionFlag = '--encryption-provider-config';

/** Keys and the cluster's CAs are not among them. */
const fileFlags: Readonly<Record<string, readonly string[]>> = {
	'kube-apiserver': [
		'--admission-control-config-file',
		'--audit-policy-file',
		'--audit-webhook-config-file',
		'--authentication-config',
		'--authentication-token-webhook-config-file',
		'--authorization-config',
		'--authorization-webhook-config-file',
		'--egress-selector-config-file',
		'--oidc-ca-file',
		'--tracing-config-file',
		encryptionFlag,
	],
	'kube-scheduler': ['--config'],
};

/** Those that the configuration names, at the place where the volumes of `manifest` have them. */
export function listNamedFiles(component: string, wanted: Settings, manifest: Settings): NamedFile[] {
	const mounts = listMounts(manifest);
	return (fileFlags[component] ?? []).flatMap(flag => {
		const [configured, running] = [wanted.get(flag), manifest.get(flag)];
		const value = configured && running && valueOfFlag(running);
		const path =
			value?.startsWith('/') && value === (configured && valueOfFlag(configured)) && hostPathOf({ mounts }, value);
		return path && value ? [{ flag, path, name: value.slice(value.lastIndexOf('/') + 1) }] : [];
	});
}

function listMounts(manifest: Settings): Mount[] {
	const mounts = [...manifest.values()].filter(({ key }) => key.startsWith('volumeMounts '));
	return mounts.map(({ value }) => {
		const volume = manifest.get(`volumes ${String(fieldIn(value, 'name'))}`)?.value;
		const folder = fieldIn(fieldIn(volume, 'hostPath'), 'path');
		return {
			path: absolutePath(String(fieldIn(value, 'mountPath'))),
			hostPath: typeof folder === 'string' ? `${folder}/${String(fieldIn(value, 'subPath') ?? '')}` : undefined,
		};
	});
}

/** Whether the node needs a file at this path for something else, as it needs a CA that `--oidc-ca-file` also names. */
export function hasOtherUse(paths: readonly string[], flag: string, state: HostState): boolean {
	const named = state.components.flatMap(({ paths: own }) =>
		own.filter(({ namedBy }) => `--${namedBy}` !== flag && !namedBy.startsWith('volume ')),
	);
	const used = [...named, ...state.files, ...state.kubeconfigs.filter(({ path }) => path.endsWith('admin.conf'))];
	// The kubelet would take a file in its folder for a pod.
	const isManifest = (path: string): boolean => path.startsWith(`${state.manifestFolder}/`);
	return paths.some(path => isManifest(path) || path.includes('/../') || used.some(each => each.path === path));
}
