import assert from 'node:assert/strict';
import { etcdVersions } from '../../scripts/setup/etcd.mjs';
import { parseMetrics } from '../../src/etcd/client/metrics-text.ts';
import { checks } from '../../src/etcd/checks/index.ts';
import { metricFamilies, readsMetric } from '../../src/etcd/analysis/metrics.ts';
import { diagnose } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { reached } from '../support/load.ts';

/** Metric families that a version does not have. */
const absentIn = {
	'3.4': [
		'etcd_debugging_mvcc_db_compaction_last',
		'etcd_network_known_peers',
		'etcd_server_apply_duration_seconds',
		'etcd_server_feature_enabled',
		'etcd_server_range_duration_seconds',
		'process_network_transmit_bytes_total',
	],
	'3.5': [
		'etcd_network_known_peers',
		'etcd_server_feature_enabled',
		'etcd_server_range_duration_seconds',
		'process_network_transmit_bytes_total',
	],
	'3.6': [],
	'3.7': [],
} as const;
/** Absent until there is something to count. */
const absentUntilCounted = [
	'etcd_http_failed_total',
	'etcd_http_received_total',
	'etcd_network_disconnected_peers_total',
	'etcd_network_peer_received_failures_total',
	'etcd_network_peer_round_trip_time_seconds',
	'etcd_network_peer_sent_failures_total',
	'etcd_network_snapshot_receive_failures',
	'etcd_network_snapshot_send_failures',
	'etcd_network_snapshot_send_inflights_total',
	'etcd_network_snapshot_send_success',
	'etcd_server_learner_promote_failures',
];

describe('metrics of real members', function () {
	this.timeout(60_000);
	let cluster: Cluster | undefined;

	afterEach(async () => {
		await cluster?.close();
		cluster = undefined;
	});

	it('count the requests to the v2 API of etcd 3.5 from the first one', async () => {
		cluster = await startCluster({ version: '3.5', size: 1, flags: ['--enable-v2'] });
		await cluster.member(0).get('/v2/keys/missing');
		const samples = parseMetrics((await cluster.member(0).get('/metrics'))?.body ?? '', readsMetric);
		assert.deepEqual(
			samples.filter(({ name }) => name.startsWith('etcd_http_')).map(({ name, value }) => [name, value]),
			[
				['etcd_http_failed_total', 1],
				['etcd_http_received_total', 1],
			],
		);
	});

	for (const version of etcdVersions) {
		it(`are exported by etcd ${version} under the names that the checks read`, async () => {
			// One of the metric families requires --metrics=extensive.
			cluster = await startCluster({ version, flags: ['--metrics=extensive'] });
			const page = await cluster.member(0).get('/metrics');
			const names = new Set(
				parseMetrics(page?.body ?? '', readsMetric).map(({ name }) => name.replace(/_(bucket|sum|count)$/, '')),
			);
			const lacking: readonly string[] = [...absentIn[version], ...absentUntilCounted];
			const missing = metricFamilies.filter(name => !names.has(name) && !lacking.includes(name));
			assert.deepEqual(missing, []);
		});

		it(`cause no warnings under load with etcd ${version}, and only the peer round-trip time is unknown @alone @release`, async () => {
			cluster = await startCluster({ version });
			const load = cluster.startLoad(1500);
			await reached(load, 1200);
			const [puts, since] = [load.puts, performance.now()];
			// etcd reports its corruption checks only since 3.6, and they do not depend on load.
			const ids = checks
				.filter(({ id, needs }) => needs.includes('metrics') && id !== 'etcd/corruption-check-off')
				.map(({ id }) => id);
			const only = ids.flatMap(id => ['--check', id]);
			const endpoints = cluster.endpoints.join(',');
			const { report } = await diagnose(['--endpoints', endpoints, '--window', '5s', ...only]);
			const putsPerSecond = (load.puts - puts) / ((performance.now() - since) / 1000);
			await load.stop();
			assert.ok(putsPerSecond >= 1000, `only ${putsPerSecond} puts/s`);
			const warnings = report.verdicts
				.flatMap(({ findings }) => findings ?? [])
				.filter(({ severity }) => severity !== 'info');
			assert.deepEqual(warnings, []);
			const unknown = report.verdicts.filter(({ verdict }) => verdict === 'unknown').map(({ check }) => check);
			assert.deepEqual(unknown, ['etcd/slow-peer-round-trip']);
		});
	}
});
