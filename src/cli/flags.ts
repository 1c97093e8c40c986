import { InvalidArgumentError, Option, type Command } from 'commander';
import { parseDuration } from '../base/duration.ts';
import { etcdRoutes } from '../kubernetes/analysis/etcd/etcd-routes.ts';
import type { Severity } from '../model/finding.ts';
import type { EtcdRoute } from '../model/kubernetes.ts';
import { formats, type Format } from '../report/index.ts';
import { encryptionOption } from './encryption-option.ts';
import { withEtcdctlFlags, type EtcdctlFlags } from './etcdctl-flags.ts';
import { t } from '../base/localize.ts';

/** Options of the user, with defaults and environment variables. */
export interface Flags extends EtcdctlFlags {
	readonly endpoints?: string;
	readonly discoverySrv?: string;
	readonly connection?: string;
	readonly kubeconfig?: string;
	readonly context?: string;
	readonly workload?: string;
	readonly namespace?: string;
	readonly selector?: string;
	readonly statefulset?: string;
	readonly readSecrets?: boolean;
	readonly local?: boolean;
	readonly ssh?: readonly string[];
	readonly hosts?: string;
	readonly sshConfig?: string;
	readonly sudoPasswordFile?: string;
	readonly route: EtcdRoute;
	readonly makeClientCertificate?: boolean;
	readonly replay?: string;
	readonly import: readonly string[];
	readonly backup?: string;
	readonly at?: string;
	readonly encryptionProviderConfig?: string;
	readonly cacert?: string;
	readonly cert?: string;
	readonly key?: string;
	readonly passphraseFile?: string;
	readonly user?: string;
	readonly passwordFile?: string;
	readonly serverName?: string;
	readonly insecureSkipTlsVerify?: boolean;
	readonly discover?: boolean;
	readonly metricsEndpoints?: string;
	readonly timeout: number;
	readonly window: number;
	readonly deep?: boolean;
	readonly cluster?: boolean;
	readonly etcdStorageQuotaBytes?: number;
	readonly manifests: readonly string[];
	readonly check: readonly string[];
	readonly format: Format;
	readonly details?: boolean;
	readonly output?: string;
	readonly record?: string;
	readonly anonymize?: boolean;
	readonly baseline?: string;
	readonly keepRuns?: number;
	readonly failOn: Severity | 'never';
	/** Only for `collect`: further logs to read. */
	readonly logs?: readonly string[];
}

export type ConnectionFlags = Pick<
	Flags,
	| keyof EtcdctlFlags
	| 'endpoints'
	| 'discoverySrv'
	| 'connection'
	| 'cacert'
	| 'cert'
	| 'key'
	| 'passphraseFile'
	| 'user'
	| 'passwordFile'
	| 'serverName'
	| 'insecureSkipTlsVerify'
	| 'discover'
	| 'metricsEndpoints'
	| 'timeout'
>;

export function withFlags(command: Command): Command {
	return withDiagnosisFlags(command)
		.option('--replay <file>', t('diagnose a recording instead of a live cluster'))
		.option(
			'--import <file>',
			t(
				'diagnose a support bundle, or saved output of kubectl, etcdctl or etcd-diagnosis: a file, folder or archive; - reads that of etcdctl from standard input; can be repeated',
			),
			appendOption,
			[],
		)
		.option(
			'--backup <path>',
			t('diagnose a Kubernetes cluster from a snapshot, database or data directory of its etcd'),
		)
		.option('--at <revision or time>', t('with --backup: the cluster at this revision or time (default: the newest)'))
		.addOption(encryptionOption())
		.addOption(new Option('--format <format>', t('report format')).choices(Object.keys(formats)).default('text'))
		.option('--details', t('list every finding and every check that could not run (text format)'))
		.option('-o, --output <file>', t('write the report to a file'))
		.option('--record <file>', t('save the collected data, redacted, to a recording for --replay'))
		.option('--anonymize', t('also remove names and addresses from the recording'))
		.addOption(baselineOption())
		.addOption(
			new Option('--fail-on <severity>', t('exit with code 1 if there are problems of this severity or higher'))
				.choices(['error', 'warning', 'never'])
				.default('error'),
		);
}

export function baselineOption(): Option {
	return new Option(
		'--baseline <file>',
		t('show what has changed since this recording, support bundle or snapshot of etcd'),
	);
}

export function keepRunsOption(): Option {
	const description = t(
		'also store the results of this many runs per cluster, so that later reports show what is new; 0 stores nothing, not even the states that show what has changed',
	);
	return new Option('--keep-runs <number>', description).env('QUORUM_KEEP_RUNS').argParser(wholeNumber);
}

