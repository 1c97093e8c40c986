import { cluster } from '../support/kubeadm-cluster.ts';
import { onNode } from './lab-node.ts';

/** Faults that an administrator with only a kubeconfig meets. Each `undo` leaves the lab as it was. */
export const windowFaults = {
	// Not of etcd: without its member, a kubelet cannot update the pod, and so a kubeconfig would not show the line.
	'wrong-flag': {
		make: () =>
			onNode('cp2', `add_flag kube-scheduler --leader-elekt=true; within 90 'logged kube-scheduler leader-elekt'`),
		undo: () => onNode('cp2', 'sed -i /leader-elekt/d manifests/kube-scheduler.yaml; within 120 works'),
	},
	'dead-member': {
		make: () => onNode('cp3', 'cd /var/lib/etcd/member/snap; mv db ../../db; mkdir db; pkill -KILL -x etcd'),
		// A new pod starts without the back-off, and without the crashes for which Quorum warns for a day.
		undo: () =>
			onNode(
				'cp3',
				`mv manifests/etcd.yaml .; (cd /var/lib/etcd/member/snap; rmdir db; mv ../../db db)
sed -i 's/^  annotations:$/&\\n    repaired: "true"/' etcd.yaml; mv etcd.yaml manifests/; within 180 works`,
			),
	},
};

/** For a cluster with a small quota. All of it is history, so a compaction cures it. */
export async function fillDatabase(): Promise<void> {
	while (!(await cluster.etcdctl('alarm', 'list')).includes('NOSPACE')) {
		await Promise.allSettled(Array.from({ length: 10 }, () => cluster.etcdctl('put', 'history', 'x'.repeat(120_000))));
	}
}
