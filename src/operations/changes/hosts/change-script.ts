// The scripts that change a host and put it back. They hold a lock on the folder of the plan, whose file `state.NAME` says how far
// they came. From the first change on they only rename and delete, or give up and put back, so a full disk cannot stop the way back.
import { shellCommand } from '../../../base/shell/shell-command.ts';
import { failingGraceSeconds } from '../../../host/pod-restart.ts';
import { keptManifests } from '../../../host/static-pods.ts';
import type { HostComponent } from '../../../model/host.ts';
import { sh, type HostScript } from '../../recovery/host-script.ts';
import { backupFolder, type NodeWork } from './node-action.ts';
import { restartFunctions } from './restart-script.ts';

/** `begun`: a script has ended between the first change and the restart, or while it put the old state back. */
export type WorkState = 'none' | 'begun' | 'applied' | 'kept' | 'undone';

/** Exit codes. With `changed`, the output is the path. */
export const refusals = { otherHost: 70, changed: 71, notSaved: 72, failed: 73, notApplied: 74, quota: 75 } as const;

/** Defines `digest PATH`. For a file, it is that of `digestOf`. */
const digestFunction = `
digest() {
	if [ -L "$1" ]; then { echo "$salt link"; readlink "$1"; } | sha256sum | cut -c 1-64
	elif [ -f "$1" ]; then { printf %s "$salt"; cat "$1"; } | sha256sum | cut -c 1-64
	elif [ -e "$1" ]; then echo other
	else echo missing; fi
}`;

/** Prints a line for each path. */
export function digestScript(salt: string, paths: readonly string[]): HostScript {
	return sh(`salt=$1; shift${digestFunction}\nfor path; do digest "$path"; done`, salt, ...paths);
}

/**
 * `each_file F` calls F with the number, the path, the old hash and, for an edit, the new hash of each file. The new text and a
 * spare copy wait beside the file. The kubelet ignores their names for the leading dot, and systemd and K3s for the suffix.
 * Without `-d`, the `sync` of uutils waits for all file systems, also for one that hangs.
 */
const fileFunctions = `${digestFunction}
beside() { printf '%s\\n' "\${1%/*}/.\${1##*/}.quorum-$plan.$2"; }
is_old() { [ "$(digest "$2")" = "$3" ] || { printf '%s\\n' "$2"; return 1; }; }
is_ours() {
	ours=\${4:-$(cat "$dir/ours.$1" 2>/dev/null)}
	[ -z "$ours" ] || [ "$(digest "$2")" = "$ours" ] || is_old "$@"
}
flush() { [ -L "$1" ] || sync -d "$1"; }
save() {
	[ "$3" != missing ] || return 0
	mkdir -p "$dir/files\${2%/*}" && rm -f "$dir/files$2" && cp -a "$2" "$dir/files$2" && flush "$dir/files$2" && cp -a "$2" "$(beside "$2" old)"
}
draft() {
	[ -n "$4" ] || return 0
	new=$(beside "$2" new)
	if [ "$3" = missing ]; then (umask 022 && mkdir -p "\${2%/*}"); else cp -a "$2" "$new"; fi || return
	IFS= read -r encoded && printf %s "$encoded" | base64 -d >"$new" && flush "$new" && [ "$(digest "$new")" = "$4" ] || return
	[ "$3" != missing ] || return 0
	! selinuxenabled 2>/dev/null || chcon --reference="$2" "$new" || return
	[ "$(stat -c %u:%g:%a "$new")" = "$(stat -c %u:%g:%a "$2")" ]
}
replace() { [ -z "$4" ] || mv -f "$(beside "$2" new)" "$2"; }
note() { [ -n "$4" ] || digest "$2" >"$dir/ours.$1"; }
fetch() {
	spare=$(beside "$2" old)
	[ "$3" != missing ] && [ "$(digest "$2")" != "$3" ] && [ "$(digest "$spare")" != "$3" ] || return 0
	rm -f "$spare" && cp -a "$dir/files$2" "$spare" && flush "$spare" && [ "$(digest "$spare")" = "$3" ] && return
	rm -f "$spare"
	return 1
}
restore() {
	[ "$(digest "$2")" != "$3" ] || return 0
	if [ "$3" = missing ]; then rm -f "$2"; else touch -h "$(beside "$2" old)"; mv -f "$(beside "$2" old)" "$2"; fi
}
forget() { rm -f "$(beside "$2" old)" "$(beside "$2" new)"; }`;

