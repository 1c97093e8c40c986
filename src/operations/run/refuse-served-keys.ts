import { ExpectedError } from '../../base/errors.ts';
import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { sleep } from '../../base/node/wait.ts';
import type { LiveKeys } from '../../keys/live-keys.ts';
import { fieldOf, type KubeObject } from '../../model/kubernetes.ts';
import { decodeValue } from '../../storage/format/decoded-value.ts';
import { bytesOf } from '../../storage/format/live-keys.ts';
import { printable } from '../../storage/inspect/printable.ts';
import { addressFolder, foldersToGuard, leaseFolder, prefixesShownBy } from '../api-server-keys.ts';
import type { ClusterState } from '../cluster-state.ts';

/** One key, or all with this prefix. The name is that of `mapKeyOf`. */
export interface KeyRange {
	readonly name: string;
	readonly isPrefix: boolean;
	/** See `foldersToGuard`. */
	readonly isConfined?: boolean;
}

/** An API server renews its Lease every 10 s (`IdentityLeaseRenewIntervalPeriod` in k8s.io/kubernetes). */
const renewalMs = 12_000;
const recentMs = 60_000;
const searchMs = 120_000;
/** For each prefix. The Leases of API servers sort before most others. */
const maxLeases = 200;

/**
 * Throws if the range overlaps the prefix of a running API server, which caches its objects and expects to be the only
 * one that writes them. Also throws if that cannot be ruled out.
 */
export async function refuseServedKeys(
	{ alarms }: Pick<ClusterState, 'alarms'>,
	keys: LiveKeys,
	range: KeyRange,
	signal: AbortSignal = AbortSignal.timeout(searchMs),
): Promise<void> {
	const key = printable(bytesOf(range.name));
	let served: string | undefined;
	try {
		served = await findServedPrefix(keys, range, alarms.length > 0, signal);
	} catch (error) {
		if (!signal.aborted && !(error instanceof ExpectedError)) {
			throw error;
		}
		const reason = error instanceof ExpectedError ? error.message : t('The search took too long. Use a longer prefix.');
		throw new ExpectedError(t('Nothing was changed, because an API server may be using {0}. {1}', key, reason));
	}
	if (served !== undefined) {
		throw new ExpectedError(
			range.name.startsWith(served)
				? t('{0} belongs to Kubernetes, and an API server is running. Use kubectl to change its objects.', key)
				: t(
						'The prefix {0} includes {1}, which belongs to Kubernetes, and an API server is running. Use kubectl to change its objects.',
						key,
						printable(bytesOf(served)),
					),
		);
	}
}

/** Only the user can know whether the API servers of an object have stopped. */
export class ApiServerUnknown extends ExpectedError {}

/**
 * An API server leaves no sign of life in an etcd that it cannot reach, or that has only some resources, such as events. A
 * user can also lack the permission to see the sign.
 */
export function refuseObject(key: Uint8Array): never {
	const reason = t(
		'{0} is a Kubernetes object, and Quorum cannot rule out that an API server is using it. Use kubectl, or stop all API servers first.',
		printable(key),
	);
	const next = forFrontEnd({ commandLine: [t('If they are stopped, add --api-servers-stopped.')], editor: [] });
	throw new ApiServerUnknown([reason, ...next].join(' '));
}

async function findServedPrefix(
	keys: LiveKeys,
	range: KeyRange,
	hasAlarm: boolean,
	signal: AbortSignal,
): Promise<string | undefined> {
	const quiet = new Map<string, string>();
	for await (const prefix of possiblePrefixes(keys, range, signal)) {
		signal.throwIfAborted();
		const leases = await readLeases(keys, prefix);
		if (leases.isRecent || (await countAddresses(keys, prefix)) > 0) {
			return prefix;
		}
		if (leases.revisions !== '') {
			quiet.set(prefix, leases.revisions);
		}
	}
	if (quiet.size === 0) {
		return undefined;
	}
	if (hasAlarm) {
		throw new ExpectedError(
			t('While etcd has an alarm, a running API server cannot renew its Lease. Resolve the alarm first.'),
		);
	}
	// The clocks can differ, and Leases can be encrypted. Only a missing renewal shows that no API server runs.
	await sleep(renewalMs, signal);
	for (const [prefix, revisions] of quiet) {
		signal.throwIfAborted();
		if ((await readLeases(keys, prefix)).revisions !== revisions) {
			return prefix;
		}
	}
	return undefined;
}

/** A prefix that overlaps the range is a folder above it, or has all its keys in it. */
async function* possiblePrefixes(keys: LiveKeys, range: KeyRange, signal: AbortSignal): AsyncGenerator<string> {
	const seen = new Set(foldersToGuard(range.name, range.isConfined));
	yield* seen;
	if (!range.isPrefix) {
		return;
	}
	for await (const page of keys.all(signal, range.name)) {
		for (const prefix of page.flatMap(({ name }) => prefixesShownBy(name))) {
			if (!seen.has(prefix)) {
				seen.add(prefix);
				yield prefix;
			}
		}
	}
}

function countAddresses(keys: LiveKeys, prefix: string): Promise<number> {
	return namingFolder(prefix + addressFolder, folder => keys.count(folder));
}

async function readLeases(keys: LiveKeys, prefix: string): Promise<{ isRecent: boolean; revisions: string }> {
	const { names } = await namingFolder(prefix + leaseFolder, folder => keys.search(folder, maxLeases));
	const stored = await Promise.all(names.map(name => keys.value(bytesOf(name))));
	const leases = stored.filter(lease => lease !== undefined);
	const isRecent = leases.some(({ key, value }) => {
		const object = decodeValue(key, value).object as KubeObject | undefined;
		const renewedAt = Date.parse(String(fieldOf(object, 'spec', 'renewTime') ?? ''));
		return Math.abs(Date.now() - renewedAt) < recentMs;
	});
	return { isRecent, revisions: leases.map(({ revision }) => revision).join() };
}

/** A user of etcd can lack the permission for a folder outside the range. */
async function namingFolder<T>(folder: string, read: (folder: string) => Promise<T>): Promise<T> {
	try {
		return await read(folder);
	} catch (error) {
		throw error instanceof ExpectedError
			? new ExpectedError(
					t('Could not read the keys with the prefix {0}: {1}', printable(bytesOf(folder)), error.message),
				)
			: error;
	}
}
