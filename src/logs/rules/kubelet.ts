import { byInstallation, unlessManaged, withKubeadm, ifKubeadm, composed } from '../../procedures/remedy.ts';
import { onNode, kubeletSettings } from '../../procedures/node-remedies.ts';
import { withError } from './counting.ts';
import { remedies } from './remedies.ts';
import { rulesOf, type Explanation, type LogRule } from './rule.ts';

const cgroupMissing: Explanation = {
	id: 'kubelet-cgroup-missing',
	layer: 'host',
	because: 'a cgroup controller that {0} needs is not enabled on this host',
	remedy:
		'Compare /proc/cgroups and /sys/fs/cgroup/cgroup.controllers with the line. On a Raspberry Pi, add cgroup_enable=memory cgroup_memory=1 to cmdline.txt. In a container, delegate the controllers.',
};

const mapNodeRole = composed(
	'On EKS, check that the IAM role of this node has an access entry, or is in the ConfigMap aws-auth in kube-system.',
);

const anonymous = {
	id: 'kubelet-anonymous',
	counts: 'if-lasting',
	target: 'api-server',
	because: 'the API server does not accept the credentials of {0}',
	remedy: remedies.kubeletCertificate,
} as const;

const untilRestart = { inError: true, fields: ['error'], isOverWhenReady: true } as const;

