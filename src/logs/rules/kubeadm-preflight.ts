import { remedies } from './remedies.ts';
import { rulesOf, type LogRule } from './rule.ts';
import { onlyIf, overwriting } from '../../procedures/remedy.ts';

/** A warning is a cause only if the kubelet or the control plane then does not start. */
const waitFailed =
	/phase (?:wait-control-plane|kubelet-start|kubelet-wait-bootstrap)|kubelet (?:isn't running or healthy|is not healthy)|Initial timeout of \w+ passed/;

/** Source: the preflight checks of kubeadm 1.13 to 1.36. */
export const preflightRules: readonly LogRule[] = rulesOf(
	['kubeadm'],
	[
		{
			id: 'kubeadm-not-root',
			pattern: /\[ERROR IsPrivilegedUser\]/,
			layer: 'host',
			because: '{0} does not run as root',
			remedy: 'Run the command as root.',
		},
		{
			id: 'kubeadm-ran-before',
			pattern: /\[ERROR (?:FileAvailable|DirAvailable)--(?:etc-kubernetes|var-lib-etcd)|\[ERROR Port-\d+\](?=.)/,
			withLine: /\[ERROR (?:FileAvailable|DirAvailable)--(?:etc-kubernetes|var-lib-etcd)/,
			because: 'this node has files of an earlier `kubeadm init` or `kubeadm join`',
			remedy: onlyIf(
				'If this node is or was in a cluster that you need, do not run the command again: `quorum diagnose` on the node shows what is broken. Continue only if it shows no data that you need.',
				overwriting(
					'Only if the earlier attempt can be discarded, run `kubeadm reset`: it deletes the etcd data, the certificates and the manifests of this node.',
				),
			),
		},
		{
			id: 'kubeadm-port-in-use',
			pattern: /\[ERROR Port-\d+\]: Port (\d+) is in use/,
			because: 'another process uses the port {1}',
			remedy:
				'Find it with `ss -ltnp`. It can be a kubelet of an earlier attempt, K3s, MicroK8s, an etcd unit or a load balancer.',
		},
		{
			id: 'kubeadm-swap',
			pattern: /\[ERROR Swap\]/,
			layer: 'host',
			because: 'swap is enabled on this node',
			remedy: remedies.swap,
		},
		{
			id: 'kubeadm-swap-warning',
			pattern: /\[WARNING Swap\]/,
			withLine: /kubelet (?:isn't running or healthy|is not healthy)/,
			layer: 'host',
			because: 'the kubelet does not start, and swap is enabled on this node',
			remedy: remedies.swap,
		},
		{
			id: 'kubeadm-resources',
			pattern: /\[ERROR (?:NumCPU|Mem)\]: (.*)/,
			layer: 'host',
			because: 'this machine is too small: {1}',
			remedy: 'Give a control plane node at least 2 CPUs and 2 GiB of memory.',
		},
		{
			id: 'kubeadm-kernel-network',
			pattern: /\[ERROR FileContent--proc-sys-net[^\]]*\]: (.*)/,
			layer: 'kubelet',
			because: 'the kernel is not set up to forward the traffic of pods: {1}',
			remedy: remedies.kernelNetwork,
		},
		{
			id: 'kubeadm-program-missing',
			pattern: /\[ERROR FileExisting-([\w-]+)\]|\[ERROR KubeletVersion\]: couldn't get (kubelet) version/,
			layer: 'host',
			because: '{1} is not installed, or not in the PATH',
			remedy: 'Install {1}, and check the PATH that sudo uses.',
		},
		{
			id: 'kubeadm-kubelet-version',
			pattern: /\[ERROR KubeletVersion\]/,
			layer: 'kubelet',
			because: 'the version of the kubelet does not match the control plane',
			remedy: 'Install the kubelet of the same minor version as the control plane. It must never be newer.',
		},
		{
			id: 'kubeadm-system',
			pattern: /\[ERROR SystemVerification\]: (.*)/,
			layer: 'host',
			because: 'this host does not meet a requirement of Kubernetes: {1}',
			remedy: 'Use a kernel and a container runtime that this version of Kubernetes supports.',
		},
		{
			id: 'kubeadm-several-runtimes',
			pattern: /found multiple CRI (?:endpoints|sockets)/i,
			layer: 'runtime',
			because: 'this host has several container runtimes',
			remedy: 'Choose one with --cri-socket, or with nodeRegistration.criSocket in the configuration.',
		},
		{
			id: 'kubeadm-runtime-down',
			pattern: /\[ERROR (?:CRI|Service-Docker|IsDockerSystemdCheck)\]/,
			layer: 'runtime',
			target: 'runtime',
			kind: 'vague',
			because: 'the container runtime is not running',
			remedy: remedies.startRuntime,
		},
		{
			id: 'kubeadm-sandbox-registry',
			pattern:
				/detected that the sandbox image "(([^"/]+)\/[^"]*)" of the container runtime is inconsistent.{0,120}?"(?!\2\/)([^"/]+\/[^"]*)"/,
			withLine: waitFailed,
			layer: 'runtime',
			because:
				'the control plane does not start, and the container runtime takes its sandbox image from {2}, which kubeadm does not use',
			remedy:
				'If the node cannot pull {1}, no pod starts. Set the sandbox image in /etc/containerd/config.toml to {3}, and restart containerd. `journalctl -u kubelet` shows whether the pull failed.',
		},
		{
			id: 'kubeadm-proxy',
			pattern: /\[WARNING HTTPProxy\]: Connection to "([^"]+)" uses proxy/,
			withLine: /error execution phase|Initial timeout of \w+ passed/,
			because: 'the connection to {1} goes through a proxy',
			remedy:
				'Check HTTPS_PROXY. Add the addresses of the nodes, the control plane endpoint, and the service and pod networks to NO_PROXY.',
		},
		{
			id: 'kubeadm-upgrade-job',
			pattern: /\[ERROR CreateJob\]/,
			layer: 'workloads',
			because: 'the test Job of the upgrade did not complete',
			remedy:
				'Read `kubectl get events --namespace kube-system`. The Job needs a node that is not cordoned, a working pod network, and the pause image.',
		},
		{
			id: 'kubeadm-nodes-not-ready',
			pattern: /there are NotReady (?:control-planes|masters) in the cluster: \[([^\]]*)\]/,
			layer: 'kubelet',
			because: 'control plane nodes are not ready: {1}',
			remedy: remedies.diagnoseNode,
		},
		{
			id: 'kubeadm-coredns',
			pattern: /\[ERROR CoreDNS(?:UnsupportedPlugins|Migration)\]: (.*)/,
			layer: 'workloads',
			because: '{0} cannot migrate CoreDNS: {1}',
			remedy:
				'Save the ConfigMap coredns. Then use a CoreDNS version and plugins that this kubeadm knows, or skip the phase addon/coredns and upgrade CoreDNS yourself.',
		},
		{
			id: 'kubeadm-preflight',
			pattern: /\[ERROR ([\w./-]+)\]: (.*)/,
			kind: 'vague',
			because: 'the preflight check {1} fails: {2}',
			remedy: 'Correct what the check names, and run the command again. To ignore the check only hides the problem.',
		},
	],
);
