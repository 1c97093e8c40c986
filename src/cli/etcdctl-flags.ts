import { InvalidArgumentError, Option, type Command } from 'commander';
import { parseDuration } from '../base/duration.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { localCommand } from '../base/shell/local-command.ts';
import { booleanArgument } from './go-forms.ts';
import { notify } from './print.ts';

/** What the flags of etcdctl add to the options of a command that connects to etcd. */
export interface EtcdctlFlags {
	readonly password?: string;
	readonly authJwtToken?: string;
	readonly discoverySrvName?: string;
	readonly insecureDiscovery?: boolean;
	readonly insecureTransport?: boolean;
	readonly dialTimeout?: number;
	/** The options whose values are from ETCDCTL variables. */
	readonly fromVariables?: readonly string[];
}

interface Flag {
	readonly flags: string;
	/** Default: the text itself, or true or false for a switch. */
	readonly parse?: (text: string) => string | number;
	/**
	 * When its variable is read. Default: only for endpoints, because variables describe that cluster. `always`: each source
	 * decides whether it uses it.
	 */
	readonly variable?: 'always' | 'never';
}

/** The global flags of etcdctl 3.4 to 3.7. Those that a command does not define itself are not in its help. */
const globalFlags: readonly Flag[] = [
	{ flags: '--endpoints <urls>', variable: 'always' },
	{ flags: '--cacert <file>', variable: 'always' },
	{ flags: '--cert <file>', variable: 'always' },
	{ flags: '--key <file>', variable: 'always' },
	{ flags: '--user <name>', variable: 'always' },
	{ flags: '--password <password>', variable: 'always' },
	{ flags: '--auth-jwt-token <token>', variable: 'always' },
	{ flags: '--discovery-srv <domain>' },
	{ flags: '--discovery-srv-name <name>' },
	{ flags: '--insecure-discovery' },
	{ flags: '--insecure-transport' },
	{ flags: '--insecure-skip-tls-verify' },
	{ flags: '--command-timeout <duration>', parse: timeLimit },
	{ flags: '--dial-timeout <duration>', parse: timeLimit },
	{ flags: '-w, --write-out <format>', parse: outputFormat },
	// Without effect.
	{ flags: '--keepalive-time <duration>', parse: timeLimit, variable: 'never' },
	{ flags: '--keepalive-timeout <duration>', parse: timeLimit, variable: 'never' },
	{ flags: '--max-request-bytes <bytes>', parse: bytes, variable: 'never' },
	{ flags: '--max-recv-bytes <bytes>', parse: bytes, variable: 'never' },
	{ flags: '--debug', variable: 'never' },
	{ flags: '--hex', variable: 'never' },
];

/** What etcd-diagnosis adds. In a plan, `--cluster` has another meaning. */
const diagnosisFlags: readonly Flag[] = [
	{ flags: '--cluster' },
	{ flags: '--etcd-storage-quota-bytes <bytes>', parse: bytes },
	{ flags: '--offline', variable: 'never' },
	{ flags: '--data-dir <path>', variable: 'never' },
];

export const alsoInEtcdctl = [
	'cacert',
	'cert',
	'key',
	'user',
	'password',
	'authJwtToken',
	'insecureSkipTlsVerify',
	'insecureTransport',
] as const;

/** These options show that the user means to connect to endpoints. */
export const ofEndpoints = [
	...alsoInEtcdctl,
	'passphraseFile',
	'passwordFile',
	'serverName',
	'discover',
	'metricsEndpoints',
] as const;

const otherSources = [
	...['connection', 'kubeconfig', 'context', 'workload', 'namespace', 'selector', 'statefulset'],
	...['local', 'ssh', 'hosts', 'replay', 'import', 'backup'],
];

/** A variable is not read if one of these options is given: it must not replace what the user has typed. */
const replacedBy: Readonly<Record<string, readonly string[]>> = {
	endpoints: ['discoverySrv'],
	discoverySrv: ['endpoints'],
	user: ['authJwtToken'],
	password: ['passwordFile'],
	authJwtToken: ['user', 'password', 'passwordFile'],
};

/** Accepts the flags of etcdctl and their variables, and converts them to the options of the command before it runs. */
export function withEtcdctlFlags(command: Command, isDiagnosis: boolean): Command {
	const flags = isDiagnosis ? [...globalFlags, ...diagnosisFlags] : globalFlags;
	for (const { flags: syntax, parse } of flags) {
		const option = new Option(syntax).hideHelp();
		if (!command.options.some(({ long }) => long === option.long)) {
			command.addOption(parse ? option.argParser(parse) : option);
		}
		if (option.isBoolean()) {
			command.addOption(new Option(`--no-${option.name()}`).hideHelp());
		}
	}
	return command
		.addHelpText('after', () => `\n${t('The global flags of etcdctl and their ETCDCTL_* variables also work.')}`)
		.hook('preAction', () => {
			readVariables(command, flags);
			convert(command);
			if (isDiagnosis) {
				convertDiagnosis(command);
			}
		});
}

