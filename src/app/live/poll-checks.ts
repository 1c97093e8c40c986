import type { CheckId } from '../../model/check-ids.ts';

/** The checks that the few facts of a poll decide without a diagnosis: who responds, leader, quorum and alarms. */
export const pollChecks: readonly CheckId[] = [
	'etcd/alarm-corrupt',
	'etcd/alarm-nospace',
	'etcd/authentication-required',
	'etcd/cluster-ids-differ',
	'etcd/health-failing',
	'etcd/leader-disagreement',
	'etcd/member-lists-differ',
	'etcd/member-not-started',
	'etcd/member-unreachable',
	'etcd/no-leader',
	'etcd/not-etcd',
	'etcd/quorum-at-risk',
	'etcd/quorum-lost',
	'etcd/read-fails',
	'etcd/tls-refused',
	'kubernetes/api-server-loses-etcd',
	'kubernetes/api-server-not-ready',
	'kubernetes/control-plane-pod-crashing',
	'kubernetes/control-plane-pod-not-ready',
];
