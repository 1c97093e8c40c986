import { sh, type HostScript } from './host-script.ts';

/**
 * Prints the process ID of every etcd that uses a data directory of the host, followed by "forced" if it has `force-new-cluster`.
 * `setting` and `forced` read as etcd does: the last value counts, and a configuration file replaces flags and variables.
 * Directories are compared by inode, because a container has its own paths; one that was deleted counts. Without a `data-dir` in flags or variables, the open database decides;
 * without that, the process is included, because stopping one too many is safer than missing one. Skips zombies.
 */
export const ownEtcd = `
setting() {
	printf '%s\\n' "$1" | sed -n -e "/^--*$2\\$/{n;p;}" -e "s/^--*$2=//p" -e "s/^$3=//p" | tail -n 1
}
forced() {
	config=$(setting "$2" config-file ETCD_CONFIG_FILE)
	case $config in
		/*) config=$1/root$config ;;
		?*) config=$1/cwd/$config ;;
	esac
	if [ -f "$config" ] && [ -r "$config" ]; then
		sed -e 's/^#.*//' -e 's/[[:space:]]#.*//' "$config" | tr '\\n' ' ' |
			grep -qiE 'force-new-cluster.? *:[[:space:]]*([&*!]|(true|yes|y|on)[[:space:],}])'
	else
		printf '%s\\n' "$2" | sed -n -e 's/^--*force-new-cluster$/1/p' -e 's/^--*force-new-cluster=//p' -e 's/^ETCD_FORCE_NEW_CLUSTER=//p' |
			tail -n 1 | grep -q '^[1tT]'
	fi
}
uses() {
	dir=$(setting "$3" data-dir ETCD_DATA_DIR)
	[ -z "$(setting "$3" config-file ETCD_CONFIG_FILE)" ] || dir=
	case $dir in
		/*) if [ -e "$2/root$dir" ]; then [ "$2/root$dir" -ef "$1" ] || [ "$(stat -L -c %h "$2/root$dir")" = 0 ]; else [ "\${dir%/}" = "$1" ]; fi ;;
		?*) [ "$2/cwd/$dir" -ef "$1" ] ;;
		*)
			fd=$(ls -l "$2/fd" 2>/dev/null | sed -n 's,.* \\([0-9]*\\) -> .*/member/snap/db$,\\1,p' | head -n 1)
			[ -z "$fd" ] || [ "$2/fd/$fd" -ef "$1/member/snap/db" ]
			;;
	esac
}
own() {
	for p in /proc/[0-9]*; do
		{ read -r name <"$p/comm"; } 2>/dev/null && [ "$name" = etcd ] || continue
		words=$(cat "$p/environ" "$p/cmdline" 2>/dev/null | tr '\\0' '\\n')
		if [ -n "$words" ] && uses "$1" "$p" "$words"; then
			if forced "$p" "$words"; then echo "\${p#/proc/} forced"; else echo "\${p#/proc/}"; fi
		fi
	done
}`;

/** Exits with 1 while an etcd with that data directory runs. */
export function notRunning(dataDir: string): HostScript {
	return sh(`${ownEtcd}\n[ -z "$(own "$1")" ]`, dataDir);
}

export function isRunning(dataDir: string): HostScript {
	return sh(`${ownEtcd}\n[ -n "$(own "$1")" ]`, dataDir);
}

/** Whether etcd runs without `--force-new-cluster`. */
export function runsUnforced(dataDir: string): HostScript {
	return sh(
		`${ownEtcd}
case $(own "$1") in '' | *forced*) exit 1 ;; esac`,
		dataDir,
	);
}

/** The folders of a member on its host. */
export interface MemberPaths {
	readonly dataDir: string;
	/** The folder of `--wal-dir`, and the name that it gets when it is moved aside, on the same disk. */
	readonly wal?: { readonly dir: string; readonly kept: string } | undefined;
}

/** The folders with the files of a member. */
export function foldersOf({ dataDir, wal }: MemberPaths): string[] {
	return wal ? [`${dataDir}/member`, wal.dir] : [`${dataDir}/member`];
}

/** Copies the member's files, also those behind links, and compares every byte of the copy. */
export function backUp(member: MemberPaths, folder: string): HostScript {
	return sh(
		`
set -e
umask 077
copy=$1
shift
rm -rf "$copy.part"
mkdir -p "$copy.part"
for each in "$@"; do
	cd "\${each%/*}/"
	cp -aL "./\${each##*/}" "$copy.part/"
	find -L "./\${each##*/}" -type f -exec sha256sum {} + >>"$copy.part/SHA256SUMS"
done
cd "$copy.part"
sha256sum -c SHA256SUMS >/dev/null
sync
mv "$copy.part" "$copy"`,
		folder,
		...foldersOf(member),
	);
}

