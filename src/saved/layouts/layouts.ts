import type { Layout, Row } from './layout.ts';

const kubeletLog = '{namespace}_{pod}_*/{container}/{run}.log*';
const kubeletLink = String.raw`{pod}_{namespace}_{container}-[\da-f]{64}.log*`;

const ofMustGather: Row = ['log', 'namespaces/{namespace}/pods/{pod}/{container}/*/logs/(?:{previous}|current)*.log'];
const ofTroubleshoot: Row = ['log', 'pods/logs/{namespace}/{pod}/{container}{previous=-previous}?.log'];
const ofTalos: Row = ['log', '{node}/kubernetes-logs/{namespace}/{pod}{previous=-exited}?.log'];

/** Paths that mean the same at any depth, in any bundle and outside of one. */
export const commonRows: readonly Row[] = [
	['log', `(?:pods/)?${kubeletLog}`],
	['copy', `(?:containers/)?${kubeletLink}`],
	ofMustGather,
	ofTroubleshoot,
	ofTalos,
];

const machineFiles = [
	'etc/kubernetes/manifests/[^/]+',
	'etc/etcd/[^/]+\\.(?:conf|ya?ml|env)',
	'etc/containerd/config\\.toml',
	'etc/rancher/(?:k3s|rke2)/config\\.yaml',
	'var/lib/kubelet/(?:config\\.yaml|kubeadm-flags\\.env)',
].join('|');

/** Source: kubectl, `clusterinfo_dump.go`. */
const dump: Layout = {
	name: 'kubectl cluster-info dump',
	mark: 'kube-system/(?:*/logs.txt|replication-controllers.(?:json|yaml))',
	rows: [
		['list', '{resource=nodes}.(?:json|yaml)'],
		['list', '{namespace}/{resource}.(?:json|yaml)'],
		['containers', '{namespace}/{pod}/logs.txt'],
	],
};

/** Source: openshift/must-gather and `oc adm inspect`. Of most cluster-scoped kinds, it has only what an operator names. */
const mustGather: Layout = {
	name: 'OpenShift must-gather',
	distribution: 'openshift',
	mark: 'cluster-scoped-resources/*/**|namespaces/*/core/pods.yaml',
	unwanted: 'namespaces/*/core/secrets(?:.yaml|/*)|audit_logs/**|event-filter.html',
	collects: { objects: 'oc adm must-gather', etcd: 'oc adm must-gather', host: 'oc adm node-logs NODE -u kubelet' },
	rows: [
		ofMustGather,
		['time', 'timestamp'],
		['list', 'cluster-scoped-resources/{group}/{resource}.yaml'],
		['member', 'cluster-scoped-resources/{group=core}/{resource=nodes|persistentvolumes}/*.yaml'],
		['objects', 'cluster-scoped-resources/{group}/{resource}/*.yaml'],
		['list', 'namespaces/{namespace}/{group}/{resource}.yaml'],
		['objects', 'namespaces/{namespace}/{resource=pods}/*/*.yaml'],
		['objects', 'namespaces/{namespace}/{group}/{resource}/*.yaml'],
		['objects', 'namespaces/*/*.yaml', { resource: 'namespaces' }],
		['log', 'host_service_logs/*/{unit}_service.log'],
		['log', 'nodes/{node}/*_logs_{unit}(?:.gz)?'],
		['output', 'nodes/{node}/dmesg', { command: 'dmesg' }],
		['output', 'etcd_info/{command=(?:member|endpoint|alarm)_[a-z]+}.json', { command: '{command} of etcdctl' }],
		['skip', '**'],
	],
};

/** Source: siderolabs/go-talos-support. Up to Talos 1.6, a node has fewer folders. */
const talos: Layout = {
	name: 'talosctl support',
	distribution: 'talos',
	mark: '*/controller-runtime.log|(?:cluster/)?kubernetesResources/nodes.yaml',
	collects: { etcd: 'talosctl --nodes NODE etcd status', host: 'talosctl --nodes NODE support' },
	rows: [
		['list', '(?:cluster/)?kubernetesResources/{resource=nodes}.yaml'],
		['list', '(?:cluster/)?kubernetesResources/systemPods.yaml', { resource: 'pods', namespace: 'kube-system' }],
		ofTalos,
		['log', '{node}/{namespace=kube-system}/{pod}{previous=-exited}?.log'],
		['output', '{node}/dmesg.log', { command: 'talosctl dmesg' }],
		['output', '{node}/mounts', { command: 'talosctl mounts' }],
		['log', '{node}/(?:service-logs/)?{unit}.log'],
		['output', '{node}/(?:service-logs/)?{unit}.state', { command: 'talosctl service {unit}' }],
		['objects', '{node}/(?:resources|talosResources)/staticpods.*'],
		['output', '{node}/(?:resources|talosResources)/timestatuses.*', { command: 'talosctl get timestatuses -o yaml' }],
		['skip', '**'],
	],
};

