import { programOf } from '../../../base/shell/shell-words.ts';
import { isFixedSetting, parseExtraPath } from '../../../config/kubeadm/changed-fields.ts';
import { cleanPath } from '../../../config/kubeadm/value.ts';
import { lowersSafety } from '../../../host/changes/propose/safe-corrections.ts';
import { fieldOf, itemsOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { flagsOf } from '../pods.ts';

/** An item of `extraArgs`, `extraEnvs` or `extraVolumes` in a ClusterConfiguration. */
export interface ExtraSetting {
	readonly component: string;
	readonly kind: 'flag' | 'variable' | 'volume';
	readonly name: string;
	/** One of its fields, which for a volume is `mountPath`. */
	readonly path: string;
	readonly value: string;
}

/** etcd reads these only at its first start, and kubeadm sets them from the members at that time. */
export const firstStartFlags: readonly string[] = ['initial-cluster', 'initial-cluster-state'];

/** `fields` are the values of the configuration by their paths. */
export function listExtraSettings(fields: Readonly<Record<string, string>>): ExtraSetting[] {
	const settings = Object.entries(fields).flatMap(([path, value]): ExtraSetting[] => {
		const extra = parseExtraPath(path);
		if (!extra) {
			return [];
		}
		const { component, list, rest } = extra;
		if (list === 'Args') {
			const name = rest.replaceAll('_', '-');
			return firstStartFlags.includes(name) ? [] : [{ component, kind: 'flag', name, path, value }];
		}
		if (list === 'Envs') {
			return [{ component, kind: 'variable', name: rest.replace(/\.valueFrom\..*/, ''), path, value }];
		}
		const [, name] = /^(.+)\.mountPath$/.exec(rest) ?? [];
		// kubeadm has no extraVolumes for etcd.
		return name === undefined || component === 'etcd' ? [] : [{ component, kind: 'volume', name, path, value }];
	});
	return [...new Map(settings.map(each => [`${each.component} ${each.kind} ${each.name}`, each])).values()];
}

/** Whether a rollout does not add this setting of the ConfigMap to a node, which can lack it on purpose. */
export function isLeftOut({ component, kind, name, value }: ExtraSetting, present?: string): boolean {
	return kind === 'flag' && (isFixedSetting(component, name) || lowersSafety(`--${name}`, present, value));
}

/** Whether the pod of its component shows that it has no such setting, with any value. */
export function lacksSetting(pod: KubeObject, { component, kind, name, value }: ExtraSetting): boolean {
	const container = fieldOf(pod, 'spec', 'containers', 0);
	switch (kind) {
		case 'flag': {
			const flags = flagsOf(pod);
			// A script or a configuration file can set any flag.
			const [program = ''] = itemsOf(container, 'command');
			const showsFlags = programOf(String(program)) === component && !('config-file' in flags);
			return showsFlags && !(name in flags);
		}
		case 'variable':
			return container !== undefined && itemsOf(container, 'env').every(each => textOf(each, 'name') !== name);
		case 'volume':
			return (
				container !== undefined &&
				itemsOf(container, 'volumeMounts').every(
					each => textOf(each, 'name') !== name && cleanPath(textOf(each, 'mountPath') ?? '') !== cleanPath(value),
				)
			);
	}
}
