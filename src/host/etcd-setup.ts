import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { isObject } from '../base/shapes.ts';
import { flagsInEtcdConfig, flagValues, type Start } from '../config/parse/command-line.ts';
import { readPlainYaml } from '../config/parse/yaml/plain-yaml.ts';
import { mayForceNewCluster, type Flags } from '../model/flags.ts';
import type { HostFacts } from './host-facts.ts';
import { absolutePath, hostPathOf, isInside, type Mount } from './paths.ts';

/** How one etcd is started. */
export interface Invocation extends Start {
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
	/** Its next start can remove all other members, whatever flags the running process has. */
	readonly forcesNewCluster?: boolean | undefined;
	/** Why it is not known where the data is. */
	readonly unclear?: string | undefined;
}

/** Like etcd: a configuration file replaces all flags, and flags override environment variables. */
export function setupOf(facts: HostFacts, { args, variables, directory, mounts }: Invocation): EtcdSetup {
	const given = flagValues('etcd', args, variables);
	const onHost = (path: string) => hostPathOf({ mounts }, absolutePath(path, directory));
	const named = given['config-file'] || undefined;
	const configFile = named === undefined ? undefined : onHost(named);
	const config = configFile && facts.ask('config', configFile);
	const parsed = named === undefined ? undefined : yamlObjectOf(config);
	const flags = named === undefined ? given : parsed && flagsInEtcdConfig(parsed);
	if (!flags) {
		const unclear = t('The configuration file {0} of etcd is missing or invalid.', configFile ?? named ?? '');
		return { flags: {}, mounts, configFile: configFile ?? named, unclear };
	}
	const data = absolutePath(flags['data-dir'] || `${flags['name'] ?? 'default'}.etcd`, directory);
	const wal = flags['wal-dir'] || undefined;
	const isConfigInLines =
		config === undefined ? undefined : yamlObjectOf(`${config}\nappended: true\n`)?.['appended'] === true;
	const common = { flags, mounts, configFile, ...(mayForceNewCluster(flags) && { forcesNewCluster: true }) };
	const setup = { ...common, isConfigInLines, dataDir: onHost(data), walDir: wal && onHost(wal) };
	const isSplit = mounts?.some(({ path }) => isInside(path, `${data}/member`));
	if (setup.dataDir === undefined || isSplit || (wal !== undefined && setup.walDir === undefined)) {
		return { ...common, unclear: t('The data directory {0} is not on a single hostPath volume.', data) };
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

/** Variables from words like `NAME=value`. */
export function variablesIn(assignments: readonly string[]): Record<string, string> {
	return Object.fromEntries(
		assignments.flatMap(word => {
			const at = word.indexOf('=');
			return at > 0 ? [[word.slice(0, at), word.slice(at + 1)]] : [];
		}),
	);
}