/** Source: replicatedhq/troubleshoot, `pkg/constants` and `pkg/collect`. */
const troubleshoot: Layout = {
	name: 'troubleshoot.sh',
	mark: 'cluster-resources/(?:nodes.json|namespaces.json|pods/*.json)',
	unwanted: 'cluster-resources/image-pull-secrets/**',
	rows: [
		['log', `cluster-resources/${ofTroubleshoot[1]}`],
		['skip', 'cluster-resources/(?:*/)?*-errors.json|cluster-resources/auth-cani-list/*'],
		['list', 'cluster-resources/{resource}.json'],
		['list', 'cluster-resources/{resource}/{namespace}.json'],
		['objects', 'cluster-resources/custom-resources/{resource}.{group}(?:/{namespace})?.yaml'],
		['skip', 'cluster-resources/**|analysis.json|execution-data/**'],
		['output', 'etcd/{command=(?:member|endpoint|alarm)-[a-z]+}.json', { command: '{command} of etcdctl' }],
		['log', 'host-collectors/journald/(?:{node}/)?{unit}(?<!-info).(?:txt|log)'],
	],
};

const rancherNamespace = [
	'[a-z][a-z\\d-]*?-system',
	'cattle-(?:alerting|logging|pipeline|prometheus|global-data)',
	'kube-public|ingress-nginx|tigera-operator|fleet-default|suse-observability',
].join('|');
/** `pod`: the collector ran in a pod, and saved nothing of a machine. */
const distribution = '(?:rke2?|k3s|k8s|kubeadm|pod)';
const showCertificate = 'openssl x509 -text -noout -in';

/** Source: rancherlabs/support-tools, `rancher2_logs_collector.sh`. */
const rancher: Layout = {
	name: 'Rancher logs collector',
	mark: 'systeminfo/(?:hostname|date|dfh)|pod/kubectl/nodesdescribe',
	rows: [
		['hostname', 'systeminfo/hostname'],
		['time', 'systeminfo/date'],
		['output', 'systeminfo/dfh', { command: 'df -h' }],
		['output', 'systeminfo/dfi', { command: 'df -i' }],
		['output', 'systeminfo/free{rest=[hm]}', { command: 'free -{rest}' }],
		['output', 'systeminfo/dmesg', { command: 'dmesg -T' }],
		['output', 'systeminfo/systemd-units', { command: 'systemctl list-units --all' }],
		[
			'output',
			'etcd/{resource=member|endpoint|alarm}{rest=list|status|health}',
			{ command: '{resource} {rest} of etcdctl' },
		],
		['output', 'etcd/memberlist.json', { command: 'etcdctl member list -w json' }],
		['output', 'etcd/etcd-metrics-{rest}.txt', { command: 'curl https://{rest}/metrics' }],
		['output', `${distribution}/crictl/psa`, { command: 'crictl ps -a' }],
		['output', `${distribution}/certs/{rest}`, { command: `${showCertificate} {rest}` }],
		// It saves both folders into one, so ca.crt can be of either.
		[
			'output',
			'kubeadm/pki/server/{rest=server|peer|healthcheck-client}.crt',
			{ command: `${showCertificate} /etc/kubernetes/pki/etcd/{rest}.crt` },
		],
		[
			'output',
			'kubeadm/pki/server/{rest=apiserver[a-z-]*|front-proxy-client}.crt',
			{ command: `${showCertificate} /etc/kubernetes/pki/{rest}.crt` },
		],
		['file', 'rke2/pod-manifests/{rest}', { rest: 'var/lib/rancher/rke2/agent/pod-manifests/{rest}' }],
		['file', '{rest=rke2|k3s}/config.yaml', { rest: 'etc/rancher/{rest}/config.yaml' }],
		['list', `${distribution}/kubectl/{resource=nodes}.json`],
		['text', `${distribution}/kubectl/nodesdescribe`, { command: 'kubectl describe nodes' }],
		['text', `${distribution}/kubectl/poddescribe/{rest}`, { command: 'kubectl describe pod -n {rest}' }],
		['text', `${distribution}/kubectl/cluster-info_dump`, { command: 'kubectl cluster-info dump' }],
		['text', `${distribution}/kubectl/{resource}`, { command: 'kubectl get {resource} --all-namespaces -o wide' }],
		['log', `${distribution}/podlogs/${kubeletLog}`],
		['log', `${distribution}/podlogs/k8s_(?!POD_){container}_{pod}_{namespace}_*_{run}`],
		['log', `${distribution}/podlogs/{namespace=${rancherNamespace}}-{pod}{previous=-previous}?`],
		['log', `(?:journald|${distribution}/containerlogs)/{unit}`],
		['log', 'rke2/(?:agent-logs/)?{unit=kubelet|containerd}.log'],
		['skip', '**'],
	],
};

