import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { folderOf } from '../../host/paths.ts';
import type { Condition, Step } from '../plan.ts';
import type { ActHost } from './act-host.ts';
import { canMove, hasRoomFor, staysOnDisk } from './data-scripts.ts';
import { sh, type HostScript } from './host-script.ts';
import { canStartPods, stoppedManifests } from './kubelet-scripts.ts';
import { allOf, commandMs, condition, onHost } from './step-parts.ts';

/** The programs that the scripts of a plan call. */
const programs = [
	...['awk', 'cat', 'chown', 'cmp', 'cp', 'cut', 'df', 'dirname', 'du', 'find', 'grep', 'head', 'ln', 'ls', 'mkdir'],
	...['mv', 'nohup', 'rm', 'sed', 'setsid', 'sha256sum', 'sleep', 'stat', 'sync', 'tail', 'touch', 'tr'],
];

/** etcd preallocates its WAL file and the next one. */
export const walBytes = 2 * 64_000_000;

/** Proves what the later steps need on a host, while nothing is stopped. `bytes` is the space that they need. */
export function checkStep(host: ActHost, bytes: number, guards: readonly Condition[]): Step {
	const { name, runs, dataDir, wal, kept } = host;
	const hasPrograms = condition(
		host,
		sh('for each in "$@"; do command -v "$each" >/dev/null 2>&1 || { echo "$each"; exit 1; }; done', ...programs),
		t('{0} has the programs that the plan needs.', name),
		t('Install this program on {0}:', name),
	);
	const room = [hasRoom(host, dataDir, bytes), ...(wal ? [hasRoom(host, wal.dir, walBytes)] : [])];
	const startsPods = condition(
		host,
		canStartPods,
		t('Neither the kubelet nor the container runtime has failed on {0}.', name),
		t(
			'The kubelet or the container runtime is not running on {0}, so etcd could not start again. Find the cause with:',
			name,
		),
	);
	const changes = [...runs.changes, ...(host.look.hasApiServer ? [host.manifestFolder, stoppedManifests] : [])];
	return {
		id: `check-${name}`,
		title: t('Check programs, disk space and permissions on {0}', name),
		...onHost(host, tryWrites(dataDir, kept, [...new Set([dataDir, ...(wal ? [folderOf(wal.dir)] : []), ...changes])])),
		precheck: allOf(...guards, hasPrograms, ...room, ...(runs.hasKubelet ? [startsPods] : [])),
		leaves: condition(
			host,
			sh('[ -d "$1" ]', kept),
			t('The folder of this plan is still on {0}.', name),
			t('the folder that this plan made on {0} is gone.', name),
		),
		undo: t('Delete {0} on {1}.', kept, name),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** For a host whose data the plan moves aside. */
export function isMovable(host: ActHost): Condition {
	return condition(
		host,
		canMove(host),
		t('The data of {0} can be moved aside.', host.name),
		t(
			'The data of {0} cannot be moved aside. Mount its disk one level higher, with the files in a folder of the same name, instead of at:',
			host.name,
		),
	);
}

/** For a host that gets new files. */
export function keepsDisk(host: ActHost): Condition {
	return condition(
		host,
		staysOnDisk(host),
		t('The new files of {0} will be on the same disk as the old ones.', host.name),
		t(
			'A link on {0} leads to another disk, which the new files would not use. Set data-dir or wal-dir of etcd to the folder on that disk instead, and create a new plan. The link is:',
			host.name,
		),
	);
}

function hasRoom(host: ActHost, folder: string, bytes: number): Condition {
	return condition(
		host,
		hasRoomFor(folder, bytes),
		t('The disk of {0} has {1} of free space.', host.name, formatBytes(bytes)),
		t(
			'The disk of {0} does not have enough space: the plan needs {1} in {2}. Free disk space first, but keep all files of etcd.',
			host.name,
			formatBytes(bytes),
			folder,
		),
	);
}

/**
 * Creates the folder of the plan, and writes a file where the plan will write. A missing data directory gets the owner of its
 * parent. The kubelet and systemd ignore names with a leading dot.
 */
function tryWrites(dataDir: string, kept: string, paths: readonly string[]): HostScript {
	return sh(
		`
set -e
umask 077
[ -d "$1" ] || { mkdir -p "$1"; chown "$(stat -L -c %u:%g "$(dirname "$1")")" "$1"; }
mkdir -p "$2"
shift 2
for path in "$@"; do
	while [ ! -e "$path" ]; do path=$(dirname "$path"); done
	if [ -d "$path" ]; then
		echo test >"$path/.quorum-test"
		rm "$path/.quorum-test"
	else
		[ -w "$path" ] || { echo "$path: Permission denied" >&2; exit 1; }
	fi
done`,
		dataDir,
		kept,
		...paths,
	);
}
