import { t } from '../../base/localize.ts';
import type { JsonObject } from '../../base/yaml-text.ts';
import { paramsOf, type Check, type CheckSettings, type Param } from '../../engine/check.ts';
import { checks } from '../../etcd/checks/index.ts';
import type { Severity } from '../../model/finding.ts';
import { alertExpressions, type AlertExpression } from './expressions.ts';
import { describeRemedy } from '../../engine/remedy.ts';

/** A check that Prometheus can evaluate. */
export interface Watched {
	readonly check: Check;
	readonly expression: AlertExpression;
	/** PromQL of the value that is compared. */
	readonly value: string;
	readonly limits: readonly Limit[];
}

export interface Limit {
	/** In the unit of the compared value. */
	readonly value: number;
	readonly severity: Severity;
	/** Source of the threshold. */
	readonly source: string;
}

/** Checks that Prometheus can evaluate, with the thresholds of `settings`. `selector`: PromQL label matchers. */
export function watchedChecks(selector: string, settings: CheckSettings): Watched[] {
	return checks.flatMap(check => {
		const expression = alertExpressions[check.id];
		if (expression === undefined) {
			return [];
		}
		const params = paramsOf(check, settings);
		const value = expression.value.replace(/<(\w+)>/g, (_, name: string) =>
			name === 'selector' ? selector : String(params[name]),
		);
		const limits = (expression.limits ?? []).flatMap(name => {
			const param = check.params[name];
			const limit = params[name];
			return param === undefined || limit === undefined ? [] : [limitOf(name, param, limit, check)];
		});
		return [{ check, expression, value, limits }];
	});
}

function limitOf(name: string, { unit, source }: Param, limit: number, { severity }: Check): Limit {
	return {
		value: unit === 'milliseconds' ? limit / 1000 : limit,
		severity: name.startsWith('error') ? 'error' : severity,
		source,
	};
}

/** Severity labels in the rules of Kubernetes and etcd. */
const severityLabels: Readonly<Record<Severity, string>> = { error: 'critical', warning: 'warning', info: 'info' };

/** Content of a Prometheus rule file, and `spec` of a PrometheusRule. */
export function alertRules(selector: string, settings: CheckSettings): JsonObject {
	return {
		groups: [
			{ name: 'quorum-etcd', rules: [missingRule(selector), ...watchedChecks(selector, settings).flatMap(rulesOf)] },
			{ name: 'quorum-diagnosis', rules: diagnosisRules() },
		],
	};
}

/** Without metrics no other alert fires, which would look healthy. By default, kubeadm exposes them only on the node itself. */
function missingRule(selector: string): JsonObject {
	return {
		alert: 'EtcdMetricsMissing',
		expr: `absent(up{${selector}})`,
		for: '15m',
		labels: { severity: 'warning' },
		annotations: {
			summary: t('Prometheus does not collect metrics of etcd'),
			description: t('Check the scrape configuration, the selector of these rules, and --listen-metrics-urls of etcd.'),
		},
	};
}

function rulesOf({ check, expression, value, limits }: Watched): JsonObject[] {
	const ruleOf = (condition: string, severity: Severity, limit?: Limit): JsonObject => ({
		alert: alertName(check.id),
		expr: `${value} ${condition}`,
		for: expression.for,
		labels: { severity: severityLabels[severity], check: check.id },
		annotations: {
			summary: t(check.title),
			description: `{{ $labels.instance }}: {{ $value | printf "%.3g" }}. ${describeRemedy(check)}`,
			...(limit && { threshold: t(limit.source), ...comparisonOf(limit, limits.indexOf(limit), expression) }),
		},
	});
	return limits.length === 0
		? [ruleOf(expression.is, check.severity)]
		: limits.map(limit => ruleOf(`${expression.is} ${limit.value}`, limit.severity, limit));
}

/** Whoever knows etcd's own alerts would take an earlier one for a worse state than it is. */
function comparisonOf({ value }: Limit, index: number, { ofEtcd }: AlertExpression): JsonObject {
	const theirs = ofEtcd?.limits[index] ?? ofEtcd?.limits.at(-1);
	if (ofEtcd === undefined || theirs === undefined || value <= 0 || value >= theirs) {
		return {};
	}
	const factor = Number((theirs / value).toPrecision(2));
	return {
		comparison: t(
			'{0} times stricter than the alert {1} of etcd: {2} instead of {3}.',
			factor,
			ofEtcd.alert,
			value,
			theirs,
		),
	};
}

/** `etcd/slow-wal-fsync` is `EtcdSlowWalFsync`. */
function alertName(id: string): string {
	return id.replace(/(?:^|[/-])(\w)/g, (_, letter: string) => letter.toUpperCase());
}

/** Rules for the metrics of `quorum watch`, for findings that etcd does not export as metrics. */
function diagnosisRules(): JsonObject[] {
	return [
		{
			alert: 'QuorumFinding',
			expr: 'quorum_findings{severity="error"} > 0',
			for: '5m',
			labels: { severity: 'critical' },
			annotations: { summary: t('Quorum reports an error: {0}', '{{ $labels.check }}') },
		},
		{
			alert: 'QuorumDiagnosisMissing',
			expr: 'quorum_diagnosis_success == 0 or time() - quorum_diagnosis_timestamp_seconds > 3600',
			for: '15m',
			labels: { severity: 'warning' },
			annotations: { summary: t('Quorum cannot check the cluster, or is not running') },
		},
	];
}