export function isBackedUp(folder: string): HostScript {
	return sh('cd "$1" && sha256sum -c SHA256SUMS >/dev/null', folder);
}

/** Whether the disk has space for the copy plus 10 %. */
export function hasRoomForCopy(member: MemberPaths): HostScript {
	return sh(
		`
free=$(df -Pk "$1" | tail -n 1 | awk '{ print $4 }')
shift
need=$(du -skLc "$@" | tail -n 1 | cut -f 1)
[ "$free" -gt $((need + need / 10)) ]`,
		member.dataDir,
		...foldersOf(member),
	);
}

/** Moves the member's files to a backup folder; can be repeated. */
export function clearMember({ dataDir, wal }: MemberPaths, folder: string): HostScript {
	return sh(
		`
set -e
umask 077
mkdir -p "$2"
[ ! -e "$2/cleared" ] || exit 0
[ ! -e "$1/member" ] || mv "$1/member" "$2/moved-member"
[ ! -e "$3" ] || mv "$3" "$4"
touch "$2/cleared"`,
		dataDir,
		folder,
		...(wal ? [wal.dir, wal.kept] : []),
	);
}

/** Prints a folder that cannot be renamed, because it is a mount point. */
export function canMove(member: MemberPaths): HostScript {
	return sh(
		`
for each in "$@"; do
	parent=$(cd "\${each%/*}/" 2>/dev/null && pwd -P) || continue
	point=$(printf '%s\\n' "\${parent%/}/\${each##*/}" | sed 's/ /\\\\040/g')
	! cut -d ' ' -f 2 /proc/mounts | grep -qxF "$point" || { echo "$each"; exit 1; }
done`,
		...foldersOf(member),
	);
}

/** Prints a link to another disk. etcd would create its new files in the place of the link. */
export function staysOnDisk({ dataDir, wal }: MemberPaths): HostScript {
	return sh(
		`
for each in "$@"; do
	[ ! -L "$each" ] || [ "$(stat -L -c %d "$each")" = "$(stat -L -c %d "\${each%/*}/")" ] || { echo "$each"; exit 1; }
done`,
		`${dataDir}/member`,
		wal?.dir ?? `${dataDir}/member/wal`,
	);
}

export function isCleared(folder: string): HostScript {
	return sh('[ -e "$1/cleared" ]', folder);
}

export function hasRoomFor(dataDir: string, bytes: number): HostScript {
	return sh(
		`
dir=$1
while [ ! -d "$dir" ]; do dir=$(dirname "$dir"); done
[ "$(df -Pk "$dir" | tail -n 1 | awk '{ print $4 }')" -gt "$2" ]`,
		dataDir,
		String(Math.ceil(bytes / 1024)),
	);
}

/** Receives a file and gives it its final name only if the checksum is correct. */
export function takeIn(file: string, sha256: string, into: string): HostScript {
	const script = sh(
		`
set -e
umask 077
mkdir -p "\${1%/*}"
cat >"$1.part"
[ "$(sha256sum <"$1.part" | cut -d ' ' -f 1)" = "$2" ] || { rm "$1.part"; echo 'What came is not what was sent.' >&2; exit 1; }
sync
mv "$1.part" "$1"`,
		into,
		sha256,
	);
	return { ...script, file };
}

export function hasSum(file: string, sha256: string): HostScript {
	return sh('[ "$(sha256sum <"$1" | cut -d " " -f 1)" = "$2" ]', file, sha256);
}

/** Moves restored files into the data directory and preserves the owner of the directory. */
export function place({ dataDir, wal }: MemberPaths, restored: string): HostScript {
	return sh(
		`
set -e
[ ! -e "$1/member" ] || { echo 'There are data already.' >&2; exit 1; }
chown -R "$(stat -L -c %u:%g "$1")" "$2"
if [ -n "$3" ] && [ ! -e "$3" ]; then
	rm -rf "$3.quorum-part"
	cp -a "$2/member/wal" "$3.quorum-part"
	sync
	mv "$3.quorum-part" "$3"
fi
[ -z "$3" ] || rm -rf "$2/member/wal"
mv "$2/member" "$1/member"`,
		dataDir,
		restored,
		...(wal ? [wal.dir] : []),
	);
}

export function isPlaced(dataDir: string, restored: string): HostScript {
	return sh('[ -e "$1/member/snap/db" ] && [ ! -e "$2/member" ]', dataDir, restored);
}

export function remove(...paths: readonly string[]): HostScript {
	return { argv: ['rm', '-rf', '--', ...paths] };
}