/** Source: messages of the kubelet 1.13 to 1.37. */
export const kubeletRules: readonly LogRule[] = rulesOf(
	['kubelet'],
	[
		{
			id: 'kubelet-swap',
			pattern: /running with swap on is not supported/i,
			layer: 'host',
			because: '{0} does not start while swap is enabled',
			remedy: remedies.swap,
		},
		{
			id: 'kubelet-cgroup-driver',
			pattern: /kubelet cgroup driver: "(\w+)" is different from docker cgroup driver: "(\w+)"/,
			because: '{0} uses the cgroup driver {1}, and the container runtime uses {2}',
			remedy: composed(
				'Set cgroupDriver in KubeletConfiguration to the driver of the container runtime.',
				kubeletSettings,
			),
		},
		{
			id: 'kubelet-cgroup-v1',
			pattern: /not run on a host using cgroup v1|\[ERROR SystemVerification\].{0,40}cgroups? v1 support/,
			layer: 'host',
			because: 'this host uses cgroup v1, which {0} does not support',
			remedy: composed(
				'Start the host with cgroup v2. As a temporary solution, set failCgroupV1: false in KubeletConfiguration.',
				kubeletSettings,
			),
		},
		{
			...cgroupMissing,
			components: ['dockerd'],
			needsComponent: true,
			pattern: /cgroup isn't mounted|mountpoint for \w+ not found/,
		},
		{
			...cgroupMissing,
			pattern:
				/missing required cgroups: [\w ]+|failed to find (?:memory|cpuset) cgroup|Following Cgroup subsystem not mounted|has some missing (?:controllers|paths)|mountpoint for \w+ not found/i,
		},
		{
			id: 'kubelet-kernel-settings',
			pattern: /invalid kernel flag: ([\w/.]+), expected value: (-?\d+)/,
			layer: 'host',
			because: '{0} requires the kernel setting {1} to be {2}',
			remedy: byInstallation({
				usual:
					'Set all kernel settings that the line names in /etc/sysctl.d, and run `sysctl --system`. protectKernelDefaults forbids the kubelet to set them.',
				talos:
					'Remove the settings that the line names from machine.sysctls in the machine configuration, or give them the expected values.',
			}),
		},
		{
			id: 'kubelet-in-container',
			pattern:
				/open \/dev\/kmsg: |Failed to start ContainerManager.{0,20}open \/proc\/sys\/\S+ (?:permission denied|read-only)/,
			layer: 'host',
			because: '{0} has no access to /dev/kmsg or /proc/sys, as in an unprivileged container',
			remedy:
				'Give the container of this node /dev/kmsg and a writable /proc/sys, or use a virtual machine. In a user namespace, enable the feature gate KubeletInUserNamespace.',
		},
		{
			id: 'kubelet-not-joined',
			pattern: /open (?<path>\/var\/lib\/kubelet\/config\.yaml): no such file/,
			target: 'file',
			because: '{0} has no {1}: this node was not initialized or joined',
			remedy: withKubeadm(
				composed(
					ifKubeadm,
					'On a new node, run `kubeadm init` or `kubeadm join`, which creates the file. If this node was in a cluster, copy the file from another node instead. Do not run `kubeadm reset`: it deletes the etcd data and the certificates of this node.',
				),
				composed('The program that set up this node writes the file. Find out why it has not.', onNode('')),
			),
		},
		{
			// The kubelet turns to the bootstrap file whatever is wrong with its own, and says why only in the line before.
			id: 'kubelet-kubeconfig-invalid',
			pattern: /bootstrap-kubelet\.conf: no such file/,
			withLine:
				/unable to read existing bootstrap client config from (?<path>\S{1,200}): (?!.{0,40}unable to read client-cert)(.{1,400}?)(?: for \S{1,80} (?:due )?to |\.? logger=|\.?$)/,
			because: '{0} cannot use {1}: {2}',
			remedy:
				'Keep a copy of {1}, and correct what the error names. The same file on another node shows the usual entries.',
		},
		{
			id: 'kubelet-certificate-expired',
			pattern:
				/bootstrap-kubelet\.conf: no such file|bootstrap client certificate.{0,80} is expired|unable to read client-cert \S*kubelet-client|certificate has expired and the server is not responsive/,
			because: 'the client certificate of {0} has expired or is missing',
			remedy: remedies.kubeletCertificate,
		},
		{
			id: 'kubelet-config-invalid',
			pattern:
				/kubelet config file "?(?<path>[^\s",]+)"?[:,] (?:error:? )?(?:failed to read kubelet config file \S+ error: )?(.*)/i,
			target: 'file',
			because: '{0} cannot use {1}: {2}',
			remedy: remedies.correctFile,
		},
		{
			id: 'kubelet-config-refused',
			pattern: /(?:failed to validate|invalid) kubelet ?configuration(?:, error)?:? (.*?)(?:, path: |$)/i,
			because: '{0} does not accept its configuration: {1}',
			remedy: remedies.correctFile,
		},
		{
			id: 'kubelet-credential-provider',
			pattern: /Failed to register CRI auth plugins(?:: | err=| error=)"?(.*)/,
			because: 'the image credential provider of {0} is not set up correctly: {1}',
			remedy:
				'Correct the file in --image-credential-provider-config, and check that each provider is a program in --image-credential-provider-bin-dir.',
		},
		{
			id: 'kubelet-node-labels',
			pattern: /unknown 'kubernetes\.io' or 'k8s\.io' labels specified with --node-labels: \[([^\]]*)\]/,
			because: '{0} cannot set the label {1}',
			remedy: 'Remove it from --node-labels, and set it with `kubectl label node NODE KEY=VALUE`.',
		},
		{
			id: 'kubelet-reserves-too-much',
			pattern: /invalid Node Allocatable configuration\. Resource "([\w-]+)"/,
			because: '{0} reserves more {1} than this node has',
			remedy: composed('Lower kubeReserved, systemReserved or evictionHard in KubeletConfiguration.', kubeletSettings),
		},
		{
			id: 'kubelet-checkpoint',
			pattern: /could not restore state from checkpoint.{0,600}?checkpoint file "(?<path>[^"]+)"/s,
			target: 'file',
			because: 'the checkpoint {1} is damaged, or does not match the configuration of {0}',
			remedy: unlessManaged(
				'If the policy of the CPU or memory manager was changed by mistake, restore it. Otherwise, drain the node, move the checkpoint file aside, and restart kubelet.',
				composed(
					'If the policy of the CPU or memory manager was changed by mistake, restore it. Otherwise, drain the node, and move the checkpoint file aside before the kubelet starts again.',
					kubeletSettings,
				),
			),
		},
		{
			id: 'kubelet-manifest-invalid',
			pattern: /(?<![^\s"])(?<path>\/[^\s:]+): couldn't parse as pod\((.*)\), please check/,
			layer: 'setup',
			target: 'file',
			counts: 'while-logged',
			because: '{0} cannot use {1}: {2}',
			remedy: remedies.correctFile,
		},
		{
			pattern: /(?:Could not|Can't) process manifest file/,
			topic: 'manifest-invalid',
			name: 'Could not process manifest file',
			fields: ['error'],
			isLeading: true,
			variants: [
				{
					id: 'kubelet-manifest-refused',
					pattern: /invalid pod: \[?(.*?)\]?(?= path="|$)/m,
					layer: 'setup',
					target: 'file',
					counts: 'while-logged',
					because: '{0} rejects a manifest: {1}',
					remedy: remedies.correctFile,
				},
			],
		},
		{
			id: 'kubelet-node-deleted',
			// The API server says "nodes". With "node", only the cache of the kubelet lacks it, as after an outage.
			pattern: /updating node status.{0,100}error getting node "([^"]+)": nodes "[^"]+" not found/i,
			endedBy: /^Successfully registered node/,
			counts: 'if-lasting',
			layer: 'kubelet',
			target: 'api-server',
			because: 'the Node {1} was deleted, and {0} registers it only at its start',
			remedy:
				'If the node was removed on purpose, stop here. Otherwise, restart the kubelet, and give the Node its labels and taints again.',
		},
		{
			id: 'kubelet-no-serving-certificate',
			pattern: /no serving certificate available for the kubelet/,
			counts: 'if-lasting',
			layer: 'kubelet',
			because: '{0} has no serving certificate, which kubectl logs and exec need',
			remedy:
				'Look for a pending request of this node in `kubectl get csr`. Approve it only if its requestor, names and addresses are those of the node.',
		},
		{
			id: 'kubelet-node-ip',
			pattern: /(?:node IP|nodeIP): "([^"]*)" not found in the host's network interfaces/,
			layer: 'host',
			because: 'this host does not have the address {1} of {0}',
			remedy: 'Set --node-ip to an address of this host.',
		},
		{
			id: 'kubelet-resolv-conf',
			pattern: /open (?<path>\/run\/systemd\/resolve\/resolv\.conf): no such file/,
			target: 'file',
			because: '{0} cannot create pods without {1}',
			remedy: unlessManaged(
				'Start systemd-resolved, or set resolvConf in KubeletConfiguration to a file that lists the DNS servers of this node.',
				composed(
					'Set resolvConf in KubeletConfiguration to a file that lists the real DNS servers of this node.',
					kubeletSettings,
				),
			),
		},
		{
			id: 'kubelet-name-changed',
			pattern:
				/node "?([^\s"]+)"? (?:is not allowed to|cannot) modify node "?([^\s"]+)|User "system:node:([^"]+)" cannot .{0,200}(?:can only access (?:node lease|CSINode) with the same name|only its own Node object)/,
			because: 'the {0} certificate was issued for node {1}, but the node has a different name now',
			remedy: 'Restore the previous host name, or set --hostname-override to the name in the certificate.',
		},
		{
			id: 'kubelet-disk-pressure',
			pattern:
				/(?:must evict pod\(s\) to|[Aa]ttempting to) reclaim.{0,20}(?:ephemeral-storage|nodefs|imagefs)|The node (?:was low on resource: ephemeral-storage|had condition: \[DiskPressure)|untolerated taint \{node\.kubernetes\.io\/disk-pressure/,
			layer: 'host',
			counts: 'if-lasting',
			because: 'the node is low on disk space, so {0} evicts pods',
			remedy: remedies.nodeDisk,
		},
		{
			pattern: /PLEG is not healthy: pleg was last seen/,
			topic: 'runtime-unhealthy',
			name: 'PLEG is not healthy',
			...untilRestart,
			id: 'kubelet-pleg',
			layer: 'runtime',
			target: 'runtime',
			kind: 'symptom',
			because: 'the container runtime does not list its containers in time (PLEG is not healthy)',
			remedy: remedies.slowRuntime,
		},
		{
			pattern: /container runtime is down/,
			topic: 'runtime-unhealthy',
			name: 'container runtime is down',
			...untilRestart,
			id: 'kubelet-runtime-down',
			layer: 'runtime',
			target: 'runtime',
			kind: 'symptom',
			counts: 'if-lasting',
			because: '{0} finds that the container runtime is down',
			remedy: remedies.startRuntime,
		},
		{
			pattern: /CrashLoopBackOff.*container=(?:etcd|kube-(?:apiserver|controller-manager|scheduler)) /,
			topic: 'container-restarting',
			name: 'CrashLoopBackOff of a control plane container',
			inError: true,
			fields: ['error'],
			variants: [
				{
					id: 'kubelet-etcd-restarts',
					pattern: /container=(etcd) /,
					layer: 'etcd',
					target: 'etcd',
					kind: 'symptom',
					counts: 'if-lasting',
					because: 'the container {1} exits again and again',
					remedy: onNode(
						'Its own log has the reason: run `quorum inspect /var/log/pods` or `quorum diagnose` as root on this node.',
					),
					onHost: [],
				},
				{
					id: 'kubelet-control-plane-restarts',
					pattern: /container=(kube-apiserver) /,
					layer: 'api-server',
					target: 'api-server',
					kind: 'symptom',
					counts: 'if-lasting',
					because: 'the container {1} exits again and again',
					remedy: onNode(
						'Its own log has the reason: run `quorum inspect /var/log/pods` or `quorum diagnose` as root on this node.',
					),
					onHost: [],
				},
			],
		},
		{
			...anonymous,
			pattern: /Unable to register node.{0,300}(?:User "system:anonymous"|Unauthorized)/,
			variants: [
				{
					...anonymous,
					id: 'kubelet-unauthorized-on-ec2',
					pattern: /Unauthorized.{0,100}\bnode="?(?:ip(?:-\d{1,3}){4}|i-[\da-f]{17})\b/,
					remedy: composed(
						byInstallation({ usual: '', unknown: mapNodeRole, provider: mapNodeRole }),
						remedies.kubeletCertificate,
					),
				},
			],
		},
		{ ...anonymous, pattern: /is forbidden: User "system:anonymous"/, needsComponent: true },
		{
			id: 'kubelet-node-refused',
			pattern: /Unable to register node.{0,400}? is (?:invalid|forbidden): (?!User )(.*?)(?: node="[^"]*")?$/,
			counts: 'if-lasting',
			target: 'api-server',
			because: 'the API server refuses to register the node: {1}',
			remedy: 'Correct the name, labels or taints of the node in the flags of the kubelet, as the message says.',
		},
		{
			id: 'kubelet-node-unknown',
			// A kubelet updates the status only of a node that it has registered.
			pattern: /node "([^"]+)" not found(?<!updating node status.{1,300})/,
			endedBy: /^(?:Observed pod startup duration|Successfully registered node|Node was previously registered)/,
			needsComponent: true,
			kind: 'vague',
			counts: 'if-lasting',
			layer: 'api-server',
			target: 'api-server',
			because: '{0} has not registered the node {1} with the API server',
			remedy: composed(
				'If the Node has another name in `kubectl get nodes`, the host name has changed: restore it.',
				remedies.pendingNode,
				remedies.diagnoseNode,
			),
			onHost: [],
		},
		{ pattern: 'Failed to run kubelet', topic: 'start-refused', ...withError },
		{ pattern: 'Kubelet version', topic: 'normal', phase: 'start' },
		{ pattern: 'Started kubelet', topic: 'normal', phase: 'ready' },
		{
			pattern: /^(?:Successfully registered node|successfully acquired lease)/,
			topic: 'normal',
			name: 'Successfully registered node',
			phase: 'ready',
		},
	],
);
