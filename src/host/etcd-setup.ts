import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { isObject } from '../base/shapes.ts';
import { flagValues } from '../config/parse/command-line.ts';
import { readPlainYaml } from '../config/parse/plain-yaml.ts';
import { flagOfVariable } from '../config/schema/read-components.ts';
import type { HostFacts } from './host-facts.ts';
import { absolutePath, hostPathOf, isInside, type Mount } from './paths.ts';

export type Flags = Readonly<Record<string, string>>;

/** How one etcd is started. */
export interface Invocation {
	/** Without the program. */
	readonly args: readonly string[];
	readonly variables: Flags;
	/** The working directory. */
	readonly directory?: string | undefined;
	/** Only in a container. */
	readonly mounts?: readonly Mount[] | undefined;
}

/** The settings that result from an invocation. Only `flags` has paths as etcd sees them; the others are on the host. */
export interface EtcdSetup {
	readonly flags: Flags;
	readonly mounts?: readonly Mount[] | undefined;
	readonly configFile?: string | undefined;
	/** Whether settings can be appended to the configuration file as lines, unlike with JSON. */
	readonly isConfigInLines?: boolean | undefined;
	readonly dataDir?: string | undefined;
	/** Only if the WAL is not in the data directory. */
	readonly walDir?: string | undefined;
	/** The directory is a default or a guess, so it proves nothing if it is empty. */
	readonly isDataDirAssumed?: boolean | undefined;
	/** Why it is not known where the data is. */
	readonly unclear?: string | undefined;
}

/** Like etcd: a configuration file replaces all flags, and flags override environment variables. */
export function setupOf(facts: HostFacts, { args, variables, directory, mounts }: Invocation): EtcdSetup {
	const given = { ...flagsInVariables(variables), ...flagValues('etcd', args) };
	const onHost = (path: string) => hostPathOf({ mounts }, absolutePath(path, directory));
	const named = given['config-file'] || undefined;
	const configFile = named === undefined ? undefined : onHost(named);
	const config = configFile && facts.ask('config', configFile);
	const flags = named === undefined ? given : flagsInConfig(config);
	if (!flags) {
		const unclear = t('The configuration file {0} of etcd is missing or invalid.', configFile ?? named ?? '');
		return { flags: {}, mounts, configFile: configFile ?? named, unclear };
	}
	const data = absolutePath(flags['data-dir'] || `${flags['name'] ?? 'default'}.etcd`, directory);
	const wal = flags['wal-dir'] || undefined;
	const isConfigInLines =
		config === undefined ? undefined : yamlObjectOf(`${config}\nappended: true\n`)?.['appended'] === true;
	const setup = { flags, mounts, configFile, isConfigInLines, dataDir: onHost(data), walDir: wal && onHost(wal) };
	const isSplit = mounts?.some(({ path }) => isInside(path, `${data}/member`));
	if (setup.dataDir === undefined || isSplit || (wal !== undefined && setup.walDir === undefined)) {
		return {
			flags,
			mounts,
			configFile,
			unclear: t('The data directory {0} is not on a single hostPath volume.', data),
		};
	}
	return flags['data-dir']?.startsWith('/') ? setup : { ...setup, isDataDirAssumed: true };
}

/** Whether the arguments start a member, and not a proxy. */
export function isMember([first = '']: readonly string[]): boolean {
	return !['gateway', 'grpc-proxy'].includes(first);
}

/** The top level of a YAML file; undefined if it is invalid. */
export function yamlObjectOf(text: string | undefined): Readonly<Record<string, unknown>> | undefined {
	try {
		const value = readPlainYaml(text ?? '');
		return isObject(value) ? value : undefined;
	} catch (error) {
		if (error instanceof ExpectedError) {
			return undefined;
		}
		throw error;
	}
}

function flagsInConfig(text: string | undefined): Flags | undefined {
	const config = yamlObjectOf(text);
	const scalarsOf = (value: unknown, prefix = '') =>
		Object.entries(isObject(value) ? value : {})
			.filter(([, each]) => each !== null && typeof each !== 'object')
			.map(([name, each]): [string, string] => [`${prefix}${name}`, String(each)]);
	return (
		config &&
		Object.fromEntries([
			...scalarsOf(config),
			...scalarsOf(config['client-transport-security']),
			...scalarsOf(config['peer-transport-security'], 'peer-'),
		])
	);
}

function flagsInVariables(variables: Flags): Flags {
	return Object.fromEntries(
		Object.entries(variables).flatMap(([name, value]) => {
			const flag = flagOfVariable(name);
			return flag === undefined || value === '' ? [] : [[flag, value]];
		}),
	);
}

/** Variables from words like `NAME=value`. */
export function variablesIn(assignments: readonly string[]): Record<string, string> {
	return Object.fromEntries(
		assignments.flatMap(word => {
			const at = word.indexOf('=');
			return at > 0 ? [[word.slice(0, at), word.slice(at + 1)]] : [];
		}),
	);
}
