import { findingsOf, isAnyReachable, isNothingKnown, type Report } from '../engine/diagnose.ts';
import { explain } from '../engine/explain.ts';

type Labels = Readonly<Record<string, string>>;
type Values = readonly (readonly [value: number, labels?: Labels])[];

/** Not translated: node_exporter rejects two files that describe one metric differently. */
const help = {
	quorum_diagnosis_success:
		'Whether the last diagnosis could check the cluster. Without it, nothing is known about its health.',
	quorum_diagnosis_timestamp_seconds:
		'Start time of the last diagnosis. An old value means that nobody checks the cluster.',
	quorum_checks: 'Number of checks by result.',
	quorum_findings: 'Number of findings by check and severity.',
	quorum_causes: 'Causes of the findings, by impact.',
	quorum_reads_working: 'Whether the cluster answers reads.',
	quorum_writes_working: 'Whether the cluster accepts writes.',
	quorum_failures_tolerated: 'Number of members that can fail before the cluster loses quorum.',
} as const;

/** The report in the text format of Prometheus, for the textfile collector of node_exporter. Unknown values are omitted. */
export function toPrometheus({ report }: { readonly report: Report }): string {
	const cluster = { cluster: report.cluster.name || report.cluster.id };
	const { causes, state } = explain(report);
	const isChecked = isAnyReachable(report) && !isNothingKnown(report);
	const known = isChecked ? state : undefined;
	const results = Map.groupBy(report.verdicts, ({ verdict }) => verdict.kind);
	const findings = Map.groupBy(findingsOf(report), ({ check, severity }) => `${check} ${severity}`);
	const working = { work: 1, fail: 0, none: undefined, unknown: undefined };
	const of = (value: number | undefined): Values => (value === undefined ? [] : [[value, cluster]]);
	return pageOf({
		quorum_diagnosis_success: of(Number(isChecked && !report.crashed)),
		quorum_diagnosis_timestamp_seconds: of(report.takenAt / 1000),
		quorum_checks: (['failed', 'passed', 'notApplicable', 'unknown'] as const).map(result => [
			results.get(result)?.length ?? 0,
			{ ...cluster, result },
		]),
		quorum_findings: [...findings.values()].flatMap(([first, ...rest]): Values =>
			first ? [[rest.length + 1, { ...cluster, check: first.check, severity: first.severity }]] : [],
		),
		quorum_causes: [...Map.groupBy(causes, ({ cause, impact }) => `${cause} ${impact}`).values()].flatMap(
			([first, ...rest]): Values =>
				first ? [[rest.length + 1, { ...cluster, cause: first.cause, impact: first.impact }]] : [],
		),
		quorum_reads_working: of(known && working[known.reads]),
		quorum_writes_working: of(known && working[known.writes]),
		quorum_failures_tolerated: of(known?.tolerates),
	});
}

/** Replaces old results if a diagnosis could not run, because they could look healthy. */
export function failedToPrometheus(cluster: string): string {
	return pageOf({ quorum_diagnosis_success: [[0, { cluster }]] });
}

function pageOf(metrics: Partial<Record<keyof typeof help, Values>>): string {
	return Object.entries(metrics)
		.filter(([, values]) => values.length > 0)
		.map(([name, values]) => {
			// Safe because `metrics` and `help` have the same keys.
			const head = `# HELP ${name} ${help[name as keyof typeof help]}\n# TYPE ${name} gauge\n`;
			return head + values.map(([value, labels = {}]) => `${name}{${labelsOf(labels)}} ${value}\n`).join('');
		})
		.join('');
}

function labelsOf(labels: Labels): string {
	return Object.entries(labels)
		.map(([name, value]) => `${name}="${value.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n')}"`)
		.join(',');
}
