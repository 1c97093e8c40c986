import { goBoolean } from '../base/formats/go-values.ts';
import type { Flags } from './flags.ts';
import type { HostState, RancherState } from './host.ts';

type Settings = Pick<RancherState, 'settings'> | undefined;

/** The value in effect of a setting of K3s or RKE2; undefined if it is not set or empty. */
export function rancherSetting(rancher: Settings, flag: string): string | undefined {
	return rancher?.settings[flag]?.values.at(-1) || undefined;
}

export function isRancherSettingOn(rancher: Settings, flag: string): boolean {
	return goBoolean(rancherSetting(rancher, flag)) === true;
}

/** The flags of the member of etcd on a host, also if it is a part of K3s or RKE2. Empty if there is none. */
export function etcdFlagsOf({ components, rancher }: Pick<HostState, 'components' | 'rancher'>): Flags {
	return { ...components.find(({ component }) => component === 'etcd')?.flags, ...rancher?.etcd };
}
