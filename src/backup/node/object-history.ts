import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { utcTime } from '../../base/utc-time.ts';
import { asServed } from '../as-served.ts';
import { definedBy, type StoredResource } from '../resources.ts';
import { lifetimesOf, versionBefore } from '../lifetimes.ts';
import { definitionKey } from '../registry-key.ts';
import { isUnreadable } from '../stored-object.ts';
import { objectVersions, type ObjectVersion } from '../object-versions.ts';
import { isNamed, StoredCluster } from '../stored-cluster.ts';
import { fieldLines } from '../changed-fields.ts';
import type { OpenBackup } from './open-backup.ts';

/** Times in milliseconds since 1970; undefined if the backup contains no Leases. */
interface ObjectHistory {
	readonly versions: readonly (ObjectVersion & { readonly time: number | undefined })[];
	readonly since: number | undefined;
}

/** Every version of an object that the backup still has, oldest first. Throws `ExpectedError` if there is none. */
export function historyOf(
	backup: OpenBackup,
	{ kind, name }: { readonly kind: string; readonly name: string },
): ObjectHistory {
	const { history, root, times } = backup;
	const cluster = new StoredCluster(history, root, history.newest, { showSecrets: false });
	const resource = cluster.named(kind)[0] ?? deletedDefinition(backup, kind);
	if (resource === undefined) {
		throw new ExpectedError(t('The cluster has no resource "{0}".', kind));
	}
	const versions = [...objectVersions(history, `${resource.prefix}${name}`)];
	if (versions.length === 0) {
		const notFound = t('{0} "{1}" not found in the backup.', resource.kind, name);
		const lacksNamespace = resource.namespaced && !name.includes('/');
		throw new ExpectedError(lacksNamespace ? `${notFound} ${t('Use NAMESPACE/NAME.')}` : notFound);
	}
	// Each time is the earliest possible one, and so holds for all later versions, too.
	let earliest = 0;
	return {
		versions: versions.map(version => {
			const written = Date.parse(version.writtenAt ?? '') || 0;
			// Leases from before the oldest revision are not there, and some writes do not change the time in the object.
			const renewed = version.revision < history.oldest ? 0 : (times.timeOf(version.revision) ?? 0);
			const own = Math.max(written, renewed);
			earliest = Math.max(earliest, own);
			return { ...version, time: own > 0 ? earliest : undefined };
		}),
		since: times.timeOf(history.oldest),
	};
}

/** The custom resource of that name, from the last version of a definition that was deleted. */
function deletedDefinition({ history, root }: OpenBackup, word: string): StoredResource | undefined {
	return [...history.range(definitionKey(root, ''))]
		.flatMap(key => lifetimesOf(history, key).slice(0, 1))
		.map(lifetime => versionBefore(history, lifetime, Infinity).object)
		.flatMap(object => (isUnreadable(object) ? [] : definedBy(asServed(object), root)))
		.find(resource => isNamed(resource, word));
}

const maxCharacters = 60;

/** The versions as lines of text, and sentences about what is missing. */
export function historyLines(
	{ versions, since }: ObjectHistory,
	withStatus: boolean,
): { readonly lines: readonly string[]; readonly notes: readonly string[] } {
	const shown = versions.filter(version => withStatus || !isStatusOnly(version));
	const left = versions.length - shown.length;
	return {
		lines: shown.flatMap(version => linesOf(version, version.time)),
		notes: [
			t('The backup shows changes since {0}. It has names of programs, not of users.', utcTime(since)),
			...(shown.some(({ source }) => source === 'free page')
				? [t('Versions after one from a free page can be missing. Their changes are shown with the next version.')]
				: []),
			...(left > 0 ? [t('Versions with changes only in the status are not shown: {0}.', left)] : []),
		],
	};
}

function isStatusOnly({ what, changes }: ObjectVersion): boolean {
	return what === 'changed' && changes.length > 0 && changes.every(({ path }) => path.startsWith('status.'));
}

function linesOf({ revision, source, what, managers, changes }: ObjectVersion, time: number | undefined): string[] {
	const words = {
		created: t('created'),
		known: t('oldest known version'),
		changed: managers.length > 0 ? t('changed') : t('changed, writer unknown'),
		deleted: t('deleted'),
		unreadable: t('content not available'),
	};
	const by = managers.length > 0 ? t('{0}, written by {1}', words[what], managers.join(t(' or '))) : words[what];
	const from = { database: by, wal: t('{0} (from the WAL)', by), 'free page': t('{0} (from a free page)', by) }[source];
	return [`${utcTime(time)}  ${t('revision {0}', revision)}  ${from}`, ...fieldLines(changes, maxCharacters)];
}
