import { byInstallation, unlessManaged, withKubeadm, composed } from '../../procedures/remedy.ts';
import { howToRead, kubeletSettings, runtimeSettings } from '../../procedures/node-remedies.ts';
import { remedies } from './remedies.ts';
import { rulesOf, type Explanation, type LogRule } from './rule.ts';

const clients = ['kubelet', 'kubeadm', 'crictl'];

/** containerd keeps its state in bbolt, as etcd does, and crashes with the same words. */
export const runtimeDatabasePanic: Explanation = {
	id: 'runtime-database-panic',
	components: ['containerd'],
	needsComponent: true,
	layer: 'runtime',
	because: 'containerd crashes on its damaged metadata database',
	remedy: remedies.runtimeState,
	includesStart: true,
};

/** Source: messages of containerd 1.4 to 2.1, runc, and the clients of the CRI. */
export const runtimeRules: readonly LogRule[] = rulesOf(
	['containerd', 'crio', ...clients],
	[
		{
			id: 'runtime-mirrors-and-config-path',
			pattern: /`(mirrors|configs\.tls)` cannot be set when `config_path` is provided/,
			layer: 'runtime',
			counts: 'until-restart',
			because: 'the CRI plugin of containerd does not load, because both {1} and config_path are set',
			remedy: unlessManaged(
				'In /etc/containerd/config.toml, remove registry.{1}, and put these settings in hosts.toml files below config_path. Then restart containerd.',
				composed('Remove registry.{1} from the settings of containerd.', runtimeSettings),
			),
		},
		{
			id: 'runtime-cri-not-loaded',
			pattern:
				/failed to load plugin(?=.{0,400}io\.containerd\.(?:grpc\.v1\.cri|cri\.v1)).{0,200}?((?:invalid (?:plugin|cri image) config|failed to create CRI service|unable to load CRI).*)/,
			layer: 'runtime',
			counts: 'until-restart',
			because: 'the CRI plugin of containerd does not load: {1}',
			remedy: unlessManaged(
				'Correct this setting in /etc/containerd/config.toml, and restart containerd. `containerd config default` prints a valid file for this version.',
				composed('Correct this setting of the container runtime.', runtimeSettings),
			),
		},
		{
			id: 'runtime-config-invalid',
			pattern:
				/failed to (?:load|unmarshal) TOML(?: from)?:? (.*)|(invalid disabled plugin URI .*|invalid plugin key URI .*)/,
			layer: 'runtime',
			target: 'file',
			because: 'containerd cannot use its configuration: {1}',
			remedy: unlessManaged(
				'Correct this setting in /etc/containerd/config.toml, and restart containerd. `containerd config default` prints a valid file for this version.',
				composed('Correct this setting of the container runtime.', runtimeSettings),
			),
		},
		{
			id: 'runtime-state-damaged',
			pattern:
				/failed to recover state: |failed to create prepare snapshot dir.{0,300}no such file|io\.containerd\.metadata\.v1\.bolt.{0,200}invalid database/,
			layer: 'runtime',
			because: 'the stored state of containerd is damaged',
			remedy: remedies.runtimeState,
			includesStart: true,
		},
		{
			id: 'runtime-without-cri',
			components: clients,
			pattern: /unknown service runtime\.v1/,
			layer: 'runtime',
			target: 'runtime',
			because: 'the container runtime does not provide the CRI version that {0} needs',
			remedy: unlessManaged(
				'Remove "cri" from disabled_plugins in /etc/containerd/config.toml, or upgrade the container runtime, and restart it.',
				composed(
					'Check that the endpoint is that of the container runtime of this installation, and why its CRI plugin has not loaded.',
					howToRead('containerd'),
				),
			),
		},
		{ pattern: 'Daemon has completed initialization', components: ['dockerd'], topic: 'normal', phase: 'ready' },
		{
			id: 'runtime-docker-exits',
			components: ['dockerd'],
			pattern:
				/^(?:failed to start daemon: |Error starting daemon: |(?=unable to configure the Docker daemon ))(.{1,500})/,
			kind: 'vague',
			because: 'Docker does not start: {1}',
			remedy:
				'Correct what the line names, usually in /etc/docker/daemon.json or in the flags of the unit. Do not delete /var/lib/docker: it has the volumes.',
		},
		{
			id: 'runtime-docker-down',
			components: clients,
			pattern: /Cannot connect to the Docker daemon at (\S+?)\.? Is/,
			layer: 'runtime',
			target: 'runtime',
			kind: 'symptom',
			because: 'the container runtime is not responding to {0} at {1}',
			remedy: byInstallation({
				usual: 'Check `systemctl status docker`, and start it.',
				talos: 'This installation does not use Docker. Remove the setting that selects it.',
				statefulSet: 'Start Docker on the node.',
			}),
		},
		{
			id: 'runtime-endpoint-missing',
			components: clients,
			pattern: /the container runtime endpoint address was not specified or empty|using dockershim is not supported/,
			layer: 'kubelet',
			because: '{0} has no endpoint of a container runtime',
			remedy:
				'Set containerRuntimeEndpoint in KubeletConfiguration, for example to unix:///run/containerd/containerd.sock. Since Kubernetes 1.24, Docker needs cri-dockerd.',
		},
		{
			id: 'runtime-cgroup-driver',
			pattern:
				/expected cgroupsPath to be of format "slice:prefix:name"|cgroup-parent for systemd cgroup should be a valid slice/,
			layer: 'runtime',
			because: 'the container runtime uses the cgroup driver systemd, and the kubelet uses cgroupfs',
			remedy: remedies.cgroupDriver,
		},
		{
			id: 'runtime-program-missing',
			pattern: /exec: "(runc|crun|containerd-shim[\w-]*)": executable file not found|binary not installed "([\w-]+)"/,
			layer: 'runtime',
			because: 'the container runtime cannot find {1}',
			remedy: 'Install {1} in the PATH of the container runtime.',
		},
		{
			id: 'runtime-overlay-unsupported',
			pattern:
				/failed to mount rootfs component &\{overlay .{0,2000}invalid argument|"overlayfs" snapshotter cannot be enabled|does not support d_type/,
			layer: 'runtime',
			counts: 'if-lasting',
			because: 'overlayfs does not work on the file system of the container runtime',
			remedy:
				'Put the folder of the container runtime on ext4, or on XFS with ftype=1, or choose another snapshotter. All images are then pulled again.',
		},
		{
			id: 'runtime-libseccomp',
			pattern: /runc.{0,80}undefined symbol: seccomp_/,
			layer: 'runtime',
			because: 'runc needs a newer libseccomp',
			remedy: 'Upgrade libseccomp, or install a statically linked runc.',
		},
		{
			id: 'runtime-handler-missing',
			pattern: /no runtime for "([^"]+)" is configured/,
			layer: 'workloads',
			because: 'containerd has no runtime {1}',
			remedy: unlessManaged(
				'Add the runtime to /etc/containerd/config.toml and restart containerd, or correct the RuntimeClass of the pod.',
				composed(
					'Add the runtime to the settings of the container runtime, or correct the RuntimeClass of the pod.',
					runtimeSettings,
				),
			),
		},
		{
			id: 'runtime-sandbox-restarts',
			components: ['kubelet'],
			pattern: /SandboxChanged|Pod sandbox changed, it will be killed/,
			withLine: /kube-(?:apiserver|proxy|scheduler|controller-manager)|\betcd\b/,
			layer: 'runtime',
			kind: 'vague',
			counts: 'if-lasting',
			because: 'the sandbox of a system pod is created again, as happens when the cgroup drivers differ',
			remedy: remedies.cgroupDriver,
		},
	],
);

