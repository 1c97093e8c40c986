import type { Severity } from '../../model/finding.ts';
import { compareVersions, parseVersion, type Version } from '../../base/version.ts';
import { t } from '../../base/localize.ts';

export interface KnownBug {
	/** Possible effect, as the end of a sentence about the version. */
	readonly what: () => string;
	readonly severity: Severity;
	/** First affected version and first fixed version, for each minor version. */
	readonly ranges: readonly (readonly [from: string, fixedIn: string])[];
}

/** The newest release of each minor version whose release notes were read for `knownBugs`. */
export const newestReleases: readonly string[] = ['3.4.45', '3.5.37', '3.6.18', '3.7.5'];

/** Whether the version is newer than the release notes that were read, so that its bugs are unknown. */
export function isNewerThanKnown(version: Version): boolean {
	const read = newestReleases.flatMap(text => parseVersion(text) ?? []);
	const newest = read.find(({ minor }) => minor === version.minor) ?? read.at(-1);
	return newest !== undefined && compareVersions(version, newest) > 0;
}

/**
 * Sources: etcd's CHANGELOG-3.4 to -3.7 with the pull requests and issues named, the etcd blog and GitHub's advisories.
 * Severity error: the bug damages data in normal operation. Within one severity, the worst comes first.
 */
export const knownBugs: readonly KnownBug[] = [
	{
		// Issue 13766.
		what: () => t('a crash under load can make the data of a member inconsistent'),
		severity: 'error',
		ranges: [['3.5.0', '3.5.3']],
	},
	{
		// Pull request 14733.
		what: () => t('a crash during online defragmentation can make revisions inconsistent'),
		severity: 'error',
		ranges: [['3.5.0', '3.5.6']],
	},
	{
		what: () => t('a single-member cluster can lose acknowledged writes'),
		severity: 'error',
		ranges: [
			['3.4.0', '3.4.21'],
			['3.5.0', '3.5.5'],
		],
	},
	{
		// Pull requests 20650, 20653, 20659.
		what: () => t('a snapshot applied during a defragmentation corrupts the database'),
		severity: 'error',
		ranges: [
			['3.4.0', '3.4.38'],
			['3.5.0', '3.5.23'],
			['3.6.0', '3.6.5'],
		],
	},
	{
		// CVE-2026-33413 and CVE-2026-33343.
		what: () => t('some requests bypass authentication, and nested transactions bypass access control'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.42'],
			['3.5.0', '3.5.28'],
			['3.6.0', '3.6.9'],
		],
	},
	{
		// Pull requests 14648 and 14649.
		what: () => t('users and roles differ between members after a restore from a snapshot'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.22'],
			['3.5.0', '3.5.6'],
		],
	},
	{
		// Pull request 18799.
		what: () => t('a write transaction can be partially applied'),
		severity: 'warning',
		ranges: [['3.5.0', '3.5.17']],
	},
	{
		what: () => t('the revision decreases after a panic during compaction'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.32'],
			['3.5.0', '3.5.14'],
		],
	},
	{
		what: () => t('reads can be stale after a leader change or a pause of the process'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.42'],
			['3.5.0', '3.5.28'],
			['3.6.0', '3.6.9'],
		],
	},
	{
		what: () => t('watches lose events during a compaction, and a former leader revokes leases'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.31'],
			['3.5.0', '3.5.13'],
		],
	},
	{
		what: () => t('a watch at the compacted revision misses delete events'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.36'],
			['3.5.0', '3.5.18'],
		],
	},
	{
		// CVE-2026-44283.
		what: () => t('puts in transactions can read values and attach leases without permission'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.44'],
			['3.5.0', '3.5.30'],
			['3.6.0', '3.6.11'],
		],
	},
	{
		// GHSA-xg4h-6gfc-h4m8 and GHSA-6vch-q96h-7gc3.
		what: () => t('watches return keys without permission, and one client can block TLS handshakes'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.5.33'],
			['3.6.0', '3.6.14'],
			['3.7.0', '3.7.1'],
		],
	},
	{
		// Pull requests 22867, 23024 and 23026.
		what: () => t('a user with permission for one key can access all later keys with an empty range end'),
		severity: 'warning',
		ranges: [
			['3.5.0', '3.5.37'],
			['3.6.0', '3.6.18'],
			['3.7.0', '3.7.5'],
		],
	},
	{
		// GHSA-3wh4-j44w-pg92.
		what: () => t('revoked client certificates are accepted if --listen-client-http-urls is set'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.5.32'],
			['3.6.0', '3.6.13'],
		],
	},
	{
		// Pull request 20995 and the etcd blog on zombie members.
		what: () => t('removed members reappear after an upgrade to 3.6'),
		severity: 'warning',
		ranges: [['3.5.0', '3.5.26']],
	},
	{
		// Issues 19557 and 20793.
		what: () => t('a promoted learner becomes a learner again after an upgrade to 3.6'),
		severity: 'warning',
		ranges: [['3.5.1', '3.5.24']],
	},
	{
		// Pull request 22804.
		what: () => t('a member can fail to start after an upgrade, because it cannot replay old WAL entries'),
		severity: 'warning',
		ranges: [['3.7.0', '3.7.4']],
	},
	{
		// Issue 13196.
		what: () => t('removed members reappear in the member list'),
		severity: 'warning',
		ranges: [['3.5.0', '3.5.2']],
	},
	{
		what: () => t('the consistent index is not validated, and reads immediately after a delete are inconsistent'),
		severity: 'warning',
		ranges: [['3.5.0', '3.5.12']],
	},
	{
		// Pull requests 15069 and 14884.
		what: () => t('a WAL record truncated by a crash is not repaired, and the NOSPACE alarm also blocks reads'),
		severity: 'warning',
		ranges: [['3.5.0', '3.5.7']],
	},
	{
		// Pull requests 15096 and 15097.
		what: () => t('a learner that never started can be promoted, which can cause quorum loss'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.24'],
			['3.5.0', '3.5.7'],
		],
	},
	{
		// Pull requests 21736 and 21737.
		what: () => t('a change of the peer URL of a learner promotes it'),
		severity: 'warning',
		ranges: [
			['3.5.0', '3.5.31'],
			['3.6.0', '3.6.12'],
		],
	},
	{
		// Issue 15402.
		what: () => t('watches over TLS can stall under a high read load'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.25'],
			['3.5.0', '3.5.10'],
		],
	},
	{
		what: () => t('a revoked lease can be renewed'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.38'],
			['3.5.0', '3.5.23'],
			['3.6.0', '3.6.5'],
		],
	},
	{
		// Pull request 18784.
		what: () => t('watches leak memory, and a failed defragmentation stops the process'),
		severity: 'warning',
		ranges: [['3.5.0', '3.5.17']],
	},
	{
		// CVE-2021-28235.
		what: () => t('debug output contains passwords'),
		severity: 'warning',
		ranges: [
			['3.4.0', '3.4.25'],
			['3.5.0', '3.5.8'],
		],
	},
	{
		what: () => t('--force-new-cluster keeps other members or loses entries'),
		severity: 'warning',
		ranges: [
			['3.5.0', '3.5.22'],
			['3.6.0', '3.6.1'],
		],
	},
	{
		// Pull request 20896.
		what: () => t('--force-new-cluster keeps learners after a snapshot'),
		severity: 'warning',
		ranges: [
			['3.5.0', '3.5.25'],
			['3.6.0', '3.6.6'],
		],
	},
	{
		what: () => t('the endpoint status reports a wrong space quota'),
		severity: 'warning',
		ranges: [['3.6.0', '3.6.6']],
	},
	{
		what: () => t('this minor version is no longer maintained and gets no more fixes, including security fixes'),
		severity: 'warning',
		ranges: [['0.0.0', '3.5.0']],
	},
	{
		what: () => t('a member cannot be added while another member is down'),
		severity: 'info',
		ranges: [
			['3.5.0', '3.5.30'],
			['3.6.0', '3.6.11'],
		],
	},
	{
		what: () => t('a learner cannot be promoted through a follower if authentication is enabled'),
		severity: 'info',
		ranges: [
			['3.5.0', '3.5.28'],
			['3.6.0', '3.6.6'],
		],
	},
	{
		// Pull requests 22378, 22401 and 22472.
		what: () => t('a snapshot received from the leader can be lost after a power failure'),
		severity: 'info',
		ranges: [
			['3.4.0', '3.5.35'],
			['3.6.0', '3.6.15'],
			['3.7.0', '3.7.2'],
		],
	},
	{
		// Pull requests 23096, 23097 and 23098.
		what: () => t('a power failure soon after a defragmentation can bring back the old database file'),
		severity: 'info',
		ranges: [
			['3.5.0', '3.5.37'],
			['3.6.0', '3.6.18'],
			['3.7.0', '3.7.5'],
		],
	},
	{
		// Pull requests 23079, 23080 and 23081.
		what: () => t('a member needs minutes to notice a peer connection that has gone silent'),
		severity: 'info',
		ranges: [
			['3.5.0', '3.5.37'],
			['3.6.0', '3.6.18'],
			['3.7.0', '3.7.5'],
		],
	},
	{
		// Pull requests 22685, 22686 and 22688.
		what: () => t('--force-new-cluster can make a member unable to start if its database is ahead of its WAL'),
		severity: 'info',
		ranges: [
			['3.5.22', '3.5.36'],
			['3.6.1', '3.6.17'],
			['3.7.0', '3.7.4'],
		],
	},
	{
		// Pull requests 22636, 22637 and 22640.
		what: () => t('a data hash can be wrong if it is calculated while a member restores a snapshot'),
		severity: 'info',
		ranges: [
			['3.5.0', '3.5.35'],
			['3.6.0', '3.6.16'],
			['3.7.0', '3.7.3'],
		],
	},
	{
		// Pull request 22607.
		what: () => t('replication to followers is slow, because the leader sends entries in reverse order'),
		severity: 'info',
		ranges: [['3.7.0', '3.7.3']],
	},
	{
		// Pull request 22652.
		what: () => t('a leader that removed itself can return stale data'),
		severity: 'info',
		ranges: [['3.5.0', '3.5.36']],
	},
	{
		// Pull request 21432. Rare, and no patch release fixes it: a warning for every cluster before 3.7 would not help.
		what: () => t('members can apply a transaction that reads at a specific revision differently'),
		severity: 'info',
		ranges: [['0.0.0', '3.7.0']],
	},
];