/** Source: kubernetes-sigs/kind, `CollectLogs`. The whole journal repeats the logs of the units. */
const kind: Layout = {
	name: 'kind export logs',
	mark: 'kind-version.txt',
	rows: [
		['log', '{node}/{unit=kubelet|containerd}.log'],
		['log', `{node}/pods/${kubeletLog}`],
		['copy', `{node}/containers/${kubeletLink}`],
		['skip', '*/(?:journal|serial|images|alternatives).log|*/inspect.json|*/*-version.txt|docker-info.txt'],
	],
};

/** The folder depends on the version of sos, and the words before the verb on the distribution. */
const sosKubectl = 'sos_commands/(?:kubernetes|microshift|openshift)/(?:*/){0,4}*_';

/** Source: sosreport/sos. The name of an output is its command, with `_` for a space or `=`, and `.` for a slash. */
const sos: Layout = {
	name: 'sosreport',
	mark: 'sos_commands/*/*',
	unwanted: 'sosreport*/(?:sys|proc|dev|run|usr|lib|boot|sos_reports)/**',
	rows: [
		['hostname', 'sos_commands/(?:host|general)/hostname'],
		['time', 'sos_commands/(?:date|general)/date(?:_--utc)?'],
		['log', 'sos_commands/*/journalctl_--no-pager_--unit_{unit}(?:_--*)?'],
		['log', 'sos_commands/logs/journalctl_--no-pager(?:_--boot)?|var/log/(?:messages|syslog)'],
		['log', `var/log/pods/${kubeletLog}`],
		['copy', `var/log/containers/${kubeletLink}`],
		['output', 'sos_commands/*/{command=(?:etcdctl|df|crictl_ps|systemctl_status)_[^/]*|free(?:_-m)?|dmesg}'],
		['output', 'sos_commands/systemd/{command=systemctl_list-units_--all}'],
		['log', `${sosKubectl}--namespace_{namespace}_logs_{pod}(?:_-c_{container})?`],
		['list', `${sosKubectl}get_-o_json_(?:--namespace_{namespace}_)?{resource}`],
		[
			'text',
			`${sosKubectl}get_--all-namespaces_true_{resource}`,
			{ command: 'kubectl get {resource} --all-namespaces' },
		],
		['text', `${sosKubectl}get_{resource}`, { command: 'kubectl get {resource}' }],
		['text', 'sos_commands/(?:kubernetes|etcd|microshift|openshift)/(?:*/){0,3}{command}'],
		['file', `{rest=${machineFiles}}`],
		['skip', '**'],
	],
};

/**
 * Source: vmware-tanzu/crash-diagnostics. A script decides what it captures, so no listing is known to be complete. Versions
 * before July 2021 have no folder for the group. In the names of hosts and commands, `_` replaces every sign.
 */
const crashd: Layout = {
	name: 'crashd',
	// Without an API server, it has only the commands on the nodes.
	mark: 'kubecapture/**|*/sudo_(?:journalctl|systemctl|crictl)_*.txt',
	rows: [
		['log', 'kubecapture/(?:*_*/)?{namespace}/(?:pods/)?{pod}/{container}/*.log'],
		['objects', String.raw`kubecapture/(?:{group}_*/)?(?:{namespace}/)?{resource=[a-z]+}(?:-*|/*)?.(?:json|yaml)`],
		['text', 'kubecapture/**'],
		['log', `{node}/var/log/pods/${kubeletLog}`],
		['copy', `{node}/var/log/containers/${kubeletLink}`],
		['file', `{node}/{rest=${machineFiles}}`],
		['log', '{node}/(?:sudo_)?journalctl_(?:*_)?_(?:[a-z]{0,4}u|_unit)_{unit=[a-z]+}(?:_*)?.txt'],
		['text', '{node}/(?:sudo_)?{command}.txt'],
		['text', '{node}/**'],
	],
};

const crustGather: Layout = {
	name: 'crust-gather',
	mark: 'cluster/v1/node/*.yaml',
	rows: [
		['log', 'namespaces/{namespace}/v1/pod/{pod}/{container}/(?:{previous}|current).log'],
		['member', 'cluster/v1/{resource=node}/*.yaml'],
		['objects', '(?:cluster|namespaces/{namespace})/*/{resource}/*.yaml'],
		['skip', '**'],
	],
};

/** Of Harvester and Longhorn. */
const supportBundleKit: Layout = {
	name: 'support-bundle-kit',
	mark: 'yamls/cluster/**',
	rows: [
		['list', 'yamls/(?:cluster|namespaced/{namespace})/(?:kubernetes|(?:{group}/)?v[0-9]*)/{resource}.yaml'],
		['log', 'logs/{namespace}/{pod}/{container}.log{previous}?'],
		['log', 'nodes/{node}.zip/*/logs/{unit}.log'],
		['skip', '**'],
	],
};

export const layouts: readonly Layout[] = [
	mustGather,
	talos,
	troubleshoot,
	rancher,
	kind,
	sos,
	crashd,
	crustGather,
	supportBundleKit,
	dump,
];