/** Adds the options that select a live cluster and configure its diagnosis. */
export function withDiagnosisFlags(command: Command): Command {
	return withEtcdctlFlags(withOwnConnectionFlags(command), true)
		.addOption(keepRunsOption())
		.option(
			'--metrics-endpoints <urls>',
			t('comma-separated URLs at which the members serve metrics, if their client URLs do not'),
		)
		.option('--local', t('diagnose this machine and its cluster (default on a node or a host of etcd)'))
		.option('--ssh <host...>', t('diagnose these nodes and their cluster over SSH: HOST, USER@HOST or HOST:PORT'))
		.option('--hosts <file>', t('like --ssh, with the hosts in the hosts.json of `quorum recover`'))
		.option('--ssh-config <file>', t('SSH configuration file to use instead of ~/.ssh/config'))
		.option('--kubeconfig <file>', t('diagnose the Kubernetes cluster of this kubeconfig and its etcd'))
		.option(
			'--context <name>',
			t('kubeconfig context; without --kubeconfig, from the kubeconfig files that kubectl uses'),
		)
		.option('--workload <namespace/name>', t('diagnose the workload cluster of this Cluster API Cluster'))
		.option('-n, --namespace <name>', t('diagnose the etcd in a StatefulSet of this namespace instead of the cluster'))
		.option('-l, --selector <labels>', t('diagnose the etcd in the StatefulSet whose pods have these labels'))
		.option('--statefulset <name>', t('diagnose the etcd in the StatefulSet with this name'))
		.option(
			'--read-secrets',
			t('for a StatefulSet: connect with the certificates and the root password in its Secrets'),
		)
		.addOption(
			new Option(
				'--route <route>',
				t('access route to the etcd of a Kubernetes cluster; each route includes the previous ones'),
			)
				.choices(etcdRoutes)
				.default('api'),
		)
		.option(
			'--make-client-certificate',
			t(
				'with --workload and --route direct: create an in-memory etcd client certificate, valid for 10 minutes, with the CA key in the Secret NAME-etcd',
			),
		)
		.addOption(
			new Option('--window <duration>', t('time between the two metrics samples; 0 takes a single sample'))
				.argParser(duration)
				.default(10_000, '10s'),
		)
		.option('--deep', t('hash databases of any size, one member at a time'))
		.option(
			'--manifests <path>',
			t(
				'file or folder with the configuration of the cluster; can be repeated (default: /etc/kubernetes on a control-plane node)',
			),
			appendOption,
			[],
		)
		.option('--check <id>', t('run only this check; can be repeated'), appendOption, []);
}

/** Adds the connection options, which are the same for every command. */
export function withConnectionFlags(command: Command): Command {
	return withEtcdctlFlags(withOwnConnectionFlags(command), false);
}

function withOwnConnectionFlags(command: Command): Command {
	return command
		.addOption(
			new Option('--endpoints <urls>', t('comma-separated client URLs'))
				.env('ETCDCTL_ENDPOINTS')
				.argParser((urls, before?: string) => (before === undefined ? urls : `${before},${urls}`)),
		)
		.option('-d, --discovery-srv <domain>', t('domain to query for DNS SRV records of the endpoints'))
		.option(
			'--connection <name>',
			t('name of a saved connection (your own, or from .vscode/settings.json in the current folder)'),
		)
		.addOption(new Option('--cacert <file>', t('CA bundle used to verify server certificates')).env('ETCDCTL_CACERT'))
		.addOption(new Option('--cert <file>', t('client certificate')).env('ETCDCTL_CERT'))
		.addOption(new Option('--key <file>', t('private key of the client certificate')).env('ETCDCTL_KEY'))
		.option('--passphrase-file <file>', t('file with the passphrase of the encrypted private key on the first line'))
		.addOption(new Option('--user <name>', t('user name, or user:password as in etcdctl')).env('ETCDCTL_USER'))
		.option('--password-file <file>', t('file with the password on the first line'))
		.option('--server-name <name>', t('server name used to verify server certificates'))
		.option('--insecure-skip-tls-verify', t('skip verification of server certificates (noted in the report)'))
		.option('--discover', t('connect to all members in the member list instead of the given endpoints'))
		.addOption(new Option('--timeout <duration>', t('time limit per member')).argParser(timeout).default(5000, '5s'));
}

/** Node.js timers of more than 31 bits of milliseconds fire after 1 ms. */
const longestMs = 24 * 3_600_000;

export function duration(text: string): number {
	const ms = parseDuration(text);
	if (ms === undefined) {
		throw new InvalidArgumentError(t('Use a duration such as 5s, 500ms or 1m30s.'));
	}
	if (ms > longestMs) {
		throw new InvalidArgumentError(t('The maximum is 24h.'));
	}
	return Math.ceil(ms);
}

export function timeout(text: string): number {
	const ms = duration(text);
	if (ms === 0) {
		throw new InvalidArgumentError(t('The timeout must be greater than 0.'));
	}
	return ms;
}

export function wholeNumber(text: string): number {
	if (!/^\d{1,6}$/.test(text)) {
		throw new InvalidArgumentError(t('Use a whole number.'));
	}
	return Number(text);
}

export function appendOption(value: string, before: readonly string[]): string[] {
	return [...before, value];
}
