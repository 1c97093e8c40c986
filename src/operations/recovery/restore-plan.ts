import { formatBytes } from '../../base/bytes.ts';
import { minorOf, parseVersion } from '../../base/version.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import type { Member } from '../../model/facts.ts';
import { describeMissingWal } from '../../storage/analysis/sqlite.ts';
import type { Premise, Step } from '../plan.ts';
import type { ActHost } from './act-host.ts';
import { hasSum, isPlaced, place, remove, takeIn } from './data-scripts.ts';
import { clearStep, onceRunning, startStep } from './force-plan.ts';
import { sh, type HostScript } from './host-script.ts';
import { commandMs, condition, copyMs, etcdCondition, onHost, startMs } from './step-parts.ts';

/** A verified snapshot or member database. */
export interface RestorableFile {
	readonly path: string;
	readonly bytes: number;
	readonly sha256: string;
	readonly revision: number;
	readonly keys: number;
	/** If it is packed, a shell command that prints it. Size and checksum are those of the unpacked file. */
	readonly unpack?: string;
	/** Whether it ends with the hash that etcd appends to a snapshot; a member's database does not. */
	readonly hasTrailer: boolean;
	/** Whether it was saved from another cluster. */
	readonly isForeign?: boolean;
	readonly members?: readonly Member[];
	/** Whether it contains the data of a Kubernetes cluster. */
	readonly isKubernetes?: boolean;
	/** The members for which it has a CORRUPT alarm. */
	readonly corruptIds?: readonly string[];
	/** Whether etcd requires a user with its data. */
	readonly hasAuthentication?: boolean;
	/** Of K3s and RKE2: they show which server token it needs. */
	readonly tokenHashes?: readonly string[];
	/** Set for a `state.db`. */
	readonly sqlite?: { readonly wal?: Pick<RestorableFile, 'path' | 'sha256' | 'unpack'>; readonly lacksWal: boolean };
}

/**
 * Increases the revision far above those that clients know and marks the old ones as compacted, so that caches of API
 * servers are invalidated. Not all patch releases support the two options, so the tool is checked.
 */
function bumpOf(file: RestorableFile, presentRevision: number): number {
	// An earlier restore has raised the present revision by as much.
	return 1_000_000_000 + Math.max(0, presentRevision - file.revision);
}

/**
 * How likely a host can restore: 2 with a program of the minor version of its etcd, 1 with `ctr` and the image of its static
 * pod, which may contain one, otherwise 0.
 */
export function restoreRankOf(host: ActHost): number {
	const { tools, version } = host.look;
	const own = minorIn(version);
	const isOwn = (tool: string) => own !== undefined && minorIn(tools[tool]) === own;
	if (isOwn('etcdutl') || (isOwn('etcdctl') && ['3.4', '3.5'].includes(own ?? ''))) {
		return 2;
	}
	return tools['ctr'] !== undefined && imageOf(host) !== undefined ? 1 : 0;
}

function imageOf({ look }: ActHost): string | undefined {
	return /^[ \t]*(?:-[ \t]+)?"?image"?:[ \t]*["']?([^\s"']*etcd[:@][^\s"']+)/m.exec(look.manifest?.text ?? '')?.[1];
}

/**
 * Defines `tool` as the first program that runs and has the minor version of etcd: on the host, then in the image. Many images
 * lack etcdutl, and etcdctl restores only before 3.6. Arguments: folder, minor version, image.
 */
const findTool = `
folder=$1 minor=$2 image=$3
shift 3
tool() {
	if [ "$place" = host ]; then ETCDCTL_API=3 "$program" "$@"; return; fi
	ctr --namespace k8s.io run --rm --env ETCDCTL_API=3 --mount "type=bind,src=$folder,dst=$folder,options=rbind:rw" \\
		"$image" "quorum-restore-$$-$program-$#" "$program" "$@"
}
fits() {
	found=$(tool version 2>/dev/null </dev/null | sed -n 's/^etcd.tl version: \\([0-9]*\\.[0-9]*\\).*/\\1/p')
	case $program-$found in etcdutl-?* | etcdctl-3.[45]) ;; *) return 1 ;; esac
	[ "$place" = image ] || [ "$found" = "$minor" ]
}
find_tool() {
	for place in host \${image:+image}; do
		for program in etcdutl etcdctl; do
			! fits || return 0
		done
	done
	return 1
}
find_tool || exit 1`;

function withTool(host: ActHost, script: string, ...args: readonly string[]): HostScript {
	return sh(`${findTool}\n${script}`, host.kept, minorIn(host.look.version) ?? '', imageOf(host) ?? '', ...args);
}

function minorIn(version: string | undefined): string | undefined {
	const parsed = parseVersion(version ?? '');
	return parsed && minorOf(parsed);
}

