import { sentences } from '../base/localize.ts';

/** Remedies for lines where that of the check is not specific enough. */
export const remedies = sentences({
	dataDirectoryMode: 'Set the permissions of the data directory to 0700.',
	downgrade:
		'Downgrade by one minor version: run `quorum downgrade validate VERSION`, then `etcdctl downgrade enable VERSION`, and wait for the storage version. Then restart the members with the older etcd one at a time, and only while the cluster tolerates a failure.',
	replaceMember:
		'If the other members have quorum, run `quorum member replace NAME`. Otherwise, keep these files, and run `quorum recover assess --hosts hosts.json`.',
	learnersAfterUpgrade:
		'Start etcd 3.5 again on this data, update every member to the latest 3.5 patch release, and then upgrade to 3.6. Restart one member at a time, and only while the cluster tolerates a failure. Old 3.5 releases did not store the promotion of learners.',
	certificateNames:
		'Issue a new certificate that is valid for this address. With kubeadm, add the address to the SANs in its configuration FILE, move the certificate and its key aside, and run `kubeadm init phase certs etcd-peer --config FILE` on that node (or the phase etcd-server or apiserver). It is loaded without a restart.',
	certificateExpired:
		'Renew the certificates. With kubeadm: `kubeadm certs renew all`. etcd loads them without a restart. Restart the other static pods on one node at a time. If the certificate is new, check the clocks.',
	certificateAuthority: 'Use certificates of the same CA on both sides, and the CA file that issued them.',
	executable: 'Check that the program in ExecStart exists, can be executed, and is for this architecture.',
	embeddedKubelet: 'Read agent/logs/kubelet.log in the data directory. Then correct `kubelet-arg` and `node-label`.',
	nodePassword:
		'Use a unique node name. If this node was reinstalled, delete the Secret NODE.node-password.k3s or .rke2 in kube-system.',
	arguments: 'Correct the argument. A flag that worked before may be removed in this version.',
});
