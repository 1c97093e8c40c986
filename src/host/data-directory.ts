import { t } from '../base/localize.ts';
import { plain } from '../base/plain.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { HostFacts, putFunction } from './host-facts.ts';
import { absolutePath, isInside } from './paths.ts';

/** Folders of one member on its host. */
export interface MemberFolders {
	readonly dataDir: string;
	readonly walDir?: string | undefined;
}

export interface HostData {
	readonly freeBytes?: number | undefined;
	/** Files below `member` with their sizes in bytes. */
	readonly files: readonly { readonly path: string; readonly bytes: number }[];
	/** Why the list may be incomplete. */
	readonly problem?: string | undefined;
	/** Other databases in and next to the data directory, such as copies. */
	readonly otherDatabases?: readonly string[];
	readonly certificates: readonly { readonly path: string; readonly pem: string }[];
}

/**
 * Prints what is mounted, and what /etc/fstab and the mount units of systemd would mount. In this order, an answer that is cut off
 * shows no missing mount. Needs `putFunction`.
 */
export const mountsScript = `
cut -d ' ' -f 2 /proc/mounts | put mounted
put fstab </etc/fstab
for units in /etc/systemd/system /run/systemd/system /usr/lib/systemd/system; do
	for unit in "$units"/*.mount; do
		[ ! -f "$unit" ] || sed -n 's/^[[:space:]]*Where[[:space:]]*=//p' "$unit" | put "mountunit \${unit##*/}"
	done
	ls "$units"/*.wants "$units"/*.requires 2>/dev/null | grep 'mount$' | put enabledmounts
done`;

/**
 * Lists files and free space. Read-only. `list` tells a folder that does not exist from one that cannot be read. Arguments: the
 * data directory, the folder of the WAL, then certificates.
 */
export const dataScript = `
${putFunction}
export LC_ALL=C
d=$1 wal=$2
shift 2
list() {
	for p in "$d" "$d/member" "$2"; do
		[ ! -L "$p" ] || [ -e "$p" ] || echo "$p is a broken link" | put problem
	done
	ls -lL "$2/" 2>&1 >/dev/null | grep -v 'No such file' | put problem
	for f in "$2"/db "$2"/*.snap "$2"/*.wal; do
		[ ! -f "$f" ] || stat -L -c %s "$f" | put "file $1/\${f##*/}"
	done
}
list snap "$d/member/snap"
list wal "$wal"
df -Pk "$d" | tail -n 1 | put room
readlink -f "$d" | put resolved
${mountsScript}
find "$d/" "$d"?* -maxdepth 5 -path '*/snap/db' -type f | head -n 9 | put databases
for f in "$@"; do
	[ ! -f "$f" ] || put "certificate $f" <"$f"
done
exit 0
`;

export function walFolderOf({ dataDir, walDir }: MemberFolders): string {
	return walDir ?? `${dataDir}/member/wal`;
}

export function readData(output: string, folders: MemberFolders): HostData {
	const facts = new HostFacts(output);
	const available = facts.get('room')?.trim().split(/\s+/)[3] ?? '';
	// Only names used by etcd are copied, because the name becomes a local path.
	const files = facts.all('file').filter(({ subject }) => isOfEtcd(subject));
	const problem = facts.all('problem').find(({ text }) => text.trim() !== '')?.text;
	return {
		freeBytes: /^\d+$/.test(available) ? Number(available) * 1024 : undefined,
		files: files.map(({ subject, text }) => ({ path: subject, bytes: Number(text) })),
		problem: problem === undefined ? notMounted(facts, folders, files.length === 0) : wholeMessage(problem.trim()),
		otherDatabases: linesOf(facts.get('databases'))
			.map(path => plain(absolutePath(path), 300))
			.filter(path => path !== `${folders.dataDir}/member/snap/db`),
		certificates: facts.all('certificate').map(({ subject, text }) => ({ path: subject, pem: text })),
	};
}

/** After a reboot, the folder below a disk that failed to mount is empty or outdated. */
function notMounted(facts: HostFacts, folders: MemberFolders, isEmpty: boolean): string | undefined {
	const paths = [`${folders.dataDir}/member/snap`, walFolderOf(folders), ...linesOf(facts.get('resolved'))];
	const missing = findMissingMount(facts, paths, isEmpty);
	if (missing?.unit !== undefined) {
		return t('{0} has the mount unit {1}, but is not mounted.', missing.point, missing.unit);
	}
	return missing && t('{0} is in /etc/fstab, but is not mounted.', missing.point);
}

export interface MissingMount {
	readonly point: string;
	/** Undefined for an entry of /etc/fstab. */
	readonly unit?: string;
}

/**
 * A disk that should be mounted above one of the paths, from the output of `mountsScript`. A unit that is not enabled can be
 * a leftover, so it counts only with `countsDisabled`.
 */
export function findMissingMount(
	facts: HostFacts,
	paths: readonly string[],
	countsDisabled = false,
): MissingMount | undefined {
	const mounted = linesOf(facts.get('mounted')).map(unescapeMountPoint);
	const enabled = facts
		.all('enabledmounts')
		.flatMap(({ text }) => linesOf(text))
		.map(unit => unit.replace(/\.automount$/, '.mount'));
	const inFstab = linesOf(facts.get('fstab'))
		.flatMap(line => /^\s*[^#\s]\S*\s+(\/\S+)/.exec(line)?.[1] ?? [])
		.map(point => ({ point: absolutePath(unescapeMountPoint(point)) }));
	const inUnits = facts
		.all('mountunit')
		.filter(({ subject, text }) => text.trim().startsWith('/') && (countsDisabled || enabled.includes(subject)))
		.map(({ subject, text }) => ({ point: absolutePath(text.trim()), unit: plain(subject, 300) }));
	return [...inFstab, ...inUnits].find(
		({ point }) => !mounted.includes(point) && paths.some(path => isInside(path, point)),
	);
}

function unescapeMountPoint(point: string): string {
	return point.replaceAll('\\040', ' ');
}

function linesOf(text = ''): string[] {
	return text.split('\n').filter(line => line !== '');
}

function isOfEtcd(path: string): boolean {
	return /^(wal\/[0-9a-f]{16}-[0-9a-f]{16}\.wal|snap\/[0-9a-f]{16}-[0-9a-f]{16}\.snap|snap\/db)$/.test(path);
}
