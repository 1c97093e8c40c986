import { sentences, t } from '../../base/localize.ts';
import {
	byInstallation,
	composed,
	discarding,
	ifKubeadm,
	onlyIf,
	unlessManaged,
	withKubeadm,
} from '../../procedures/remedy.ts';
import { howToReplace } from '../../procedures/member-remedies.ts';
import { renewExpired, howToNameMember } from '../../procedures/certificate-remedies.ts';
import { dataDirectory, howToRead, onNode, kubeletSettings, runtimeSettings } from '../../procedures/node-remedies.ts';
import { withLint } from './file-remedy.ts';

const everywhere = sentences({
	dataDirectoryMode: 'Set the permissions of the data directory to 0700.',
	learnersAfterUpgrade:
		'Start etcd 3.5 again on this data, update every member to the latest 3.5 patch release, and then upgrade to 3.6. Restart one member at a time, and only while the cluster tolerates a failure. Old 3.5 releases did not store the promotion of learners.',
	certificateAuthority: 'Use certificates of the same CA on both sides, and the CA file that issued them.',
	embeddedEtcd:
		'With several servers, check that most of them run and reach each other at port 2380: etcd does not respond without quorum. With RKE2, read the log of the etcd pod in /var/log/pods, and agent/logs/kubelet.log in the data directory if there is none.',
	nodePassword:
		'Use a unique node name. If this node was reinstalled, delete the Secret NODE.node-password.k3s or .rke2 in kube-system.',
	slowDatastore:
		'Check the latency of the disk with state.db, or of the external database. `quorum diagnose` as root on the server shows whether state.db or its WAL has grown.',
	arguments: 'Correct the argument. A flag that worked before may be removed in this version.',
	newToken:
		'On a control plane node, run `kubeadm token create --print-join-command`, and use the command that it prints. Tokens expire after 24 hours by default.',
	uploadCertificates:
		'On a control plane node, run `kubeadm init phase upload-certs --upload-certs --config FILE` with the configuration of the cluster. Join within two hours with the key that it prints.',
});

const askRuntime = composed(
	'Check whether `crictl ps` responds, then the log of the container runtime and the load of the node.',
);

const approveOnOpenShift = composed(
	'Look for pending requests of this node in `oc get csr`. Approve one with `oc adm certificate approve NAME` only if its requestor and names are those of the node.',
);