/** Source: messages of the CNI library, its reference plugins, Flannel, Calico and CoreDNS. */
export const networkRules: readonly LogRule[] = rulesOf(
	['kubelet', 'containerd', 'crio'],
	[
		{
			id: 'cni-program-missing',
			pattern: /failed to find plugin "([\w-]+)" in path \[([^\]]*)\]/,
			layer: 'workloads',
			because: 'the CNI plugin {1} is not installed in {2}',
			remedy: 'Install the CNI plugins in {2}, or set bin_dir of the container runtime to the folder that has them.',
		},
		{
			id: 'cni-version',
			pattern: /incompatible CNI versions; config is "([\d.]+)"/,
			layer: 'workloads',
			because: 'a CNI plugin does not support the version {1} of its configuration',
			remedy:
				'Upgrade the CNI plugins, or set cniVersion in the file in /etc/cni/net.d to a version that the line lists.',
		},
		{
			id: 'cni-bridge-address',
			pattern: /"?cni0"? already has an IP address different from ([\d./]+)/,
			layer: 'workloads',
			because: 'the bridge cni0 has an address from an earlier pod network, not {1}',
			remedy: byInstallation({
				usual:
					'Drain the node, and run `ip link delete cni0`. The plugin creates the bridge again. Pods on it lose their network until they are created again.',
				talos: 'Drain the node, and reboot it. The plugin then creates the bridge again.',
			}),
		},
		{
			id: 'cni-addresses-exhausted',
			pattern: /no IP addresses available in range set: ([\w.:-]+)/,
			layer: 'workloads',
			because: 'all pod addresses of this node are allocated ({1})',
			remedy:
				'Compare the files in /var/lib/cni/networks with the pods of this node. Move only the files of addresses that no pod uses aside.',
		},
		{
			id: 'flannel-pod-cidr',
			components: ['flannel'],
			pattern: /node "[^"]+" pod cidr not assigned|subnet "[^"]+" specified in the flannel net config doesn't contain/,
			layer: 'controllers',
			because: 'the node has no pod CIDR within the network of Flannel',
			remedy: composed(
				'Set --allocate-node-cidrs=true and --cluster-cidr of kube-controller-manager, and the same network in the ConfigMap kube-flannel-cfg.',
				withKubeadm('With kubeadm, give a new cluster --pod-network-cidr.', ''),
			),
		},
		{
			id: 'flannel-netfilter',
			components: ['flannel'],
			pattern: /Failed to check br_netfilter/,
			layer: 'host',
			because: 'the kernel module br_netfilter is not loaded',
			remedy: remedies.kernelNetwork,
		},
		{
			id: 'cni-agent-down',
			pattern:
				/\/run\/(flannel)\/subnet\.env: no such file|\/var\/lib\/(calico)\/nodename: no such file|unable to connect to (Cilium) (?:daemon|agent)/,
			layer: 'workloads',
			counts: 'if-lasting',
			because: 'the agent of the network plugin {1} does not run on this node',
			remedy: 'Read the log of its pod on this node. If you no longer use {1}, move its file out of /etc/cni/net.d.',
		},
		{
			id: 'cni-token-expired',
			pattern:
				/(?:error getting ClusterInformation|type=\\{0,3}"calico\\{0,3}" failed \(\w{1,10}\)): connection is unauthorized(?!: .{0,200}forbidden)/,
			layer: 'workloads',
			because: 'the API server rejects the token of the Calico CNI plugin',
			remedy:
				'Restart the calico-node pod of this node, which writes a new token, and check the clock. If you no longer use Calico, move its files out of /etc/cni/net.d.',
		},
		{
			id: 'cni-bgp-down',
			components: ['kubelet', 'kubectl'],
			// The date of the next line can follow without a space.
			pattern: /BIRD is not ready: BGP not established with ([\da-f.:,]{2,2000}?)(?=\d{4}-\d\d-|[^\da-f.:,]|$)/,
			layer: 'workloads',
			counts: 'if-lasting',
			because: 'Calico has no BGP session with {1}',
			remedy:
				'Check that these addresses are those of nodes that run calico-node, and that TCP port 179 is open between the nodes. If Calico has chosen the address of another interface on any node, set IP_AUTODETECTION_METHOD, or nodeAddressAutodetectionV4 with the operator.',
		},
		{
			id: 'service-network-broken',
			components: ['kubelet', 'containerd', 'coredns', 'flannel'],
			pattern:
				/dial tcp (10\.(?:96|43|233)\.0\.1:443): (?:connect: )?(i\/o timeout|no route to host|connection refused|network is unreachable)/,
			layer: 'workloads',
			kind: 'symptom',
			counts: 'if-lasting',
			because: 'the Service of the API server, {1}, is not reachable from this node: {2}',
			remedy:
				'Check that kube-proxy runs on this node, that the firewall allows forwarding, and that the pod and service networks do not overlap with the network of the nodes.',
		},
		{
			id: 'cni-not-configured',
			kind: 'symptom',
			pattern: /NetworkPluginNotReady|Unable to update cni config/,
			endedBy: /Fast updating node status as it just became ready|NodeReady\b/,
			layer: 'workloads',
			counts: 'if-lasting',
			because: 'no network plugin (CNI) is configured on this node',
			remedy: byInstallation({
				usual: unlessManaged(
					'Install a pod network add-on, such as Calico, Cilium or Flannel. If one is installed, read the log of its pod on this node: it must write a file to /etc/cni/net.d.',
					'This installation brings a pod network. Install an add-on only if that was turned off in its settings: two of them break the network. Otherwise, read the log of its pod on this node, or of the service if it has no pod.',
				),
				openshift:
					'Check `oc get clusteroperator network`, and the pods of this node in openshift-multus and openshift-ovn-kubernetes or openshift-sdn. They also need approved requests in `oc get csr`. Do not install another add-on.',
			}),
		},
		{
			id: 'kube-proxy-conntrack',
			components: ['kube-proxy'],
			pattern: /nf_conntrack(?:_max|\/parameters\/hashsize): (?:permission denied|operation not supported|read-only)/,
			layer: 'workloads',
			because: 'kube-proxy may not change the conntrack limits of the kernel, as in a container',
			remedy: 'Set conntrack.maxPerCore: 0 in the ConfigMap kube-proxy, and set the limit on the host.',
		},
		{
			id: 'coredns-loop',
			components: ['coredns'],
			pattern: /plugin\/loop: Loop \(.{0,80}\) detected/,
			layer: 'workloads',
			because: 'CoreDNS forwards queries to itself',
			remedy: unlessManaged(
				'Set resolvConf in KubeletConfiguration to a file with the real DNS servers, such as /run/systemd/resolve/resolv.conf. Then restart kubelet and the CoreDNS pods.',
				composed(
					'Set resolvConf in KubeletConfiguration to a file that lists the real DNS servers of this node.',
					kubeletSettings,
					'Then restart the CoreDNS pods.',
				),
			),
		},
	],
);
