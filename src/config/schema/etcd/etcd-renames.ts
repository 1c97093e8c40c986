import type { Surroundings } from '../../analysis/config-check.ts';
import type { Site } from '../../analysis/config-tree.ts';
import { effectiveComponents, findConfiguration } from '../../kubeadm/effective-components.ts';
import { settingOf } from '../components.ts';
import { etcdFlag, flagStatus } from './etcd-flags.ts';
import { gateOf } from './etcd-gates.ts';
import type { Setting } from '../settings.ts';

/** One setting of etcd under its old and its new name, with which etcd does not start. */
export interface BothNames {
	readonly old: Setting;
	readonly heir: Setting;
	/** The new flag or feature gate. */
	readonly name: string;
}

/** Includes the flags that kubeadm sets, if its release is known. */
export function findBothNames(root: Site, around: Surroundings): BothNames[] {
	return effectiveComponents(root, around, 'etcd').flatMap(process => {
		const { version, origin, settings, pod } = process;
		const isSure = ({ source }: Setting) => !source || (pod && findConfiguration(around).release.source !== 'newest');
		const isKnown = ({ flag }: Setting) => version !== undefined && flagStatus(flag, version) !== 'unknown';
		return (origin === 'etcd-config' ? [] : settings).flatMap(old => {
			const gate = gateOf(old.flag);
			const name = gate ?? etcdFlag(old.flag)?.replacement?.replace(/^--/, '') ?? '';
			const heir = settingOf(process, gate === undefined ? name : 'feature-gates');
			if (!heir || (gate !== undefined && !heir.text?.includes(gate))) {
				return [];
			}
			// Another rule reports a flag that this etcd does not have.
			const isWritten = gate === undefined && !old.source && !heir.source;
			return isWritten || [old, heir].every(each => isSure(each) && isKnown(each)) ? { old, heir, name } : [];
		});
	});
}
