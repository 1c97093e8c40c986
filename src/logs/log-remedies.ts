import { sentences } from '../base/localize.ts';

/** Remedies for lines where that of the check is not specific enough. */
export const remedies = sentences({
	dataDirectoryMode: 'Set the permissions of the data directory to 0700.',
	downgrade: 'Downgrade by one minor version, in this order: validate, enable, wait, replace the members.',
	replaceMember:
		'Replace the member while the other members have quorum: remove it, delete its data directory and add it again. If it is the only member, restore a snapshot.',
	learnersAfterUpgrade:
		'Start etcd 3.5 again on this data, upgrade to the latest 3.5 patch release, restart every member, and then upgrade to 3.6. Old 3.5 releases did not store the promotion of learners.',
	certificateNames:
		'Issue a new certificate that is valid for this address, and restart the member. With kubeadm: delete the certificate and its key, then run `kubeadm init phase certs etcd-peer` or `etcd-server`.',
	certificateExpired:
		'Renew the certificate and restart the component. With kubeadm: `kubeadm certs renew all`. If the certificate is new, check the clocks.',
	certificateAuthority: 'Use certificates of the same CA on both sides, and the CA file that issued them.',
	executable: 'Check that the program in ExecStart exists, can be executed, and is for this architecture.',
	embeddedKubelet: 'Read agent/logs/kubelet.log in the data directory. Then correct `kubelet-arg` and `node-label`.',
	nodePassword:
		'Use a unique node name. If this node was reinstalled, delete the Secret NODE.node-password.k3s or .rke2 in kube-system.',
	arguments: 'Correct the argument. A flag that worked before may be removed in this version.',
});