/** `discoverySrv` is `ETCDCTL_DISCOVERY_SRV`. */
export function variableOf(option: string): string {
	return `ETCDCTL_${option.replace(/[A-Z]/g, '_$&').toUpperCase()}`;
}

function readVariables(command: Command, flags: readonly Flag[]): void {
	const isTyped = (name: string) => command.getOptionValueSource(name) === 'cli';
	const named = flags.map(flag => ({ ...flag, option: new Option(flag.flags) }));
	// As in etcdctl, these are not set if they are empty. They still hide their variables.
	const empty = ['user', 'password', 'authJwtToken', 'discoverySrv', 'discoverySrvName'].filter(
		name => isTyped(name) && command.getOptionValue(name) === '',
	);
	empty.forEach(name => command.setOptionValueWithSource(name, undefined, 'default'));
	const hasEndpoints =
		!otherSources.some(isTyped) &&
		(['endpoints', 'discoverySrv'].some(name => isTyped(name) || process.env[variableOf(name)]) ||
			[...ofEndpoints, 'cluster'].some(isTyped));
	const hasInlinePassword = isTyped('user') && String(command.getOptionValue('user')).includes(':');
	const fromVariables: string[] = [];
	for (const { option, parse = option.isBoolean() ? booleanArgument : String, variable } of named) {
		const name = option.attributeName();
		if (isTyped(name)) {
			continue;
		}
		const text = process.env[variableOf(name)] ?? '';
		const isReplaced = replacedBy[name]?.some(isTyped) || (name === 'password' && hasInlinePassword);
		const isRead =
			text !== '' && !empty.includes(name) && !isReplaced && (variable ? variable === 'always' : hasEndpoints);
		command.setOptionValueWithSource(name, isRead ? parsed(name, text, parse) : undefined, isRead ? 'env' : 'default');
		fromVariables.push(...(isRead ? [name] : []));
	}
	command.setOptionValue('fromVariables', fromVariables);
}

function parsed(name: string, text: string, parse: (text: string) => unknown): unknown {
	try {
		return parse(text);
	} catch (error) {
		throw error instanceof InvalidArgumentError
			? new ExpectedError(t('{0} has the invalid value "{1}". {2}', variableOf(name), text, error.message))
			: error;
	}
}

/** The options of Quorum win over those of etcdctl. */
function convert(command: Command): void {
	const { commandTimeout, dialTimeout, timeout, writeOut } = command.opts<{
		commandTimeout?: number;
		dialTimeout?: number;
		timeout: number;
		writeOut?: string;
	}>();
	if (commandTimeout === 0) {
		throw new ExpectedError(`--command-timeout: ${t('The timeout must be greater than 0.')}`);
	}
	if (command.getOptionValueSource('timeout') !== 'cli') {
		command.setOptionValueWithSource('timeout', Math.max(commandTimeout ?? timeout, dialTimeout ?? 0), 'implied');
	}
	if (writeOut === undefined || ['simple', 'table'].includes(writeOut)) {
		return;
	}
	if (!command.options.find(({ long }) => long === '--format')?.argChoices?.includes(writeOut)) {
		if (command.getOptionValueSource('writeOut') === 'cli') {
			notify(t('This command has no format "{0}", so --write-out is ignored.', writeOut));
		}
	} else if (command.getOptionValueSource('format') !== 'cli') {
		command.setOptionValueWithSource('format', writeOut, 'implied');
	}
}

function convertDiagnosis(command: Command): void {
	const { cluster, offline, dataDir } = command.opts<{ cluster?: boolean; offline?: boolean; dataDir?: string }>();
	if (offline) {
		throw new ExpectedError(
			t('To analyze a data directory, run `{0}`.', localCommand(['quorum', 'inspect', dataDir ?? 'PATH'])),
		);
	}
	if (cluster !== undefined && command.getOptionValueSource('discover') !== 'cli') {
		command.setOptionValueWithSource('discover', cluster, command.getOptionValueSource('cluster') ?? 'cli');
	}
}

/** Longer than this is the same as no limit, and more than a timer of Node.js can count. */
const longestMs = 24 * 3_600_000;

function timeLimit(text: string): number {
	const ms = parseDuration(text);
	if (ms === undefined) {
		throw new InvalidArgumentError(t('Use a duration such as 5s, 500ms or 1m30s.'));
	}
	return Math.min(Math.ceil(ms), longestMs);
}

function bytes(text: string): number {
	if (!/^\d{1,15}$/.test(text)) {
		throw new InvalidArgumentError(t('Use a whole number.'));
	}
	return Number(text);
}

function outputFormat(text: string): string {
	if (!['simple', 'table', 'json', 'fields', 'protobuf'].includes(text)) {
		throw new InvalidArgumentError(t('Use simple, table or json.'));
	}
	return text;
}
