import { howToRecover } from '../../procedures/member-remedies.ts';
import { dataDirectory } from '../../procedures/node-remedies.ts';
import { composed, discarding, onlyIf, overwriting } from '../../procedures/remedy.ts';
import { remedies } from './remedies.ts';
import { rulesOf, type LogRule } from './rule.ts';

/** For the variant of another program's message whose cure is different if K3s or RKE2 runs that program. */
export const inK3s = { components: ['k3s', 'rke2', 'K3s/RKE2'], needsComponent: true } as const;

const joinAgain = discarding(
	'To join again, delete the Node of this server if it still exists, move server/db aside, set `server` to one of the other servers, and start the service. Without `server`, it would start a second, empty cluster.',
);

export const serverRemoved = {
	id: 'k3s-member-removed',
	layer: 'etcd',
	because: 'this server has logged that it was removed from the etcd cluster',
	remedy: composed(
		'Stop the service, and keep server/db in the data directory: after a reset on another server, only this one may have all data. The member list of the other servers must no longer contain it.',
		joinAgain,
	),
	includesStart: true,
} as const;

const copyToken = composed(
	'Set `token` to the content of server/token in the data directory of the first server.',
	dataDirectory,
);

const withoutEtcd = {
	endedBy: /^(?:etcd data store connection OK|ETCD server is now running|Connection to etcd is ready)/i,
	layer: 'etcd',
	target: 'etcd',
	kind: 'vague',
	counts: 'if-lasting',
	remedy: composed(remedies.embeddedEtcd, '`quorum diagnose` as root on this node looks for the reason.'),
	onHost: [{ remedy: remedies.embeddedEtcd }],
} as const;

const withoutApiServer = {
	layer: 'api-server',
	kind: 'vague',
	remedy: 'Read the lines about etcd and kube-apiserver before it. With RKE2, their logs are in /var/log/pods.',
} as const;

