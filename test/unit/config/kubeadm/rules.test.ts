import assert from 'node:assert/strict';
import { findings } from '../lint-of.ts';
import { address, apiServer, cluster, clusterOfVersion, etcd, file, init, join, kubelet } from './files.ts';
import { kubeletArgs, manager, proxy, scheduler } from './files.ts';
import { kubeletCases } from './kubelet-cases.ts';

/** `severity check: text of the line` for each finding. */
function found(text) {
	return findings(text)
		.filter(({ check }) => !/(?:flag|ipvs)-deprecated|etcd-version-with-known-bug/.test(check))
		.map(
			({ severity, check, location }) =>
				`${severity} ${check.slice(7)}: ${text.split('\n')[(location?.line ?? 0) - 1]}`,
		);
}

function assertOnly(text, start) {
	const all = found(text);
	assert.deepEqual(
		all.map(each => each.slice(0, start?.length)),
		start === undefined ? [] : [start],
		`${all.join('\n')}\nin\n${text}`,
	);
}

const four = init(address('192.168.1.5'), 'nodeRegistration: {name: cp-1}');
const pods = subnet => `networking: {podSubnet: "${subnet}"}`;
const services = subnet => `networking: {serviceSubnet: "${subnet}"}`;
const v134 = clusterOfVersion('v1.34.3');
const conflict = 'error flags-conflict: ';
const unmounted = 'error apiserver-file-unmounted: ';
const probe = 'error static-pod-probe-elsewhere: ';

