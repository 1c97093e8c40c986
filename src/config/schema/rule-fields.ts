import { fieldAt, type Site } from '../analysis/config-tree.ts';
import { kubernetesFlag, type KubernetesFlag } from './flags/kubernetes-flags.ts';
import { fieldSetting, type Setting } from './settings.ts';

const duration = (text: string): KubernetesFlag => ({ type: 'duration', default: text });

/** Fields that rules for several settings name, but that have no flag. Source: the defaults of each component. */
const fields: Readonly<Record<string, Readonly<Record<string, KubernetesFlag>>>> = {
	kubelet: {
		'crashLoopBackOff.maxContainerRestartPeriod': {},
		defaultPodSysctls: {},
		enableSystemLogHandler: { type: 'bool', default: 'true' },
		enableSystemLogQuery: { type: 'bool' },
		imageMaximumGCAge: duration('0s'),
		imagePullCredentialsVerificationPolicy: {},
		maxParallelImagePulls: { type: 'int', default: '1' },
		memoryReservationPolicy: {},
		'memorySwap.swapBehavior': {},
		preloadedImagesVerificationAllowlist: { type: 'list' },
		shutdownGracePeriod: duration('0s'),
		shutdownGracePeriodByPodPriority: { type: 'list' },
		shutdownGracePeriodCriticalPods: duration('0s'),
	},
	'kube-proxy': {
		'iptables.minSyncPeriod': duration('1s'),
		'iptables.syncPeriod': duration('30s'),
		'ipvs.minSyncPeriod': duration('0s'),
		'ipvs.syncPeriod': duration('30s'),
		'nftables.minSyncPeriod': duration('1s'),
		'nftables.syncPeriod': duration('30s'),
	},
};

/** The type and default of a flag, or of a field without a flag. */
export function findFlagOrField(component: string, name: string): KubernetesFlag | undefined {
	return kubernetesFlag(component, name) ?? fields[component]?.[name];
}

/** These fields in a configuration file, as settings with the name of the field. */
export function readRuleFields(component: string, root: Site): Setting[] {
	return Object.keys(fields[component] ?? {}).flatMap(name => {
		const site = fieldAt(root, ...name.split('.'));
		return site ? fieldSetting(name, name, site) : [];
	});
}