/** Restores the snapshot next to the data, which etcd may still use. This proves the file, the tool and the space. */
export function prepareSteps(host: ActHost, file: RestorableFile, planId: string, presentRevision: number): Step[] {
	const bump = bumpOf(file, presentRevision);
	const snapshot = `${host.kept}/snapshot.db`;
	const restored = `${host.kept}/restored`;
	return [
		{
			id: `bring-${host.name}`,
			title: t('Copy the snapshot to {0}', host.name),
			...onHost(host, takeIn(file.path, file.sha256, snapshot), file.unpack),
			doneWhen: condition(
				host,
				hasSum(snapshot, file.sha256),
				t('The snapshot is on {0} with the correct SHA-256.', host.name),
				t('The snapshot is not on {0} yet.', host.name),
			),
			undo: t('Delete {0} on {1}.', snapshot, host.name),
			canRepeat: true,
			timeoutMs: copyMs,
		},
		...(restoreRankOf(host) === 0 ? [restoreByHandStep(host, file, planId, bump)] : []),
		{
			id: `restore-${host.name}`,
			title: t('Restore the snapshot to a new folder on {0}', host.name),
			...onHost(host, restore(host, file, planId, bump)),
			precheck: condition(
				host,
				withTool(host, ''),
				t('{0} has a program that restores snapshots.', host.name),
				t(
					'No program on {0} or in its etcd image can restore the snapshot. Nothing was stopped. Install etcdutl of etcd {1} on {0}, in the PATH of root.',
					host.name,
					host.look.version ?? '',
				),
			),
			doneWhen: condition(
				host,
				sh('[ -e "$1/member/snap/db" ]', restored),
				t('The snapshot is restored next to the data of {0}.', host.name),
				t('The snapshot is not restored on {0} yet.', host.name),
			),
			undo: t('Delete {0} on {1}.', restored, host.name),
			canRepeat: true,
			timeoutMs: copyMs,
		},
	];
}

/** Replaces the data of a stopped member with the result of `prepareSteps`, and starts it alone. */
export function restoreSteps(host: ActHost, reliesOn: readonly Premise[], others: readonly ActHost[]): Step[] {
	const restored = `${host.kept}/restored`;
	return [
		clearStep(host, reliesOn, others),
		{
			id: `place-${host.name}`,
			needsOwnResult: true,
			title: t('Replace the data of {0} with the restored data', host.name),
			...onHost(host, place(host, restored)),
			doneWhen: condition(
				host,
				isPlaced(host.dataDir, restored),
				t('The restored data is in place on {0}.', host.name),
				t('The restored data is not in place on {0} yet.', host.name),
			),
			canRepeat: true,
			timeoutMs: commandMs,
		},
		{
			...startStep(host),
			...onceRunning(host, etcdCondition([host.clientUrl], { name: 'healthy', despite: ['NOSPACE', 'CORRUPT'] })),
			timeoutMs: startMs,
		},
		{
			id: `tidy-${host.name}`,
			title: t('Delete the copied snapshot on {0}', host.name),
			...onHost(host, remove(`${host.kept}/snapshot.db`, restored)),
			canRepeat: true,
			timeoutMs: commandMs,
		},
	];
}

function restoreOptions(host: ActHost, file: RestorableFile, planId: string): string[] {
	return [
		...[`--name=${host.memberName}`, `--initial-cluster=${host.memberName}=${host.peerUrl}`],
		...[`--initial-cluster-token=${restoredToken(planId)}`, `--initial-advertise-peer-urls=${host.peerUrl}`],
		...(file.hasTrailer ? [] : ['--skip-hash-check']),
	];
}

/** Restarts an interrupted restore. */
function restore(host: ActHost, file: RestorableFile, planId: string, bump: number): HostScript {
	return withTool(
		host,
		`set -e
umask 077
bump=$1
shift
rm -rf "$folder/restored.part"
if tool snapshot restore --help 2>&1 | grep -q -e --bump-revision; then
	set -- "$@" "--bump-revision=$bump" --mark-compacted
	echo "Revisions continue $bump above those of the snapshot."
else
	echo 'This etcd cannot raise revisions: restart all clients that watch it.'
fi
tool snapshot restore "$folder/snapshot.db" "--data-dir=$folder/restored.part" "$@" >&2
sync
mv "$folder/restored.part" "$folder/restored"`,
		String(bump),
		...restoreOptions(host, file, planId),
	);
}

/** Gives the restored cluster a new ID, so that it rejects members of the old one. */
export function restoredToken(planId: string): string {
	return `quorum-${planId}`;
}

/** A manual step if no host has a program of the right version. */
function restoreByHandStep(host: ActHost, file: RestorableFile, planId: string, bump: number): Step {
	const files = [`${host.kept}/snapshot.db`, `--data-dir=${host.kept}/restored`];
	return {
		id: `restore-by-hand-${host.name}`,
		title: t('Restore the snapshot on {0}', host.name),
		action: {
			kind: 'manual',
			host: host.name,
			instructions: [
				t(
					'No host has an etcdutl (or etcdctl, before etcd 3.6) that matches its etcd minor version, or ctr with the etcd image. Install one of them, or restore by hand:',
				),
				t('Add --bump-revision={0} and --mark-compacted if the tool supports them.', String(bump)),
			],
		},
		command: shellCommand(['etcdutl', 'snapshot', 'restore', ...files, ...restoreOptions(host, file, planId)]),
		canRepeat: true,
		timeoutMs: commandMs,
	};
}

/** Notes about the file for approval. */
export function restorableNotes({
	path,
	bytes,
	revision,
	keys,
	hasTrailer,
	sha256,
	isForeign,
	sqlite,
	corruptIds = [],
}: RestorableFile): string[] {
	return [
		...(isForeign
			? [t('{0} does not match this cluster: it is from another cluster, or from before an earlier restore.', path)]
			: []),
		t(
			'{0} was read completely: {1}, {2} {2|entry|entries}, latest revision {3}, SHA-256 {4}.',
			path,
			formatBytes(bytes),
			keys,
			revision,
			sha256,
		),
		...(corruptIds.length > 0
			? [t('{0} was saved during a CORRUPT alarm, so its data can be wrong. The plan disarms the alarm.', path)]
			: []),
		...(sqlite?.lacksWal ? [describeMissingWal(path)] : []),
		...(hasTrailer || sqlite
			? []
			: [
					t(
						'This file is the database of a member, not a snapshot. It has no checksum and does not contain entries that are only in the WAL.',
					),
				]),
	];
}
