import assert from 'node:assert/strict';
import { parse, parseAllDocuments } from 'yaml';
import { defaultSettings } from '../../../src/engine/check.ts';
import { readsMetric } from '../../../src/etcd/analysis/metrics.ts';
import { checks } from '../../../src/etcd/checks/index.ts';
import { alertExpressions } from '../../../src/report/alerts/expressions.ts';
import { alertRules } from '../../../src/report/alerts/rules.ts';
import { runInProcess } from '../../support/run-in-process.ts';

interface Rule {
	readonly alert: string;
	readonly expr: string;
	readonly labels: Readonly<Record<string, string>>;
	readonly annotations: Readonly<Record<string, string>>;
}

async function exported(...args: readonly string[]): Promise<string> {
	const { code, stdout, stderr } = await runInProcess(['export', 'alerts', ...args], '.');
	assert.deepEqual({ code, stderr }, { code: 0, stderr: '' });
	return stdout;
}

describe('quorum export alerts', () => {
	it('uses the thresholds of the checks and names their sources', async () => {
		const text = await exported('--format', 'prometheus', '--selector', 'job="etcd", cluster="a"');
		const rules = (parse(text) as { groups: { rules: Rule[] }[] }).groups.flatMap(group => group.rules);
		const fsync = rules.filter(({ alert }) => alert === 'EtcdSlowWalFsync');
		const check = checks.find(({ id }) => id === 'etcd/slow-wal-fsync');
		assert.deepEqual(
			fsync.map(({ expr, labels, annotations }) => [
				expr.split(' > ')[1],
				labels['severity'],
				annotations['threshold'],
			]),
			[
				[String((check?.params['warnMs']?.default ?? 0) / 1000), 'warning', check?.params['warnMs']?.source],
				[String((check?.params['errorMs']?.default ?? 0) / 1000), 'critical', check?.params['errorMs']?.source],
			],
		);
		assert.equal(rules[0]?.expr, 'absent(up{job="etcd", cluster="a"})', 'Without metrics, no other alert fires.');
		assert.match(fsync[0]?.expr ?? '', /_bucket\{job="etcd", cluster="a"\}/);
	});

	it('says how much stricter an alert is than that of etcd', async () => {
		const { groups } = parse(await exported('--format', 'prometheus')) as { groups: { rules: Rule[] }[] };
		const comparisonOf = (name: string) =>
			groups.flatMap(group => group.rules).find(({ alert }) => alert === name)?.annotations['comparison'];
		assert.equal(
			comparisonOf('EtcdSlowWalFsync'),
			'50 times stricter than the alert etcdHighFsyncDurations of etcd: 0.01 instead of 0.5.',
		);
		assert.match(comparisonOf('EtcdSlowBackendCommit') ?? '', /^10 times stricter .*etcdHighCommitDurations/);
		const params = { 'etcd/slow-wal-fsync.warnMs': 500, 'etcd/slow-wal-fsync.errorMs': 2000 };
		assert.doesNotMatch(JSON.stringify(alertRules('job="etcd"', { ...defaultSettings, params })), /stricter[^"]*Fsync/);
	});

	it('uses a configured threshold', () => {
		const settings = { ...defaultSettings, params: { 'etcd/many-keys.warnCount': 17 } };
		assert.match(JSON.stringify(alertRules('job="etcd"', settings)), /keys_total\{[^}]*\} > 17"/);
	});

	it('contains only existing checks, parameters, and metrics', () => {
		// Metrics that no check reads: the size in use is in the status, and `up` comes from Prometheus.
		const others = ['up', 'etcd_mvcc_db_total_size_in_use_in_bytes'];
		for (const [id, { value, limits = [] }] of Object.entries(alertExpressions)) {
			const params = Object.keys(checks.find(check => check.id === id)?.params ?? assert.fail(`${id} is not a check`));
			const named = [...value.matchAll(/<(\w+)>/g)].map(([, name = '']) => name).filter(name => name !== 'selector');
			assert.deepEqual(
				[...limits, ...named].filter(name => !params.includes(name)),
				[],
				id,
			);
			const metrics = [...value.matchAll(/(\w+)\{/g)].map(([, name = '']) => name);
			assert.notEqual(metrics.length, 0, id);
			assert.deepEqual(
				metrics.filter(name => !readsMetric(name) && !others.includes(name)),
				[],
				id,
			);
		}
	});

	it('creates Kubernetes objects with a dashboard for Grafana', async () => {
		const objects = parseAllDocuments(await exported('--label', 'release=prom')).map(document => document.toJS());
		assert.deepEqual(
			objects.map(({ kind, metadata }) => [kind, metadata.labels.release]),
			[
				['PrometheusRule', 'prom'],
				['ConfigMap', 'prom'],
			],
		);
		const dashboard = await exported('--format', 'grafana');
		assert.equal(objects[1].data['quorum-etcd.json'], dashboard);
		const { panels } = JSON.parse(dashboard);
		assert.equal(panels.length, Object.keys(alertExpressions).length);
		const quota = panels.find((panel: { title: string }) => panel.title === 'Database size is close to its quota');
		assert.equal(quota.fieldConfig.defaults.unit, 'percent');
		assert.deepEqual(
			quota.fieldConfig.defaults.thresholds.steps.map((step: { value: number }) => step.value),
			[null, 80, 95],
		);
	});
});