export interface KnownBugsOf {
	/** Most severe first. */
	readonly bugs: readonly KnownBug[];
	/** The patch release of the same minor version with the fewest of them; missing if none has fewer. */
	readonly patch?: { readonly version: string; readonly remaining: number };
	readonly fixedIn: string;
}

export function knownBugsOf(version: Version): KnownBugsOf {
	const name = textOf(version);
	const known = ofVersions.get(name) ?? bugsAndEnds(version);
	ofVersions.set(name, known);
	return known;
}

/** Cached: many documents in one file have the same version. */
const ofVersions = new Map<string, KnownBugsOf>();

function bugsAndEnds(version: Version): KnownBugsOf {
	const bugs = bugsIn(version);
	const ends = bugs.flatMap(bug => endsOf(bug, version));
	const patch = latest(ends.filter(end => end.major === version.major && end.minor === version.minor));
	const remaining = patch ? bugs.filter(bug => endsOf(bug, patch).length > 0).length : bugs.length;
	return { bugs, fixedIn: textOf(clean(version)), ...(patch && { patch: { version: textOf(patch), remaining } }) };
}

const order: readonly Severity[] = ['error', 'warning', 'info'];

function bugsIn(version: Version): KnownBug[] {
	const bugs = knownBugs.filter(bug => endsOf(bug, version).length > 0);
	return bugs.sort((a, b) => order.indexOf(a.severity) - order.indexOf(b.severity));
}