/** What each file has, its documents, and the start of its only finding. */
const cases: [string, string[], string?][] = [
	['only defaults', [init(), cluster(), kubelet(), proxy()]],
	['IPv6 Services on an IPv4 node', [four, cluster(services('fd00::/108,10.96.0.0/16'))], `${conflict}networking`],
	['the default Services on an IPv6 node', [init(address('fd00::5')), cluster()], `${conflict}localAPIEndpoint`],
	['IPv6 Services on an unknown node', [cluster(services('fd00::/108'))]],
	['IPv6 Services on a node with a placeholder', [init(address('${IP}')), cluster(services('fd00::/108'))]],
	[
		'two families and no endpoints',
		[four, cluster(services('fd00::/108'), apiServer({ 'endpoint-reconciler-type': 'none' }))],
	],
	['another port of the API server', [cluster(apiServer({ 'secure-port': '443' }))], `${probe}apiServer`],
	['another port and patches', [init('patches: {directory: /p}'), cluster(apiServer({ 'secure-port': '443' }))]],
	['another port of the scheduler', [cluster(scheduler({ 'secure-port': '10251' }))], `${probe}scheduler`],
	['an API server on the loopback address', [cluster(apiServer({ 'bind-address': '127.0.0.1' }))], `${probe}apiServer`],
	['an API server on its own address', [four, cluster(apiServer({ 'bind-address': '192.168.1.5' }))]],
	['metrics of etcd with TLS', [cluster(etcd({ 'listen-metrics-urls': 'https://127.0.0.1:2381' }))], `${probe}etcd`],
	['a node in the pod subnet', [four, cluster(pods('192.168.0.0/16'))], 'warning subnets-overlap: networking'],
	['a node among the default Services', [init(address('10.100.0.5')), cluster()], 'warning subnets-overlap: localAPI'],
	['pods among the default Services', [cluster(pods('10.100.0.0/16'))], 'warning subnets-overlap: networking'],
	[
		'a node mask above the pod subnet',
		[cluster(pods('10.244.0.0/20'), manager({ 'node-cidr-mask-size': '16' }))],
		'error pod-subnet-invalid: controllerManager',
	],
	['small node subnets', [cluster(pods('10.244.0.0/24'), manager({ 'node-cidr-mask-size': '26' }))]],
	[
		'one node mask for two families',
		[cluster(pods('10.244.0.0/16,fd01::/56'), manager({ 'node-cidr-mask-size': '24' }))],
		`${conflict}controllerManager`,
	],
	[
		'node subnets without a pod subnet',
		[cluster(manager({ 'allocate-node-cidrs': 'true' }))],
		`${conflict}controllerManager`,
	],
	['node subnets of a pod subnet', [cluster(pods('10.244.0.0/16'), manager({ 'allocate-node-cidrs': 'true' }))]],
	[
		'the admission plugin of kubeadm disabled',
		[cluster(apiServer({ 'disable-admission-plugins': 'NodeRestriction' }))],
		`${conflict}apiServer`,
	],
	[
		'an external signer beside the keys of kubeadm',
		[cluster(apiServer({ 'service-account-signing-endpoint': '@signer' }))],
		`${conflict}apiServer`,
	],
	['a certificate without a key', [cluster(scheduler({ 'tls-cert-file': 'a.crt' }))], `${conflict}scheduler`],
	['a certificate with the key of kubeadm', [cluster(apiServer({ 'tls-cert-file': '/etc/kubernetes/pki/a.crt' }))]],
	[
		'a long retry period',
		[cluster(scheduler({ 'leader-elect-retry-period': '20s' }))],
		'warning flags-conflict: scheduler',
	],
	['another name of etcd', [four, cluster(etcd({ name: 'a' }))], 'error etcd-initial-cluster-invalid: etcd'],
	['another name of etcd on an unknown node', [cluster(etcd({ name: 'a' }))], 'warning etcd-flag-set-by-kubeadm: etcd'],
	[
		'data of etcd outside its volume',
		[cluster(etcd({ 'data-dir': '/srv/etcd' }))],
		'error static-pod-volume-missing: etcd',
	],
	['a WAL outside the volumes', [cluster(etcd({ 'wal-dir': '/srv/wal' }))], 'error static-pod-volume-missing: etcd'],
	[
		'discovery beside the members of kubeadm',
		[cluster(etcd({ 'discovery-srv': 'example.com' }))],
		'error etcd-discovery-conflict: etcd',
	],
	[
		'the old name of a flag of kubeadm',
		[cluster(etcd({ 'experimental-watch-progress-notify-interval': '5s' }))],
		'error flag-twice: etcd',
	],
	[
		'etcd 3.7 with the flags for 3.5',
		[clusterOfVersion('v1.33.4', 'etcd: {local: {imageTag: 3.7.0-0}}')],
		'error etcd-image-too-old: etcd',
	],
	['etcd 3.5 with its own flags', [clusterOfVersion('v1.34.3', 'etcd: {local: {imageTag: 3.5.24-0}}')]],
	[
		'etcd only on the node address',
		[four, cluster(etcd({ 'listen-client-urls': 'https://192.168.1.5:2379' }))],
		'warning etcd-flag-set-by-kubeadm: etcd',
	],
	[
		'etcd only on the advertised address',
		[
			four,
			cluster(
				etcd({ 'listen-client-urls': 'https://192.168.1.5:2379', 'advertise-client-urls': 'https://192.168.1.5:2379' }),
			),
		],
	],
	[
		'DNS outside the default Services',
		[cluster(), kubelet('clusterDNS: [10.233.0.3]')],
		'warning cluster-dns-outside: clusterDNS',
	],
	[
		'a domain that only the kubelet has',
		[cluster(), kubelet('clusterDomain: a.example')],
		'warning ranges-differ: clusterDomain',
	],
	[
		'another folder for static pods',
		[cluster(), kubelet('staticPodPath: /etc/pods')],
		'warning setting-breaks-kubeadm: staticPodPath',
	],
	[
		'two names of a node',
		[init('nodeRegistration: {name: a, kubeletExtraArgs: [{name: hostname-override, value: b}]}')],
		'error setting-breaks-kubeadm: nodeRegistration',
	],
	[
		'controllers without the signer',
		[cluster(manager({ controllers: '*,-ttl' }))],
		'warning setting-breaks-kubeadm: controllerManager',
	],
	[
		'a list that kubeadm drops',
		[cluster(), kubelet('cgroupsPerQOS: false', 'enforceNodeAllocatable: []')],
		'error setting-breaks-kubeadm: enforce',
	],
	['a CFS period without its gate', [v134, kubelet('cpuCFSQuotaPeriod: 10ms')], `${conflict}cpuCFS`],
	['the default CFS period', [v134, kubelet('cpuCFSQuotaPeriod: 100ms')]],
	[
		'a CFS period with its gate as a flag',
		[
			init(kubeletArgs({ 'feature-gates': 'CustomCPUCFSQuotaPeriod=true' })),
			v134,
			kubelet('cpuCFSQuotaPeriod: 10ms', 'featureGates: {MemoryQoS: true}'),
		],
	],
	[
		'a threshold without its grace period',
		[
			cluster(),
			kubelet(
				'evictionSoft: {memory.available: 1Gi, nodefs.available: 20%}',
				'evictionSoftGracePeriod: {memory.available: 1m}',
			),
		],
		`${conflict}evictionSoftGracePeriod`,
	],
	['static CPUs without a reserve', [cluster(), kubelet('cpuManagerPolicy: static')], `${conflict}cpuManagerPolicy`],
	[
		'static CPUs with a reserve as a flag',
		[init(kubeletArgs({ 'kube-reserved': 'memory=1Gi,cpu=1' })), cluster(), kubelet('cpuManagerPolicy: static')],
	],
	[
		'static memory with its reserve',
		[cluster(), kubelet('memoryManagerPolicy: Static', 'reservedMemory: [{numaNode: 0, limits: {memory: 100Mi}}]')],
	],
	['a port of the kubelet twice', [cluster(), kubelet('healthzPort: 10250')], 'error port-used-twice: healthzPort'],
	['one port on two addresses', [four, cluster(etcd({ 'listen-metrics-urls': 'http://127.0.0.1:2380' }))]],
	[
		'an address of the kubelet in the pod subnet',
		[init(kubeletArgs({ 'node-ip': '10.244.1.5' })), cluster(pods('10.244.0.0/16'))],
		'warning subnets-overlap: networking',
	],
	[
		'an API server without bootstrap tokens',
		[cluster(apiServer({ 'enable-bootstrap-token-auth': 'false' }))],
		'warning setting-breaks-kubeadm: apiServer',
	],
	['flags of a node that joins', [join(kubeletArgs({ 'enforce-node-allocatable': 'pods,system-reserved' }))]],
	['a kubelet that can have flags', [kubelet('cgroupsPerQOS: false')], 'warning flags-conflict: cgroupsPerQOS'],
	[
		'a file below /etc/pki since 1.31',
		[cluster(apiServer({ 'oidc-ca-file': '/etc/pki/a.crt', 'oidc-issuer-url': 'https://a', 'oidc-client-id': 'a' }))],
		`${unmounted}apiServer`,
	],
	[
		'a file of a flag that does not end in "file"',
		[cluster(apiServer({ 'authentication-config': '/etc/a.yaml' }))],
		`${unmounted}apiServer`,
	],
	[
		'a folder of etcd that kubeadm takes for mounted',
		[cluster('etcd: {external: {endpoints: ["https://a:2379"], caFile: /etc/kubernetes/pki-etcd/ca.crt}}')],
		`${unmounted}etcd`,
	],
	[
		'a folder of etcd that kubeadm mounts',
		[cluster('etcd: {external: {endpoints: ["https://a:2379"], caFile: /etc/etcd/ca.crt}}')],
	],
	[
		'a volume with a name of kubeadm',
		[cluster('scheduler: {extraVolumes: [{name: kubeconfig, hostPath: /a, mountPath: /a}]}')],
		`${unmounted}scheduler`,
	],
	[
		'a volume with a path of kubeadm',
		[cluster('apiServer: {extraVolumes: [{name: a, hostPath: /a, mountPath: /etc/ssl/certs}]}')],
		`${unmounted}apiServer`,
	],
	['a long minimum period of kube-proxy', [proxy('iptables: {minSyncPeriod: 1m}')], `${conflict}iptables`],
	[
		'a long minimum period of its mode',
		[proxy('mode: ipvs', 'ipvs: {syncPeriod: 0s, minSyncPeriod: 1m}')],
		`${conflict}ipvs`,
	],
	['a long minimum period of another mode', [proxy('ipvs: {minSyncPeriod: 1m}')]],
];

describe('rules on what kubeadm makes of a file', () => {
	for (const [what, documents, start] of cases) {
		it(`${start ? 'report' : 'accept'} ${what}`, () => assertOnly(file(...documents), start));
	}

	it('judge the fields, flags and defaults of the kubelet together', () => {
		for (const [fields, flags, marked] of kubeletCases) {
			assertOnly(file(init(kubeletArgs(flags)), cluster(), kubelet(...fields)), marked && conflict + marked);
		}
	});

	it('conclude nothing from the probes of a release before 1.24', () => {
		const text = clusterOfVersion('v1.16.3', 'scheduler: {extraArgs: {secure-port: "10260"}}').replace(
			'beta4',
			'beta2',
		);
		assert.deepEqual(
			found(text).filter(each => each.startsWith('error')),
			[],
		);
	});

	it('name the value that the user did not write', () => {
		const message = text => findings(text)[0]?.message ?? '';
		assert.match(message(file(cluster(), kubelet('imageMaximumGCAge: 1m'))), /default of "imageMinimumGCAge" is 2m0s/);
		assert.match(
			message(file(init(address('fd00::5')), cluster())),
			/sets "service-cluster-ip-range" to 10.96.0.0\/12/,
		);
	});
});
