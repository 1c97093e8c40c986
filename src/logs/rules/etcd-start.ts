import { byInstallation, unlessManaged, composed } from '../../procedures/remedy.ts';
import { howToRead } from '../../procedures/node-remedies.ts';
import { about, withError } from './counting.ts';
import { rulesOf, type Explanation, type LogRule } from './rule.ts';

const initialCluster: Explanation = {
	id: 'etcd-initial-cluster',
	because: '--initial-cluster of {0} does not match the cluster',
	remedy: byInstallation({
		usual: unlessManaged(
			'Set --initial-cluster, --name and --initial-advertise-peer-urls of {0} as `etcdctl member list` shows them.',
			'This installation derives the member list from the names and addresses of its nodes. Compare these with the members of the cluster. If the address or name of this node has changed, restore the old one, unless another machine has it.',
		),
		statefulSet:
			'Set --initial-cluster, --name and --initial-advertise-peer-urls of {0} as `etcdctl member list` shows them.',
	}),
};

const architecture: Explanation = {
	id: 'etcd-architecture',
	because: 'this etcd version does not support the CPU architecture of the host',
	remedy:
		'On arm64, use etcd 3.5 or later. To run this version at your own risk, set ETCD_UNSUPPORTED_ARCH to the architecture.',
};

/** Settings with which etcd does not start. */
export const etcdStartRules: readonly LogRule[] = rulesOf(
	['etcd'],
	[
		...about('start-refused', [
			{ pattern: 'failed to verify flags', ...withError },
			{ pattern: 'bootstrap failed', ...withError },
			{ pattern: 'discovery failed', ...withError },
			{ pattern: 'failed to start etcd', ...withError },
			{ pattern: /member count is unequal/, name: 'member count is unequal', inError: true, ...initialCluster },
			{
				pattern: /no match found for existing member/,
				name: 'PeerURLs: no match found for existing member',
				inError: true,
				...initialCluster,
			},
			{
				pattern: /couldn't find local name/,
				name: "couldn't find local name … in the initial cluster configuration",
				inError: true,
				...initialCluster,
			},
			{
				pattern: /--initial-cluster has /,
				name: '--initial-cluster has … but missing from --initial-advertise-peer-urls',
				inError: true,
				...initialCluster,
			},
			{
				pattern: /incompatible with current running cluster/,
				name: 'incompatible with current running cluster',
				inError: true,
			},
			{ pattern: 'two member with same name found', severity: 'warning', fields: ['member-name'] },
			{
				pattern:
					"it isn't recommended to use default name, please set a value for --name. Note that etcd might run into issue when multiple members have the same default name",
				severity: 'info',
			},
			{
				pattern: /conflicting environment variable (?:"(\w+)" )?is shadowed(?:.{0,200}?\b(ETCD_\w+))?/,
				name: 'conflicting environment variable is shadowed …',
				isLeading: true,
				id: 'etcd-variable-and-flag',
				because: 'a setting of {0} is given both as a flag and as a variable {1}',
				remedy: unlessManaged(
					'Remove either the flag or the variable {1}. With systemd, compare ExecStart with the EnvironmentFile: etcd reads ETCD_* variables by itself.',
					'Remove either the flag or the variable {1}: etcd reads ETCD_* variables by itself.',
				),
				variants: [
					{
						pattern:
							'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))',
						topic: 'start-refused',
						fields: ['environment-variable'],
					},
				],
			},
			{ pattern: 'unrecognized environment variable', severity: 'warning', fields: ['environment-variable'] },
			{
				pattern: /--election-timeout\[.*\] should be at least as 5 times as --heartbeat-interval/,
				name: '--election-timeout[…] should be at least as 5 times as --heartbeat-interval[…]',
				inError: true,
			},
			{
				pattern: /--advertise-client-urls is required when --listen-client-urls is set explicitly/,
				name: '--advertise-client-urls is required when --listen-client-urls is set explicitly',
				inError: true,
			},
			{ pattern: 'invalid datadir; both member and proxy directories exist', fields: ['data-dir'] },
			{ pattern: 'found invalid file under data directory', severity: 'warning', fields: ['filename'] },
			{
				pattern: 'Refusing to run etcd on unsupported architecture since ETCD_UNSUPPORTED_ARCH is not set',
				fields: ['arch'],
				...architecture,
			},
			{ pattern: 'creating peer listener failed', ...withError },
		]),
		{
			pattern:
				/unmatched member while checking PeerURLs|--initial-cluster must include|--initial-advertise-peer-urls has .{0,300}missing from/,
			...initialCluster,
		},
		{ pattern: /etcd on unsupported (?:platform|architecture) without ETCD_UNSUPPORTED_ARCH=\w+ set/, ...architecture },
		{
			id: 'etcd-listen-name',
			pattern: /expected IP in URL for binding \(([^)]+)\)/,
			because: '{0} cannot listen on {1}, which is not an IP address',
			remedy:
				'Use IP addresses in --listen-client-urls and --listen-peer-urls. Host names are allowed only in the advertised URLs.',
		},
		{
			id: 'etcd-stopped-after-start',
			pattern: /^received (?:signal; shutting down|terminated signal)/,
			counts: 'soon-after-start',
			kind: 'vague',
			layer: 'runtime',
			because: '{0} was stopped from outside soon after its start, without an error of its own',
			remedy: unlessManaged(
				'If this repeats in a static pod, the kubelet stops it: read the log of the kubelet. Usually, containerd and the kubelet use different cgroup drivers. Then set SystemdCgroup = true in /etc/containerd/config.toml, and restart containerd.',
				composed('If this repeats, find out what stops it: a failed probe, or a changed pod.', howToRead('kubelet')),
			),
			variants: [
				{
					id: 'etcd-unit-stopped',
					withLine: /^Stopp(?:ing|ed) \S*etcd/i,
					counts: 'soon-after-start',
					kind: 'vague',
					because: 'the unit of {0} is stopped',
					remedy: 'Unless it was stopped on purpose, start its unit.',
				},
			],
		},
		...about('flags-deprecated', [
			{
				pattern: /^(?:flag is|.* flag is) no longer supported - ignoring/,
				name: 'flag is no longer supported - ignoring',
				fields: ['flag'],
			},
			{
				pattern: /^--\S+ is deprecated, and will be decommissioned in /,
				name: '--… is deprecated, and will be decommissioned in …',
			},
		]),
	],
);
