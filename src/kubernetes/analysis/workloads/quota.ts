import type { KubeObject } from '../../../model/kubernetes.ts';
import { etcdPodsIn } from '../etcd/etcd-pods.ts';
import { GiB } from '../../../base/bytes.ts';
import { integerFlag } from '../../../model/flags.ts';

/** The space quota of the etcd pods, or etcd's default; `undefined` if there are no etcd pods. */
export function quotaOfPods(pods: readonly KubeObject[]): number | undefined {
	const etcds = etcdPodsIn(pods).map(({ flags }) => flags);
	// The flags in a configuration file are not known.
	if (etcds.length === 0 || etcds.some(flags => 'config-file' in flags)) {
		return undefined;
	}
	return Math.min(...quotasOfPods(pods).map(({ quotaBytes }) => quotaBytes));
}

/** The quota in the flags of each etcd pod; 0 means the default. */
export function quotasOfPods(pods: readonly KubeObject[]): { name: string | undefined; quotaBytes: number }[] {
	return etcdPodsIn(pods).map(({ flags }) => ({
		name: flags['name'],
		quotaBytes: integerFlag(flags, 'quota-backend-bytes') || 2 * GiB,
	}));
}