/** Source: messages of K3s, which RKE2 shares. */
export const k3sRules: readonly LogRule[] = rulesOf(
	['K3s/RKE2'],
	[
		{
			id: 'k3s-token',
			pattern:
				/encrypted with different token|token CA hash does not match|\/v1-(?:k3s|rke2)\/server-bootstrap: 401 Unauthorized|preparing server: .{0,100}401:? Unauthorized/,
			because: 'the {0} token does not match the cluster token',
			remedy: copyToken,
		},
		{
			id: 'k3s-agent-refused',
			pattern: /failed to retrieve configuration from server: not authorized/,
			because: 'the server does not accept the token of {0}',
			remedy:
				'Compare `token` with server/agent-token in the data directory of a server: a token from `token create` expires. Also check that `server` and the addresses in the files agent/etc/*-load-balancer.json belong to this cluster.',
		},
		{
			id: 'k3s-server-unreachable',
			pattern: /failed to get CA certs.{0,200}(https:\/\/[^\s/"\\]+)\/cacerts\\?"?: ((?:[^"\\]|"[^"]*")*)/,
			because: '{0} cannot reach {1}: {2}',
			remedy: 'Check `server` in the configuration, whether that server runs, and the firewall.',
			variants: [
				{
					// A server gives its CA to everyone. A plain API server refuses, or does not have the path.
					id: 'k3s-server-wrong-port',
					pattern: /\/cacerts\\?"?: (40[134] [A-Z][A-Za-z ]{1,20})/,
					because: '`server` of {0} does not lead to the port at which nodes join, and the response is {1}',
					remedy:
						'Set `server` to the port 9345 of a server with RKE2, or 6443 with K3s. If it has that port, check where a load balancer or proxy forwards it, and that no other Kubernetes listens there.',
				},
				{
					// An agent reaches its servers through a load balancer of its own.
					id: 'k3s-balancer-without-server',
					pattern: /https:\/\/(?:127\.0\.0\.1|\[::1\]):6444\/cacerts/,
					because: 'the load balancer of {0} on this node reaches no server',
					remedy: 'Check `server` in the configuration, whether that server runs, and the firewall.',
				},
			],
		},
		{
			id: 'k3s-setting-differs',
			pattern: /critical configuration (?:value )?mismatch/,
			withLine: /critical configuration mismatched: ([\w.-]+)/,
			because: 'the setting {1} of {0} differs from that of the other servers',
			remedy: 'Give this server the value that the running servers have. `quorum lint FOLDER` compares their files.',
		},
		{
			id: 'k3s-settings-differ',
			pattern: /critical configuration (?:value )?mismatch/,
			because: 'settings of {0} differ from those of the other servers (critical configuration value mismatch)',
			remedy:
				'Use the same cluster-cidr, service-cidr, cluster-dns, cluster-domain, disable, flannel-backend and secrets-encryption on all servers. `quorum lint FOLDER` compares their files.',
		},
		{
			id: 'k3s-token-malformed',
			pattern: /failed to normalize (?:server )?token/,
			because: 'the token of {0} is empty or incomplete',
			remedy: copyToken,
		},
		{
			id: 'k3s-reset-repeated',
			pattern: /cluster membership was previously reset/,
			because: '{0} is started with --cluster-reset again, after the reset is complete',
			remedy: 'Remove cluster-reset from the command, the unit and the configuration, and start the server.',
		},
		{
			id: 'k3s-files-newer',
			pattern: / newer than datastore and could cause a cluster outage/,
			because: 'certificates or credentials on the disk of {0} are newer than those in its datastore',
			remedy:
				'Back up the folder server in the data directory. If the datastore is that of the right cluster, move the files that the line names aside, and start the server.',
		},
		{
			id: 'k3s-name-taken',
			pattern: /duplicate node name found/,
			layer: 'etcd',
			because: 'etcd already has a member with the same node name',
			remedy: composed(
				'Set a unique `node-name`.',
				onlyIf(
					'Continue only if this server takes the place of one that no longer exists.',
					discarding(
						'Delete the Node of the old server. If that Node is already gone, find the old member with `quorum member list`, and run `quorum member remove NAME`. Its plan checks the quorum.',
					),
				),
			),
		},
		{
			pattern: /tombstone file has been detected but|This node has been removed from the cluster/,
			...serverRemoved,
		},
		{
			id: 'k3s-joins-without-etcd',
			pattern: /(?:^|: )etcd disabled$/,
			because: 'the server that {0} joins does not use embedded etcd',
			remedy:
				'If the first server uses SQLite, back up its server/db and server/token, set `cluster-init: true` there, and restart it. That moves its data to etcd for good, and interrupts its API. With an external datastore, give this server the same `datastore-endpoint` instead.',
		},
		{
			id: 'k3s-no-bootstrap-data',
			pattern: /no bootstrap data found/,
			because: 'the datastore of {0} has no bootstrap data for its token',
			remedy: composed(
				'Check that `token` is that of the cluster, and that `data-dir` and `datastore-endpoint` are right. Keep server/db and server/token.',
				onlyIf(
					'Continue only if the first start of this server was interrupted, and `quorum inspect` shows no objects in its datastore.',
					overwriting('Stop the service, move server/db aside, and start it.'),
				),
			),
		},
		{
			id: 'k3s-temporary-etcd-tls',
			pattern: /temporary etcd: cannot listen on TLS for /,
			because: '`etcd-arg` gives a TLS listener to the temporary etcd of {0}, which has no certificates',
			remedy: 'Remove listen-peer-urls and listen-client-urls from `etcd-arg`. Choose the address with `node-ip`.',
		},
		{
			id: 'k3s-etcd-user-missing',
			pattern: /missing required: (?:user|group): unknown (?:user|group) etcd/,
			layer: 'host',
			because: 'the CIS profile of {0} requires the user and the group etcd, and this host lacks one of them',
			remedy: composed(
				'Create them: `useradd --system --user-group --no-create-home --shell /sbin/nologin etcd`.',
				'If the line also names kernel parameters, set them in /etc/sysctl.d, and run `sysctl -p FILE`. RKE2 has them in its file rke2-cis-sysctl.conf.',
			),
		},
		{
			id: 'k3s-kernel-parameter',
			pattern: /invalid kernel parameter value ([\w.]+)=(-?\d+) - expected (-?\d+)/,
			layer: 'host',
			because: 'the kernel parameter {1} is {2}, and {0} requires {3}',
			remedy:
				'Set the parameters that the line names in /etc/sysctl.d, and run `sysctl -p FILE`. RKE2 has them in its file rke2-cis-sysctl.conf.',
		},
		{
			id: 'k3s-containerd-exits',
			pattern: /^containerd exited: (?:exit status [1-9]|signal: (?!terminated))/,
			layer: 'runtime',
			because: 'the containerd embedded in {0} has exited',
			remedy: composed(
				'Read agent/containerd/containerd.log in the data directory. If agent/etc/containerd has a template for config.toml, check that first.',
				dataDirectory,
			),
		},
		{
			id: 'k3s-node-ip-missing',
			pattern: /failed to find interface with specified node ip/,
			layer: 'host',
			because: 'no interface of this host has the address of its Node',
			remedy:
				'Compare `node-ip` and the address in `kubectl get nodes -o wide` with `ip address`. If the address has changed, restore the old one, unless another machine has it: etcd knows a server by its address. On an agent, or without embedded etcd, you can set `node-ip` to the new one instead.',
		},
		{
			id: 'k3s-vxlan-missing',
			pattern: /^flannel exited: (?:.{0,200}vxlan.{0,40}: )?operation not supported/,
			layer: 'host',
			because: 'the kernel does not support the network device of Flannel, which is VXLAN by default',
			remedy:
				'Run `modprobe vxlan`. If the module is missing, install the extra modules of the kernel, such as linux-modules-extra-raspi on Ubuntu for a Raspberry Pi.',
		},
		{
			pattern: /^Managed etcd cluster membership has been reset/,
			topic: 'forced-new-cluster',
			name: 'Managed etcd cluster membership has been reset',
			severity: 'info',
			findingRemedy: remedies.afterReset,
		},
		{
			id: 'k3s-member-address-changed',
			pattern:
				/not a member of the etcd cluster\. Found \[(?:\S{1,400} ){0,20}([\w.-]{1,253})=(https:\S{1,100}:\d{1,5})[ \]].{0,2000}expect: \1=(?!\2)(https:\S{1,100}:\d{1,5})/,
			layer: 'etcd',
			because: 'the etcd member {1} is registered at {2}, but {0} now uses {3}',
			remedy: composed(
				'Give the node the address in {2} again, unless another machine has it, and put it first in `node-ip`. Keep the data directory. If that is not possible and this is the only server, a recovery stores the new address.',
				howToRecover,
			),
		},
		{
			id: 'k3s-not-a-member',
			pattern: /this server is (?:an? )?not a member of the etcd cluster\.? (.*)/,
			layer: 'etcd',
			because: '{0} is not a member of the etcd cluster: {1}',
			remedy: composed(
				'If the address of this node changed, restore the old address or set `node-ip`, unless another machine has that address. If it is the only server, a recovery stores the new address.',
				howToRecover,
				onlyIf('Continue only if the cluster has other servers, and their member list lacks this one.', joinAgain),
			),
		},
		{
			pattern: /Node password rejected/,
			topic: 'api-server-unreachable',
			name: 'Node password rejected',
			findingRemedy: remedies.nodePassword,
			id: 'k3s-node-password',
			because: 'the server rejects the node password of {0}, because the node name was used before',
			remedy: remedies.nodePassword,
		},
		{
			pattern: /^Kubelet exited/,
			topic: 'container-restarting',
			name: 'Kubelet exited',
			findingRemedy: remedies.embeddedKubelet,
			id: 'k3s-kubelet-exits',
			layer: 'kubelet',
			because: 'the kubelet of {0} exits again and again',
			remedy: remedies.embeddedKubelet,
		},
		{
			...withoutEtcd,
			id: 'k3s-etcd-silent',
			pattern: /^Failed to check local etcd status/,
			because: 'the etcd of this server is not responding to {0}',
		},
		{
			...withoutEtcd,
			id: 'k3s-waits-for-etcd',
			pattern:
				/Waiting for etcd (?:server|datastore) to become (?:available|ready)|Failed to test (?:etcd|data store) connection|^(?:Pod|Container) for etcd not (?:synced|found)/i,
			counts: 'if-repeated',
			because: '{0} keeps waiting for etcd',
		},
		{
			...withoutApiServer,
			id: 'k3s-waits-for-api-server',
			pattern: /Waiting for API server to become available|server is not ready: \S{1,300}\/readyz: 5\d\d/,
			endedBy: /^Kube API server is now running|^Running kube-proxy/,
			counts: 'if-repeated',
			because: '{0} keeps waiting for its API server',
		},
		{
			...withoutApiServer,
			id: 'k3s-api-server-not-ready',
			pattern: /failed to wait for API server to become ready/,
			because: 'the API server of {0} did not become ready in time',
		},
		{ pattern: /^Starting (?:k3s|rke2) v\d/, topic: 'normal', name: 'Starting k3s v…', phase: 'start' },
		{ pattern: /^(?:k3s|rke2) is up and running/, topic: 'normal', name: 'k3s is up and running', phase: 'ready' },
	],
);
