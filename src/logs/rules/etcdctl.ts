import { unlessManaged, withKubeadm, composed } from '../../procedures/remedy.ts';
import { howToRecover } from '../../procedures/member-remedies.ts';
import { etcdCredentials } from '../../procedures/certificate-remedies.ts';
import { rulesOf, type LogRule } from './rule.ts';

/** Source: output of etcdctl and etcdutl 3.4 to 3.7. */
export const etcdctlRules: readonly LogRule[] = rulesOf(
	['etcdctl'],
	[
		{
			id: 'etcdctl-without-tls',
			needsComponent: true,
			pattern:
				/connection error: (?:connection closed|.{0,80}error reading server preface: (?:EOF|read tcp|connection reset))|balancer error: write tcp \S+ write: (?:broken pipe|connection reset)|transport is closing|malformed HTTP response "\\x15/,
			layer: 'setup',
			target: 'etcd',
			because: 'etcd closed the connection of {0}, which usually means that TLS options are missing',
			remedy: withKubeadm(
				'Use an https:// endpoint with --cacert, --cert and --key. With kubeadm, these are ca.crt, healthcheck-client.crt and healthcheck-client.key in /etc/kubernetes/pki/etcd. This output does not show that etcd is unhealthy.',
				composed(
					'Use an https:// endpoint with --cacert, --cert and --key. This output does not show that etcd is unhealthy.',
					etcdCredentials,
				),
			),
		},
		{
			id: 'etcdctl-v2-api',
			pattern:
				/No help topic for '(?:snapshot|endpoint|put|alarm|defrag)'|client: etcd cluster is unavailable or misconfigured(?!.{0,200}has no leader)/,
			because: '{0} uses the v2 API, and did not get a valid response',
			remedy:
				'Set ETCDCTL_API=3, or use etcdctl 3.4 or later. For TLS, use an https:// endpoint with --cacert, --cert and --key.',
		},
		{
			id: 'etcdctl-restore-target-used',
			pattern: /data-dir "(?<path>[^"]+)" (?:not empty or could not be read|exists)/,
			target: 'file',
			because: 'the folder {1} for the restored data already contains files',
			remedy: unlessManaged(
				'Restore into a new folder, and keep the old one until the cluster works. `quorum recover assess --hosts hosts.json` shows whether a restore is needed.',
				composed('Restore into a new folder, and keep the old one until the cluster works.', howToRecover),
			),
		},
		{
			id: 'etcdctl-snapshot-incomplete',
			pattern:
				/snapshot missing hash but --skip-hash-check=false|expected sha256 \[|snapshot file integrity check failed/,
			target: 'file',
			because: 'the snapshot has no valid checksum: it is incomplete, damaged, or a copy of a database file',
			remedy: 'Check it with `quorum inspect FILE`. Use --skip-hash-check only for an intact copy of member/snap/db.',
		},
		{
			id: 'etcdctl-snapshot-endpoints',
			pattern: /snapshot must be requested to one selected node/,
			because: 'a snapshot was requested from several endpoints',
			remedy: 'Give only one endpoint. Also check ETCDCTL_ENDPOINTS.',
		},
		{
			id: 'etcdctl-no-response',
			needsComponent: true,
			pattern: /^(?:Error: +)?context deadline exceeded$|is unhealthy: failed to (?:commit proposal|connect)/,
			kind: 'vague',
			layer: 'etcd',
			target: 'etcd',
			because: '{0} got no response from etcd',
			remedy:
				'Check the endpoint and the TLS options --cacert, --cert and --key: etcdctl reports mistakes in them as a timeout. `quorum diagnose` with the same options distinguishes them from a lost quorum.',
		},
	],
);
