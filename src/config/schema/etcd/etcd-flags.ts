import { compareVersions, minorOf, parseVersion, type Version } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import type { Unknown } from '../../../model/finding.ts';
import data from '../data/etcd-flags.json' with { type: 'json' };

export interface EtcdFlag {
	readonly type: string;
	readonly default?: string;
	/** Its replacement: another flag or a feature gate. */
	readonly replacement?: string;
	/** By minor version; missing versions reject the flag. */
	readonly in: Readonly<Record<string, { readonly since?: string; readonly deprecated?: boolean }>>;
}

// Safe because a test validates the whole file.
const flags = data as Readonly<Record<string, EtcdFlag>>;

export const etcdFlagNames: readonly string[] = Object.keys(flags);

export function etcdFlag(name: string): EtcdFlag | undefined {
	return Object.hasOwn(flags, name) ? flags[name] : undefined;
}

/** Minor versions in the table, oldest first. */
export const etcdMinors: readonly string[] = [
	...new Set(Object.values(flags).flatMap(flag => Object.keys(flag.in))),
].sort();

const newest = parseVersion(etcdMinors.at(-1) ?? '');

export function isNewerEtcd(version: Version): boolean {
	return newest !== undefined && compareVersions({ ...version, patch: 0 }, newest) > 0;
}

/** Status of a flag. Versions newer than the table are judged like its newest one; older ones accept all flags. */
export function flagStatus(name: string, version: Version): 'known' | 'deprecated' | 'unknown' {
	const minor = isNewerEtcd(version) ? (etcdMinors.at(-1) ?? '') : minorOf(version);
	if (!etcdMinors.includes(minor)) {
		return 'known';
	}
	const entry = etcdFlag(name)?.in[minor];
	const since = entry?.since === undefined ? undefined : parseVersion(entry.since);
	if (!entry || (since && compareVersions(version, since) < 0)) {
		return 'unknown';
	}
	return entry.deprecated ? 'deprecated' : 'known';
}

/** Yielded by version-dependent checks if the etcd version is newer than the tables. */
export function* newerEtcd(version: Version | undefined): Generator<Unknown> {
	if (version && isNewerEtcd(version)) {
		yield {
			unknown: t('etcd {0} is newer than this version of Quorum.', minorOf(version)),
			missing: ['documents'],
		};
	}
}

/** Gates by minor version, with their default. */
export const featureGates: Readonly<Record<string, readonly string[]>> = {
	'3.6': [
		'AllAlpha',
		'AllBeta',
		'CompactHashCheck',
		'InitialCorruptCheck',
		'LeaseCheckpoint',
		'LeaseCheckpointPersist',
		'SetMemberLocalAddr',
		'StopGRPCServiceOnDefrag',
		'TxnModeWriteWithSharedBuffer',
	],
	'3.7': [
		'AllAlpha',
		'AllBeta',
		'CompactHashCheck',
		'FastLeaseKeepAlive',
		'InitialCorruptCheck',
		'LeaseCheckpoint',
		'LeaseCheckpointPersist',
		'PriorityRequest',
		'SetMemberLocalAddr',
		'StopGRPCServiceOnDefrag',
		'TxnModeWriteWithSharedBuffer',
	],
	'3.8': [
		'AllAlpha',
		'AllBeta',
		'CompactHashCheck',
		'FastLeaseKeepAlive',
		'InitialCorruptCheck',
		'LeaseCheckpoint',
		'LeaseCheckpointPersist',
		'NonBlockingDefrag',
		'PriorityRequest',
		'SetMemberLocalAddr',
		'StopGRPCServiceOnDefrag',
		'TxnModeWriteWithSharedBuffer',
	],
};
