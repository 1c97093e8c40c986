/** The first sentence and the first cause for each state of a StatefulSet in the lab. */
export const setReports = {
	healthy: { first: /The cluster is up: 3 of 3 members are healthy/, cause: undefined },
	'bad-flag': {
		first: /(?:^|because )store-2 cannot start: etcd has no flag "no-such-flag"/,
		cause: 'kubernetes/etcd-pod-fails',
	},
	nospace: { first: /^Writes fail because .*reached its space quota/, cause: 'etcd/space-used-up' },
	'scaled-down': { first: /fail because the StatefulSet is scaled to 1/, cause: 'kubernetes/etcd-pod-fails' },
	'data-lost': { first: /(?:^|because )store-1 has lost its data/, cause: 'kubernetes/etcd-pod-fails' },
	removed: { first: /store-2 has logged that it was removed/, cause: 'kubernetes/etcd-pod-fails' },
} as const;

export type SetState = keyof typeof setReports;

/** Advice that does not work for a StatefulSet, or loses its data. */
export const wrongAdvice =
	/kubeadm|static pod|journalctl|crictl|systemd|quorum (?:member|recover|defrag|alarm|compact|snapshot)|--ssh|delete (?:pvc|persistentvolume)/i;
