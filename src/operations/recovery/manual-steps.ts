import { t } from '../../base/localize.ts';
import { documentOf, literal } from '../../report/markdown-text.ts';

/**
 * How to get quorum back at the console of a surviving member, as Markdown. No host was read, so the steps fit any
 * installation. Source: etcd.io, Disaster recovery and Runtime reconfiguration.
 */
export function manualRecoveryPage(cluster: string, survivors: readonly string[]): string {
	const names = literal(survivors.join(', '));
	const steps = [
		t(
			'Check that no member has a leader: run `etcdctl endpoint status -w table` on each host that you can reach. If one has a leader, do not continue.',
		),
		t(
			'Select the member with the highest RAFT INDEX that is not a learner. It is the survivor. If a stopped member can have newer data, start it and compare first.',
		),
		t(
			'If several members respond, run `etcdctl endpoint hashkv --cluster --rev=REVISION` with the lowest of their revisions. If the hashes differ, select a member of the majority instead. Without one, compare their keys first.',
		),
		t('Stop all API servers, controller managers and schedulers. Their caches can be newer than the data.'),
		t(
			'Stop etcd on all hosts, and prevent it from starting. Turn off the hosts that you cannot log in to: together, they can form the old cluster again.',
		),
		t(
			'On the survivor, copy the data directory and the configuration of etcd to a safe place. Check that the copy is complete.',
		),
		t(
			'Start etcd on the survivor with `--force-new-cluster`. Wait until `etcdctl endpoint health` succeeds, and `etcdctl member list` shows only this member.',
		),
		t('Remove `--force-new-cluster`, and restart etcd. Each start with this flag removes all other members.'),
		t('Start the control plane on the survivor. Writes work from here on.'),
		t(
			'Join the other members, one at a time. Move the old data directory aside, and run `etcdctl member add NAME --learner --peer-urls=URL`. Start etcd with the settings that it prints, then run `etcdctl member promote ID`.',
		),
		t('Start the control plane on the other hosts, and restart the kubelet on all nodes.'),
	];
	return documentOf([
		[`# ${t('Recover {0} by hand', literal(cluster))}`],
		survivors.length > 0 ? [t('Still responding, without a leader: {0}.', names)] : [],
		[
			t(
				'**First try to start the other members, and to repair the network between them.** If a majority returns, no data is lost and you need none of these steps.',
			),
		],
		[
			t(
				'Continue only if a majority of the voters is gone for good. You lose the writes that the survivor has not committed.',
			),
		],
		steps.map((step, index) => `${index + 1}. ${step}`),
		[
			t(
				'With kubeadm, stop a component by moving its manifest out of `/etc/kubernetes/manifests`, and start it by moving it back. Keep no copies in that folder. If the kubelet does not react, restart it. The data is usually in `/var/lib/etcd`.',
			),
		],
		[t('K3s and RKE2 manage etcd themselves: use their `--cluster-reset` instead of these steps.')],
	]);
}
