import { shellCommand } from '../../base/shell/shell-command.ts';
import { dropInPrefix } from '../../host/systemd-unit.ts';
import { isRunning, notRunning } from './data-scripts.ts';
import { sh, type HostScript } from './host-script.ts';
import type { StartFlags, Supervised } from './supervised.ts';
import { variableOfFlag } from '../../model/flags.ts';

/** A unit, and the folders of its drop-ins. A reboot removes the runtime folder. */
interface Unit {
	/** Quoted for a shell. */
	readonly name: string;
	readonly persistentFolder: string;
	readonly runtimeFolder: string;
}

const fenceFile = `${dropInPrefix}fence.conf`;
const forceFile = `${dropInPrefix}force.conf`;
const joinFile = `${dropInPrefix}join.conf`;

/**
 * Controls the systemd service of etcd with drop-ins; the unit itself is not changed, and could not be masked if it is in
 * /etc. Flags are appended, because the last of duplicate flags takes effect. With `configFile`, etcd ignores flags,
 * so it gets a changed copy of that file.
 */
export function systemdUnit(
	execStart: string,
	dataDir: string,
	planId: string,
	unitName = 'etcd.service',
	configFile?: string,
): Supervised {
	const persistentFolder = `/etc/systemd/system/${unitName}.d`;
	const runtimeFolder = `/run/systemd/system/${unitName}.d`;
	const unit = { name: shellCommand([unitName]), persistentFolder, runtimeFolder };
	const folder = `/etc/quorum-recovery/${planId}`;
	const started = [`[ ! -e "$2/${fenceFile}" ] && [ ! -e "$3/${forceFile}" ] || exit 1`, isRunning(dataDir).argv[2]];
	const forced = { 'force-new-cluster': 'true' };
	const forcedConfig = `/run/quorum-${planId}/etcd.yml`;
	const joinConfig = `/etc/quorum-${planId}.yml`;
	const dropInWith = (flags: StartFlags, copy: string) =>
		dropIn(execStart, configFile === undefined ? flags : { ...flags, 'config-file': copy });
	const withCopy = (flags: StartFlags, copy: string, script: HostScript) =>
		configFile === undefined ? script : afterConfigCopy(configFile, copy, flags, script);
	const joining = (flags: StartFlags) => dropInWith(flags, joinConfig);
	return {
		folder,
		changes: [folder, persistentFolder, runtimeFolder, ...(configFile === undefined ? [] : [joinConfig])],
		hasKubelet: false,
		unfence: [
			['rm', `${persistentFolder}/${fenceFile}`],
			['systemctl', 'daemon-reload'],
			['systemctl', 'start', unitName],
		]
			.map(shellCommand)
			.join(' && '),
		fence: fence(unit, planId),
		isFenced: sh(`[ -e "$2/${fenceFile}" ] || exit 1\n${notRunning(dataDir).argv[2] ?? ''}`, dataDir, persistentFolder),
		force: withCopy(forced, forcedConfig, force(unit, folder, dropInWith(forced, forcedConfig))),
		release: release(unit, folder),
		start: start(unit),
		isStarted: sh(started.join('\n'), dataDir, persistentFolder, runtimeFolder),
		join: flags => withCopy(flags, joinConfig, join(unit, joining(flags))),
		isJoined: flags => ({
			...sh(`[ ! -e "$1/${fenceFile}" ] && cmp -s - "$1/${joinFile}"`, persistentFolder),
			stdin: joining(flags),
		}),
		settle: sh(`set -e\nrm -f "$1/${joinFile}"\nsystemctl daemon-reload\nrm -f "$2"`, persistentFolder, joinConfig),
	};
}

/** An empty `ExecStart=` clears the previous one. etcd does not start if a variable conflicts with a flag. */
function dropIn(execStart: string, flags: StartFlags): string {
	const words = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
	const variables = Object.keys(flags).map(variableOfFlag);
	return `[Service]
UnsetEnvironment=${variables.join(' ')}
ExecStart=
ExecStart=${[execStart, ...words].join(' ')}
`;
}