/** A name with a line break could pass for another entry of the list. */
const accessFunctions = `
access_of() { find -H "$1" $2 -name '*
*' -prune -o ! -type l -exec stat -L -c '%u:%g %a %n' {} +; }
restore_access() {
	[ -s "$dir/access.old" ] || return 0
	while read -r owner mode path; do
		now=$(stat -L -c '%u:%g %a %n' "$path" 2>/dev/null) && [ "$now" != "$owner $mode $path" ] || continue
		[ ! -s "$dir/access.new" ] || grep -qxF "$now" "$dir/access.new" || continue
		chown "$owner" "$path" && chmod "$mode" "$path" || return
	done <"$dir/access.old"
}`;

const stateFunctions = `
state() { for each in "$dir"/state.*; do [ -e "$each" ] && echo "\${each##*.}" || echo none; done; }
become() { [ -e "$dir/state.$1" ] || mv "$dir"/state.* "$dir/state.$1"; }
lock() { exec 9<"$dir" && flock 9; }
tidy() { rm -f "$dir"/timer.*; each_file forget; }
restore_all() { each_file fetch && become begun && each_file restore && restore_access && undo_commands; }
put_back() {
	each_file is_ours || { tidy; return ${refusals.changed}; }
	fits_quota || { become kept; tidy; return ${refusals.quota}; }
	restore_all && touch "$dir/started" && restart_old && become undone && tidy
}`;

/** A script goes on when its connection ends. */
function prelude(work: NodeWork): string {
	const { planId, salt, hostname, files, access, commands, undo, quota } = work;
	const chain = (lines: readonly string[]): string => [...lines, ':'].join(' && ');
	const run = (all: NodeWork['commands']): string => `(umask 022 && ${chain(all.map(shellCommand))}) </dev/null >&2`;
	const fileCalls = files.map(
		({ path, before, after = '' }, index) => `"$1" ${shellCommand([String(index), path, before, after])}`,
	);
	const accessCalls = access.map(({ path, isRecursive }) =>
		shellCommand(['access_of', path, isRecursive ? '' : '-maxdepth 0']),
	);
	const fitsQuota =
		quota && `[ "$(${shellCommand(['stat', '-L', '-c', '%s', quota.database])} || echo 0)" -le ${quota.bytes} ]`;
	return `trap '' HUP INT PIPE
umask 077
[ "$(uname -n)" = ${shellCommand([hostname])} ] || exit ${refusals.otherHost}
plan=${shellCommand([planId])} dir=${shellCommand([backupFolder(work)])} salt=${shellCommand([salt])}
${fileFunctions}${accessFunctions}${stateFunctions}
${restartFunctions(work)}
each_file() { ${chain(fileCalls)}; }
list_access() { ${chain(accessCalls)}; }
run_commands() { ${run(commands)}; }
undo_commands() { ${run(undo)}; }
fits_quota() { ${fitsQuota ?? ':'}; }`;
}

/** Deleting its file disarms the timer. It checks that again under the lock, so it cannot cross with `keepScript`. */
function timerScript(work: NodeWork, seconds: number): string {
	return `${prelude(work)}
is_disarmed() { [ ! -e "$0" ]; }
await ${Math.ceil(seconds)} is_disarmed
lock && ! is_disarmed || exit 0
if [ "$(state)" = applied ] && is_member_healthy; then become kept && tidy; else put_back; fi`;
}

