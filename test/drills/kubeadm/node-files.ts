/** What a node has before kubeadm runs, laid out as the packages of Kubernetes and containerd do it. */
import { stringify } from 'yaml';
import type { Host } from '../drill.ts';
import { workstationAddress } from '../machines.ts';

export const pauseImage = 'registry.k8s.io/pause:3.10.2';
export const auditLog = '/var/log/kubernetes/audit.log';
export const paths = {
	kubeletDropIn: '/etc/systemd/system/kubelet.service.d/10-kubeadm.conf',
	kubeletConfig: '/var/lib/kubelet/config.yaml',
	kubeletFlags: '/var/lib/kubelet/kubeadm-flags.env',
	patches: '/root/patches',
	containerd: '/etc/containerd/config.toml',
	podNetwork: '/etc/cni/net.d/10-pods.conflist',
};

const auditPolicy = '/etc/kubernetes/audit/policy.yaml';

export function manifestOf(program: string): string {
	return `/etc/kubernetes/manifests/${program}.yaml`;
}

export function podRangeOf(hosts: readonly Host[], host: Host): string {
	return `10.244.${hosts.indexOf(host)}.0/24`;
}

/** The kernel drops these routes with the address or the link. */
export function writeRoutes(hosts: readonly Host[], host: Host): string {
	const others = hosts.filter(each => each !== host).map(each => `${podRangeOf(hosts, each)} via ${each.address}`);
	return [`default via ${workstationAddress}`, ...others].map(route => `ip route replace ${route}`).join('\n');
}

export function writeNodeFiles(hosts: readonly Host[], host: Host): Record<string, string> {
	const lines = (...each: string[]) => `${each.join('\n')}\n`;
	const install = ['[Install]', 'WantedBy=multi-user.target'];
	const ipam = { type: 'host-local', subnet: podRangeOf(hosts, host), routes: [{ dst: '0.0.0.0/0' }] };
	const rules = [
		{ level: 'None', nonResourceURLs: ['*'] },
		{ level: 'None', verbs: ['get', 'update'], resources: [{ group: 'coordination.k8s.io' }] },
		{ level: 'Metadata' },
	];
	return {
		'/etc/resolv.conf': `nameserver ${workstationAddress}\n`,
		'/etc/systemd/system/containerd.service': lines(
			...['[Unit]', 'Description=containerd container runtime', '[Service]', 'Type=notify'],
			...['ExecStart=/usr/bin/containerd', 'Delegate=yes', 'KillMode=process', 'Restart=always', 'RestartSec=5'],
			...install,
		),
		'/etc/systemd/system/kubelet.service': lines(
			...['[Unit]', 'Description=kubelet', 'StartLimitIntervalSec=0', '[Service]', 'ExecStart=/usr/bin/kubelet'],
			...['Restart=always', 'RestartSec=10', ...install],
		),
		[paths.kubeletDropIn]: lines(
			'[Service]',
			'Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"',
			`Environment="KUBELET_CONFIG_ARGS=--config=${paths.kubeletConfig}"`,
			`EnvironmentFile=-${paths.kubeletFlags}`,
			'EnvironmentFile=-/etc/default/kubelet',
			'ExecStart=',
			'ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS',
		),
		[paths.containerd]: lines(
			...['version = 2', '[plugins."io.containerd.grpc.v1.cri"]', `  sandbox_image = "${pauseImage}"`],
			...['  restrict_oom_score_adj = true', '  [plugins."io.containerd.grpc.v1.cri".cni]'],
			...['    bin_dir = "/usr/lib/cni"', '    conf_dir = "/etc/cni/net.d"'],
		),
		[paths.podNetwork]: JSON.stringify(
			{ cniVersion: '0.4.0', name: 'pods', plugins: [{ type: 'ptp', ipam }] },
			null,
			2,
		),
		[auditPolicy]: stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', omitStages: ['RequestReceived'], rules }),
	};
}

export interface Versions {
	readonly version: string;
	readonly dnsVersion: string;
	readonly etcd: { readonly version: string };
}

/** Without `endpoint`, all clients use the first node. */
export function writeKubeadmFile(
	first: Host,
	versions: Versions,
	certificateKey: string,
	{
		endpoint,
		isPlain,
		certificatesDir,
	}: { readonly endpoint?: string; readonly isPlain: boolean; readonly certificatesDir?: string },
): string {
	const apiVersion = 'kubeadm.k8s.io/v1beta4';
	const mount = (name: string, path: string) => ({
		name,
		hostPath: path,
		mountPath: path,
		pathType: 'DirectoryOrCreate',
	});
	const audit = { 'audit-policy-file': auditPolicy, 'audit-log-path': auditLog };
	const documents = [
		{
			apiVersion,
			kind: 'InitConfiguration',
			certificateKey,
			localAPIEndpoint: { advertiseAddress: first.address },
			patches: { directory: paths.patches },
		},
		{
			apiVersion,
			kind: 'ClusterConfiguration',
			kubernetesVersion: `v${versions.version}`,
			controlPlaneEndpoint: endpoint,
			certificatesDir,
			networking: { podSubnet: '10.244.0.0/16' },
			dns: { imageTag: `v${versions.dnsVersion}` },
			etcd: { local: { imageTag: `${versions.etcd.version}-0` } },
			apiServer: isPlain
				? {}
				: {
						extraArgs: Object.entries(audit).map(([name, value]) => ({ name, value })),
						extraVolumes: [mount('audit-policy', '/etc/kubernetes/audit'), mount('audit-log', '/var/log/kubernetes')],
					},
		},
		{
			apiVersion: 'kubelet.config.k8s.io/v1beta1',
			kind: 'KubeletConfiguration',
			cgroupDriver: 'cgroupfs',
			failCgroupV1: false,
			failSwapOn: false,
			resolvConf: '/etc/resolv.conf',
			// Else a container that has failed in some drills would wait for minutes after an undo.
			featureGates: { KubeletCrashLoopBackOffMax: true },
			crashLoopBackOff: { maxContainerRestartPeriod: '10s' },
		},
		{
			apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
			kind: 'KubeProxyConfiguration',
			// These settings belong to the whole machine.
			conntrack: { maxPerCore: 0, min: 0, tcpEstablishedTimeout: '0s', tcpCloseWaitTimeout: '0s' },
		},
	];
	return documents.map(each => stringify(each)).join('---\n');
}