/** Runs a script after it has copied a configuration file with other values. The copy has the owner and mode of the original. */
function afterConfigCopy(
	configFile: string,
	copy: string,
	values: StartFlags,
	{ argv, ...input }: HostScript,
): HostScript {
	const script = sh(
		`
set -e
umask 022
mkdir -p "\${2%/*}"
cp -p "$1" "$2.part"
awk -v names="$3" '/^[^ \\t#]/ { isReplaced = $0 ~ "^.?(" names ").? *:" } !isReplaced' "$1" >"$2.part"
printf '%s\\n' "$4" >>"$2.part"
mv "$2.part" "$2"
shift 4
exec "$@"`,
		configFile,
		copy,
		Object.keys(values).join('|'),
		Object.entries(values)
			.map(([name, value]) => `${name}: ${value}`)
			.join('\n'),
		...argv,
	);
	return { ...input, ...script };
}

function fence({ name, persistentFolder, runtimeFolder }: Unit, planId: string): HostScript {
	const script = sh(
		`
set -e
mkdir -p "$1"
cat >"$1/.quorum" && mv "$1/.quorum" "$1/${fenceFile}"
rm -f "$1/${joinFile}" "$2/${forceFile}"
systemctl daemon-reload
systemctl stop ${name}`,
		persistentFolder,
		runtimeFolder,
	);
	const unit = `# etcd must not start while the cluster is recovered (plan ${planId}).\n[Unit]\nAssertPathExists=!/\n`;
	return { ...script, stdin: unit };
}

/** As for static pods, a background process removes the flag, even if the connection is lost. */
function force({ name, persistentFolder, runtimeFolder }: Unit, folder: string, text: string): HostScript {
	const script = sh(
		`
set -e
folder=$1 lasting=$2 passing=$3
umask 077
mkdir -p "$folder" "$passing"
rm -f "$folder/release"
cat >"$folder/forced.conf"
cat >"$folder/guard.sh" <<'GUARD'
folder=$1 passing=$2
away() {
	[ -e "$passing/${forceFile}" ] || return 0
	rm -f "$passing/${forceFile}"
	systemctl daemon-reload
	systemctl --no-block restart ${name}
}
trap away EXIT
trap 'exit 0' HUP INT TERM
n=0
while [ $n -lt 240 ] && [ ! -e "$folder/release" ]; do sleep 0.5; n=$((n + 1)); done
GUARD
setsid nohup sh "$folder/guard.sh" "$folder" "$passing" >/dev/null 2>&1 </dev/null &
mv "$folder/forced.conf" "$passing/${forceFile}"
rm -f "$lasting/${fenceFile}"
systemctl daemon-reload
systemctl reset-failed ${name} 2>/dev/null || :
systemctl --no-block start ${name}`,
		folder,
		persistentFolder,
		runtimeFolder,
	);
	return { ...script, stdin: text };
}

/** Releases the background process, or does its work if it no longer runs; always starts etcd. */
function release({ name, persistentFolder, runtimeFolder }: Unit, folder: string): HostScript {
	return sh(
		`
set -e
folder=$1 lasting=$2 passing=$3
umask 077
mkdir -p "$folder"
touch "$folder/release"
n=0
while [ $n -lt 50 ] && [ -e "$passing/${forceFile}" ]; do sleep 0.1; n=$((n + 1)); done
rm -f "$lasting/${fenceFile}"
if [ -e "$passing/${forceFile}" ]; then
	rm -f "$passing/${forceFile}"
	systemctl daemon-reload
	systemctl --no-block restart ${name}
else
	systemctl daemon-reload
	systemctl --no-block start ${name}
fi`,
		folder,
		persistentFolder,
		runtimeFolder,
	);
}

/** A unit that has reached its start limit needs `reset-failed`. Does not wait, because a member is not ready before there is a quorum. */
function start({ name, persistentFolder }: Unit): HostScript {
	return sh(
		`
set -e
rm -f "$1/${fenceFile}"
systemctl daemon-reload
systemctl reset-failed ${name} 2>/dev/null || :
systemctl --no-block start ${name}`,
		persistentFolder,
	);
}

function join({ name, persistentFolder }: Unit, text: string): HostScript {
	const script = sh(
		`
set -e
mkdir -p "$1"
cat >"$1/.quorum" && mv "$1/.quorum" "$1/${joinFile}"
rm -f "$1/${fenceFile}"
systemctl daemon-reload
systemctl reset-failed ${name} 2>/dev/null || :
systemctl --no-block start ${name}`,
		persistentFolder,
	);
	return { ...script, stdin: text };
}