/** The first fixed versions of `bug` for `version`; empty if it is not affected. */
function endsOf(bug: KnownBug, version: Version): Version[] {
	return bug.ranges.flatMap(([from, fixedIn]) => {
		const [first, end] = [parseVersion(from), parseVersion(fixedIn)];
		return first && end && compareVersions(first, version) <= 0 && compareVersions(version, end) < 0 ? [end] : [];
	});
}

/** A fix in a newer minor version can come with other bugs: continue until there are none. */
function clean(version: Version): Version {
	const next = latest(bugsIn(version).flatMap(bug => endsOf(bug, version)));
	return next ? clean(next) : version;
}

function latest(versions: readonly Version[]): Version | undefined {
	return versions.toSorted(compareVersions).at(-1);
}

function textOf({ major, minor, patch }: Version): string {
	return `${major}.${minor}.${patch}`;
}

/**
 * The oldest patch release from which an upgrade to the next minor version is safe, and the one that etcd recommends.
 * Sources: etcd's blog on zombie members (3.5.26) and its upgrade guide to 3.6 (3.5.32); the announcement of 3.7
 * (3.6.11).
 */
export const upgradeSteps: Readonly<
	Record<string, { readonly needs: Version; readonly advised: string; readonly next: number }>
> = {
	'3.5': { needs: { major: 3, minor: 5, patch: 26 }, advised: '3.5.32', next: 6 },
	'3.6': { needs: { major: 3, minor: 6, patch: 11 }, advised: '3.6.11', next: 7 },
};
