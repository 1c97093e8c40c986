import { isSecretName, withoutKnownSecrets } from '../../base/secrets.ts';
import type { ComponentSpec } from '../../model/facts.ts';
import type { Description, Origin } from './description.ts';
import type { ManifestSet } from './parse.ts';

/** Creates the fact `manifests` from all files. Contains no secrets. */
export function specsOf(set: ManifestSet): ComponentSpec[] {
	return set.files.flatMap(file => file.descriptions).map(specOf);
}

function specOf(description: Description): ComponentSpec {
	const { document, origin, component, memberName, version, settings, mounts, kubeletKeys } = description;
	return {
		document,
		component,
		...(memberName !== undefined && { memberName }),
		...(version !== undefined && { version }),
		...(isPartial(origin, settings) && { isPartial: true }),
		...(mounts && { mounts }),
		...(kubeletKeys && { kubeletKeys }),
		flags: Object.fromEntries(
			settings.flatMap(({ flag, value }) =>
				value === undefined || isSecretName(flag) ? [] : [[flag, withoutKnownSecrets(value)]],
			),
		),
	};
}

/** kubeadm and K3s add their own flags, a unit can have an environment file, and a configuration file adds settings. */
function isPartial(origin: Origin, settings: Description['settings']): boolean {
	return (
		['kubeadm', 'kubeadm-part', 'k3s', 'systemd-unit', 'environment'].includes(origin) ||
		settings.some(({ flag }) => flag === 'config-file')
	);
}