/** A unit of its own survives the end of a login, which can end all of its processes. */
const armFunction = `
arm() {
	[ -n "$1" ] || return 0
	timer=$dir/timer.$$
	printf '%s\\n' "$1" >"$timer" || return
	systemd-run --quiet --unit="quorum-put-back-$$" --setenv=PATH="$PATH" /bin/sh "$timer" 2>/dev/null && return
	command -v setsid >/dev/null || { echo 'setsid: not found' >&2; return 1; }
	setsid sh "$timer" >/dev/null 2>&1 </dev/null 9<&- &
}`;

/** Its input has a line for each edited file: the new text in base64. */
export function changeScript(work: NodeWork): HostScript {
	const sameBoot = `[ "$(cat /proc/sys/kernel/random/boot_id)" = ${shellCommand([work.bootId ?? ''])} ]`;
	const script = `${prelude(work)}${armFunction}
${work.bootId === undefined ? '' : `${sameBoot} || exit ${refusals.otherHost}`}
mkdir -p "$dir" && lock || exit ${refusals.notSaved}
case $(state) in
	applied | kept) exit 0 ;;
	begun) exit ${refusals.notApplied} ;;
esac
give_up() { tidy; rm -f "$dir"/state.*; exit "$1"; }
rm -f "$dir"/state.* "$dir"/ours.* "$dir"/access.*
tidy
each_file is_old || exit ${refusals.changed}
each_file save && each_file draft && list_access >"$dir/access.old" && touch "$dir/started" "$dir/state.begun" && arm "$1" ||
	give_up ${refusals.notSaved}
each_file is_old || give_up ${refusals.changed}
if ! { each_file replace && run_commands && each_file note && list_access >"$dir/access.new"; }; then
	rm -f "$dir/access.new"
	restore_all && give_up ${refusals.failed}
	exit 1
fi
touch "$dir/started" && restart_new && become ${work.isOneWay ? 'kept && tidy' : 'applied'}`;
	return sh(script, work.timerSeconds === undefined ? '' : timerScript(work, work.timerSeconds));
}

/** Waits for a script that is at work. Prints the state, the second of the last restart by the host's clock, and each stopped unit. */
export function stateScript(work: NodeWork): HostScript {
	const units = work.services.flatMap(({ unit }) => unit ?? []);
	return sh(
		`${prelude(work)}
[ ! -d "$dir" ] || lock || exit
state
stat -c %Y "$dir/started" 2>/dev/null || echo 0
for unit; do ! is_stopped "$unit" || printf '%s\\n' "$unit"; done`,
		...units,
	);
}

export function keepScript(work: NodeWork): HostScript {
	return sh(`${prelude(work)}
[ ! -d "$dir" ] || lock || exit
case $(state) in
	applied | kept) become kept && tidy ;;
	*) exit ${refusals.notApplied} ;;
esac`);
}

export function putBackScript(work: NodeWork): HostScript {
	return sh(`${prelude(work)}
[ ! -d "$dir" ] || lock || exit
case $(state) in
	none | undone) ;;
	*) put_back ;;
esac`);
}

/** Stops a member that serves other data than the rest. Its manifest goes where a recovery finds it. */
export function haltScript(work: NodeWork, { unit, manifests, process }: HostComponent): HostScript {
	const folder = haltedFolder(work);
	const stop = unit
		? [['run_unit', 'stop', unit.name]]
		: [
				['mkdir', '-p', folder],
				['mv', '--', ...manifests, folder],
			];
	// A unit that ends badly counts as failed, and the way back would start it.
	const reset = unit ? `${shellCommand(['systemctl', 'reset-failed', unit.name])} 2>/dev/null` : '';
	return sh(`${prelude(work)}
lock && ${stop.map(shellCommand).join(' && ')} || exit
${reset}
end_all ${failingGraceSeconds} alive ${process?.pid ?? ''}`);
}

export function haltedFolder({ planId }: NodeWork): string {
	return `${keptManifests}/${planId}`;
}
