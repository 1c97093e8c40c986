import { Command, InvalidArgumentError, Option } from 'commander';
import type { DiagnosisCronJob } from '../app/kubernetes/diagnosis-cronjob.ts';
import { t } from '../base/localize.ts';
import { defaultSettings } from '../engine/check.ts';
import { dashboardOf } from '../report/alerts/dashboard.ts';
import { alertRules, watchedChecks } from '../report/alerts/rules.ts';
import { print } from './print.ts';

interface AlertFlags {
	readonly format: keyof typeof alertFormats;
	readonly selector: string;
	readonly label?: Readonly<Record<string, string>>;
	readonly output?: string;
}

const rulesFor = (selector: string) => alertRules(selector, defaultSettings);
const dashboardFor = (selector: string) =>
	`${JSON.stringify(dashboardOf(watchedChecks(selector, defaultSettings)), undefined, 2)}\n`;

/** The yaml library is not loaded at the start of every command. */
async function yamlDocuments(objects: readonly object[]): Promise<string> {
	const { yamlText } = await import('../base/yaml-text.ts');
	return objects.map(yamlText).join('---\n');
}

const alertFormats = {
	kubernetes: (selector: string, labels: NonNullable<AlertFlags['label']>) =>
		yamlDocuments([
			{
				apiVersion: 'monitoring.coreos.com/v1',
				kind: 'PrometheusRule',
				metadata: { name: 'quorum-etcd', labels },
				spec: rulesFor(selector),
			},
			{
				apiVersion: 'v1',
				kind: 'ConfigMap',
				// The sidecar of Grafana's Helm chart loads dashboards with this label.
				metadata: { name: 'quorum-etcd-dashboard', labels: { grafana_dashboard: '1', ...labels } },
				data: { 'quorum-etcd.json': dashboardFor(selector) },
			},
		]),
	prometheus: (selector: string) => yamlDocuments([rulesFor(selector)]),
	grafana: dashboardFor,
};

const defaults = { selector: 'job=~".*etcd.*"', namespace: 'kube-system' };

export function exportCommand(exit: (code: number) => void): Command {
	const alerts = new Command('alerts')
		.description(t('Create Prometheus alerts and a Grafana dashboard with the thresholds of the checks'))
		.addOption(
			new Option(
				'--format <format>',
				t(
					'kubernetes: a PrometheusRule and a ConfigMap with the dashboard; prometheus: a rule file; grafana: the dashboard as JSON',
				),
			)
				.choices(Object.keys(alertFormats))
				.default('kubernetes'),
		)
		.option('--selector <matchers>', t('PromQL label matchers of the etcd metrics'), defaults.selector)
		.option(
			'--label <name=value>',
			t('label for the Kubernetes objects, such as release=NAME for kube-prometheus-stack; can be repeated'),
			label,
		)
		.option('--output <file>', t('write the result to a file'))
		.action(async ({ format, selector, label: labels = {}, output }: AlertFlags) => {
			await print(await alertFormats[format](selector, labels), output);
			exit(0);
		});
	const cronjob = new Command('cronjob')
		.description(t('Create a CronJob that diagnoses the cluster it runs in, with a role that can only read'))
		.requiredOption('--image <image>', t('container image whose entry point is quorum'))
		.option('--namespace <name>', t('namespace of the CronJob'), defaults.namespace)
		.option('--schedule <cron>', t('schedule in cron format'), '17 * * * *')
		.option('--metrics', t('also read the metrics of etcd; the role can then connect to the pods in kube-system'))
		.action(async (options: DiagnosisCronJob) => {
			const { diagnosisCronJob } = await import('../app/kubernetes/diagnosis-cronjob.ts');
			await print(diagnosisCronJob(options));
			exit(0);
		});
	return new Command('export')
		.description(t('Create files for monitoring with Kubernetes, Prometheus and Grafana'))
		.addCommand(alerts)
		.addCommand(cronjob);
}

function label(text: string, before: AlertFlags['label'] = {}): AlertFlags['label'] {
	const [, name, value] = /^([^=]+)=(.*)$/.exec(text) ?? [];
	if (name === undefined || value === undefined) {
		throw new InvalidArgumentError(t('Use NAME=VALUE.'));
	}
	return { ...before, [name]: value };
}
