import { longRunningMethods, serverErrorCodes } from '../../etcd/analysis/counters.ts';

/** The PromQL equivalent of a check. */
export interface AlertExpression {
	/**
	 * PromQL of the value, in seconds for parameters in milliseconds. `<selector>` is replaced with the labels that
	 * select etcd, and a parameter name in angle brackets with its value.
	 */
	readonly value: string;
	/** The comparison with each parameter of `limits`, or a complete one if there are none. */
	readonly is: string;
	readonly limits?: readonly string[];
	/** How long the condition must be true before the alert fires. */
	readonly for: string;
	/** The alert for the same value in etcd's contrib/mixin (3.6), with its thresholds in the order of `limits`. */
	readonly ofEtcd?: { readonly alert: string; readonly limits: readonly number[] };
}

const histogram = (family: string) => `histogram_quantile(0.99, rate(${family}_bucket{<selector>}[5m]))`;
const size = 'etcd_mvcc_db_total_size_in_bytes{<selector>}';
const inUse = 'etcd_mvcc_db_total_size_in_use_in_bytes{<selector>}';
const quota = 'etcd_server_quota_backend_bytes{<selector>}';
const grpcLabels = 'grpc_type, grpc_service, grpc_method, grpc_code';
const handled = (labels = '') =>
	`sum without (${grpcLabels}) (rate(grpc_server_handled_total{<selector>, grpc_type="unary"${labels}}[5m]))`;
const latency = { is: '>', limits: ['warnMs', 'errorMs'], for: '10m' } as const;

/**
 * By check. Missing: checks without metrics, and checks that count events in the short window of a diagnosis.
 * Thresholds are the parameters of the checks.
 */
export const alertExpressions: Readonly<Record<string, AlertExpression>> = {
	'etcd/member-unreachable': { value: 'up{<selector>}', is: '== 0', for: '3m' },
	'etcd/no-leader': { value: 'etcd_server_has_leader{<selector>}', is: '== 0', for: '1m' },
	'etcd/quorum-lost': {
		value: 'sum by (cluster, job) (up{<selector>}) / count by (cluster, job) (up{<selector>})',
		is: '<= 0.5',
		for: '3m',
	},
	'etcd/leader-changes': {
		value: 'increase(etcd_server_leader_changes_seen_total{<selector>}[<spanMinutes>m])',
		is: '>=',
		limits: ['warnCount'],
		for: '5m',
		ofEtcd: { alert: 'etcdHighNumberOfLeaderChanges', limits: [4] },
	},
	'etcd/quota-near-limit': {
		value: `100 * ${size} / ${quota}`,
		is: '>=',
		limits: ['warnPercent', 'errorPercent'],
		for: '10m',
		ofEtcd: { alert: 'etcdDatabaseQuotaLowSpace', limits: [95] },
	},
	'etcd/database-growing': {
		value: `predict_linear(${size}[<hours>h], <hours> * 3600) / ${quota}`,
		is: '> 1',
		for: '10m',
	},
	'etcd/database-fragmented': {
		value: `(100 * (1 - ${inUse} / ${size}) and ${inUse} > <minInUseBytes>)`,
		is: '>',
		limits: ['freePercent'],
		for: '10m',
	},
	'etcd/slow-wal-fsync': {
		value: histogram('etcd_disk_wal_fsync_duration_seconds'),
		...latency,
		ofEtcd: { alert: 'etcdHighFsyncDurations', limits: [0.5, 1] },
	},
	'etcd/slow-backend-commit': {
		value: histogram('etcd_disk_backend_commit_duration_seconds'),
		...latency,
		ofEtcd: { alert: 'etcdHighCommitDurations', limits: [0.25] },
	},
	'etcd/slow-peer-round-trip': {
		value: histogram('etcd_network_peer_round_trip_time_seconds'),
		...latency,
		limits: ['warnMs'],
		ofEtcd: { alert: 'etcdMemberCommunicationSlow', limits: [0.15] },
	},
	'etcd/slow-apply': {
		value:
			'histogram_quantile(0.99, sum without (version, op, success) (rate(etcd_server_apply_duration_seconds_bucket{<selector>}[5m])))',
		...latency,
		limits: ['warnMs'],
	},
	'etcd/slow-requests': {
		value: `histogram_quantile(0.99, sum without (${grpcLabels}) (rate(grpc_server_handling_seconds_bucket{<selector>, grpc_type="unary", grpc_service=~"etcdserverpb.*", grpc_method!~"${longRunningMethods.join('|')}"}[5m])))`,
		...latency,
		limits: ['warnMs'],
		ofEtcd: { alert: 'etcdGRPCRequestsSlow', limits: [0.15] },
	},
	'etcd/requests-failing': {
		value: `100 * ${handled(`, grpc_code=~"${serverErrorCodes.join('|')}"`)} / ${handled()}`,
		is: '>',
		limits: ['warnPercent', 'errorPercent'],
		for: '10m',
		ofEtcd: { alert: 'etcdHighNumberOfFailedGRPCRequests', limits: [1, 5] },
	},
	'etcd/peer-failures': {
		value: 'rate(etcd_network_peer_sent_failures_total{<selector>}[5m])',
		is: '>',
		limits: ['perSecond'],
		for: '10m',
	},
	'etcd/proposals-failing': {
		value: 'rate(etcd_server_proposals_failed_total{<selector>}[15m])',
		is: '>',
		limits: ['perSecond'],
		for: '5m',
		ofEtcd: { alert: 'etcdHighNumberOfFailedProposals', limits: [5] },
	},
	'etcd/proposals-pending': {
		value: 'etcd_server_proposals_pending{<selector>}',
		is: '>',
		limits: ['warnCount'],
		for: '5m',
	},
	'etcd/applied-behind-committed': {
		value: 'etcd_server_proposals_committed_total{<selector>} - etcd_server_proposals_applied_total{<selector>}',
		is: '>',
		limits: ['warnEntries', 'errorEntries'],
		for: '5m',
	},
	'etcd/open-read-transactions': {
		value: 'etcd_mvcc_db_open_read_transactions{<selector>}',
		is: '>=',
		limits: ['warnCount'],
		for: '5m',
	},
	'etcd/slow-watchers': {
		value: 'etcd_debugging_mvcc_slow_watcher_total{<selector>}',
		is: '>=',
		limits: ['warnCount'],
		for: '10m',
	},
	'etcd/watchers-growing': {
		value: 'etcd_debugging_mvcc_watcher_total{<selector>}',
		is: '>=',
		limits: ['count'],
		for: '10m',
	},
	'etcd/many-keys': {
		value: 'etcd_debugging_mvcc_keys_total{<selector>}',
		is: '>',
		limits: ['warnCount', 'errorCount'],
		for: '10m',
	},
	'etcd/file-descriptors-low': {
		value: '100 * process_open_fds{<selector>} / process_max_fds{<selector>}',
		is: '>=',
		limits: ['warnPercent'],
		for: '10m',
	},
};