/** Remedies that several rules share. */
export const remedies = {
	...everywhere,
	wrongValue: withLint(command =>
		t(
			'Correct the value. This version may no longer support it. `{0}` shows the line in the configuration file.',
			command,
		),
	),
	wrongArgument: withLint(command =>
		t(
			'Remove this setting, or correct its name. This version may have dropped it. `{0}` shows the line in the configuration file.',
			command,
		),
	),
	correctFile: withLint(command => t('Correct the file. `{0}` shows the line.', command)),
	embeddedKubelet: composed(
		'Read agent/logs/kubelet.log in the data directory. Then correct `kubelet-arg` and `node-label`.',
		dataDirectory,
	),
	downgrade: byInstallation({
		usual:
			'Downgrade by one minor version: run `quorum downgrade validate VERSION`, then `etcdctl downgrade enable VERSION`, and wait for the storage version. Then restart the members with the older etcd one at a time, and only while the cluster tolerates a failure.',
		statefulSet:
			'Downgrade by one minor version: run `etcdctl downgrade enable VERSION` in a pod, and wait for the storage version. Then restart the members with the older etcd one at a time, and only while the cluster tolerates a failure.',
	}),
	certificateNames: withKubeadm(
		'Issue a new certificate that is valid for this address. With kubeadm, add the address to the SANs in its configuration FILE, move the certificate and its key aside, and run `kubeadm init phase certs etcd-peer --config FILE` on that node (or the phase etcd-server or apiserver). It is loaded without a restart.',
		howToNameMember,
	),
	certificateExpired: withKubeadm(
		'Renew the certificates. With kubeadm: `kubeadm certs renew all`. etcd loads them without a restart. Restart the other static pods on one node at a time. If the certificate is new, check the clocks.',
		renewExpired,
	),
	executable: byInstallation({
		usual: 'Check that the program in ExecStart exists, can be executed, and is for this architecture.',
		talos: 'Check that the program exists, can be executed, and is for this architecture.',
		statefulSet: 'Check that the program exists, can be executed, and is for this architecture.',
	}),
	runtimeState: unlessManaged(
		'Stop kubelet and containerd, move /var/lib/containerd aside, and start both. All containers of this node are created again, and all images are pulled again: check first that the node can pull them. The data of etcd is not in this folder.',
		composed(
			'The state of the container runtime on this node is damaged. Rebuild it as the vendor describes, and keep the data of etcd.',
			byInstallation({
				usual: '',
				rancher: ({ dataDir }) =>
					t(
						'It is in {0}/agent/containerd. All images are pulled again: check first that the node can pull them.',
						dataDir,
					),
			}),
		),
	),
	afterReset: composed(
		'The reset has succeeded. Start this server without --cluster-reset.',
		onlyIf(
			'Continue only when it works, and has the data that you need.',
			discarding('Stop each other server, move its server/db aside, set `server` to this one, and start it.'),
		),
	),
	lostData: composed(
		'If a majority has lost its data, start no member with an empty data directory: its vote can lose acknowledged writes.',
		onlyIf(
			'Look for the former data of {0}. Continue only if it is gone, and not on a disk that is not mounted or at another path.',
			howToReplace,
		),
	),
	diagnoseNode: onNode(
		'Run `quorum diagnose` as root on that node, or `quorum diagnose --ssh HOST` from another machine. It checks the node from the disk up.',
	),
	swap: composed(
		byInstallation({
			usual: 'Run `swapoff -a` and remove swap from /etc/fstab, or set failSwapOn: false in KubeletConfiguration.',
			talos: 'Remove the swap volume, or set failSwapOn: false in KubeletConfiguration.',
		}),
		kubeletSettings,
	),
	cgroupDriver: unlessManaged(
		'Use the same cgroup driver in the kubelet and the container runtime. On a host with systemd, set SystemdCgroup = true in /etc/containerd/config.toml and cgroupDriver: systemd in KubeletConfiguration, and restart both.',
		composed(
			'Use the same cgroup driver in the kubelet and the container runtime: remove the setting that overrides it in one of them.',
			runtimeSettings,
		),
	),
	startRuntime: byInstallation({
		usual: unlessManaged(
			'Check `systemctl status containerd` (or crio, or cri-docker), and start it. If it runs, check that this is its socket, and read its log with `journalctl -u containerd`.',
			composed('Check that the container runtime is running, and that this is its socket.', howToRead('containerd')),
		),
		openshift: 'Check `systemctl status crio`, and read its log with `journalctl -u crio`.',
	}),
	slowRuntime: byInstallation({
		usual: unlessManaged(
			askRuntime,
			composed('Check the load of the node, and whether its container runtime responds.', howToRead('containerd')),
		),
		openshift: askRuntime,
	}),
	/** On OpenShift, a node that was off while its certificate expired waits for an approval. */
	pendingNode: byInstallation({ usual: '', openshift: approveOnOpenShift }),
	kubeletCertificate: withKubeadm(
		composed(
			byInstallation({
				usual: '',
				unknown:
					'Look for a pending request of this node in `kubectl get csr`. Approve it only if its requestor, names and addresses are those of the node.',
			}),
			ifKubeadm,
			'On a control plane node, run `kubeadm kubeconfig user --org system:nodes --client-name system:node:NODE --config FILE`, with the name of this node and the kubeadm configuration of the cluster. On this node, move /etc/kubernetes/kubelet.conf and /var/lib/kubelet/pki/kubelet-client* aside, save the output as kubelet.conf, and restart kubelet. When kubelet-client-current.pem exists again, set it as client-certificate and client-key in kubelet.conf, so that it is rotated.',
		),
		byInstallation({ usual: renewExpired, openshift: approveOnOpenShift }),
	),
	renewAll: withKubeadm(
		composed(
			ifKubeadm,
			'On each control plane node, run `kubeadm certs check-expiration`. Back up /etc/kubernetes, run `kubeadm certs renew all`, and restart the static pods on one node at a time. Then copy the new admin.conf to ~/.kube/config. `quorum diagnose` on the node prints the whole plan. If the certificate is new, check the clocks.',
		),
		renewExpired,
	),
	nodeDisk: byInstallation({
		usual:
			'Check `df -h` and `df -i` for /var/lib/kubelet and the folder of the container runtime, and free space. Do not delete files in the data directory of etcd.',
		talos:
			'Check `talosctl --nodes=NODE mounts` and `talosctl --nodes=NODE usage /var`, and free space, for example unused images and volumes. Do not delete files in the data directory of etcd.',
	}),
	kernelNetwork: byInstallation({
		usual:
			'Run `modprobe br_netfilter`, and set net.ipv4.ip_forward and net.bridge.bridge-nf-call-iptables to 1. Keep the settings in /etc/modules-load.d and /etc/sysctl.d, and run `sysctl --system`.',
		talos:
			'Add br_netfilter to machine.kernel.modules, and set net.ipv4.ip_forward and net.bridge.bridge-nf-call-iptables to 1 in machine.sysctls.',
	}),
};
