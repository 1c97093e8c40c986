import { withEtcdFlags } from '../../config/parse/static-pod-flags.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { endAll } from '../../host/pod-restart.ts';
import { notRunning, ownEtcd } from './data-scripts.ts';
import { sh, type HostScript } from './host-script.ts';
import { refreshKubelet } from './kubelet-scripts.ts';
import { keptManifests, manifestFolder } from './look.ts';
import type { StartFlags, Supervised } from './supervised.ts';

/** The files that the kubelet reads. */
export interface StaticPodFiles {
	readonly folder?: string | undefined;
	/** Other files in that folder that start the same etcd. */
	readonly copies?: readonly string[] | undefined;
}

/**
 * Controls etcd by moving its manifest out of the kubelet's folder and back. Manifests are written to a name with a leading
 * dot first, which the kubelet ignores. Comments, mode, and owner are preserved. `dataDir` is a path on the host.
 */
export function staticPod(
	text: string,
	path: string,
	dataDir: string,
	planId: string,
	{ folder: kubeletFolder = manifestFolder, copies = [] }: StaticPodFiles = {},
): Supervised {
	const folder = `${keptManifests}/${planId}`;
	const { isLive, live } = locateManifest(path, { folder: kubeletFolder, copies });
	const read = [...new Set([...(isLive ? [path] : []), live, ...copies])];
	const plain = withEtcdFlags(text, { 'force-new-cluster': undefined }) ?? text;
	const joining = (flags: StartFlags) => withEtcdFlags(text, { 'force-new-cluster': undefined, ...flags }) ?? '';
	return {
		folder,
		changes: [folder, kubeletFolder, ...(isLive ? [path] : []), ...copies],
		hasKubelet: true,
		unfence: shellCommand(['mv', `${folder}/etcd.yaml`, live]),
		fence: moveAside(path, folder, dataDir, read),
		isFenced: sh(
			`for f in "$@"; do [ "$f" = "$1" ] || [ ! -e "$f" ] || exit 1; done\n${notRunning(dataDir).argv[2] ?? ''}`,
			dataDir,
			...read,
		),
		force: force(folder, live, planId, withEtcdFlags(text, { 'force-new-cluster': true }) ?? '', plain),
		release: release(folder, live, plain, dataDir),
		start: put(folder, live, plain),
		isStarted: hasText(live, plain),
		join: flags => put(folder, live, joining(flags)),
		isJoined: flags => hasText(live, joining(flags)),
	};
}

/** Whether the kubelet reads `path`, and the manifest that a plan writes. */
function locateManifest(
	path: string,
	{ folder = manifestFolder, copies = [] }: StaticPodFiles,
): { isLive: boolean; live: string } {
	const isLive = path.slice(0, path.lastIndexOf('/')) === folder;
	const usual = `${folder}/etcd.yaml`;
	// kubeadm finds only this name, so a manifest that was left as etcd.yaml.bak gets it back.
	return { isLive, live: isLive && /\.ya?ml$/.test(path) && !copies.includes(usual) ? path : usual };
}

/** Whether the `force-new-cluster` of this manifest is gone after a start by a plan. */
export function removesForce(text: string, path: string, files: StaticPodFiles): boolean {
	const { isLive, live } = locateManifest(path, files);
	return (!isLive || live === path) && withEtcdFlags(text, { 'force-new-cluster': undefined }) !== undefined;
}

/** Whether the flags of `force` and `join` would take effect in this manifest. */
export function acceptsFlags(text: string): boolean {
	const flags = { 'force-new-cluster': true, 'initial-cluster': 'any', 'initial-cluster-state': 'existing' } as const;
	return withEtcdFlags(text, flags) !== undefined;
}

/**
 * Moves every file that would start etcd, and ends etcd without waiting for the kubelet. A manifest that was moved before is
 * copied, so that each plan has its own.
 */
function moveAside(path: string, folder: string, dataDir: string, read: readonly string[]): HostScript {
	return sh(
		`
set -e
manifest=$1 folder=$2 data=$3
shift 3
${ownEtcd}
${endAll}
pids() { own "$data" | cut -d ' ' -f 1; }
umask 077
mkdir -p "$folder/moved"
[ -f "$folder/etcd.yaml" ] || [ ! -f "$manifest" ] || { cp -p "$manifest" "$folder/part" && mv "$folder/part" "$folder/etcd.yaml"; }
for f in "$@"; do
	[ ! -e "$f" ] && [ ! -L "$f" ] || mv "$f" "$folder/moved/\${f##*/}.moved"
done
${refreshKubelet}
end_all 5 pids`,
		path,
		folder,
		dataDir,
		...read,
	);
}

/** One chain of commands, so that the current manifest is unchanged if the disk is full. */
const replaceManifest = `
draft=\${live%/*}/.quorum-etcd.yaml
put() {
	rm -f "$draft"
	cp -p "$folder/etcd.yaml" "$draft" 2>/dev/null || (umask 077 && : >"$draft") || return 1
	cat "$1" >"$draft" && sync && mv "$draft" "$live"
}`;

/** Writes a manifest into the kubelet's folder with the mode and owner of the original. */
function put(folder: string, live: string, text: string): HostScript {
	const script = sh(
		`
set -e
folder=$1 live=$2
${replaceManifest}
umask 077
mkdir -p "$folder"
cat >"$folder/next.yaml"
put "$folder/next.yaml"`,
		folder,
		live,
	);
	return { ...script, stdin: text };
}

/** Whether this is the current manifest. */
function hasText(live: string, text: string): HostScript {
	return { ...sh('cmp -s - "$1"', live), stdin: text };
}

/**
 * Puts the manifest with the flag on a tmpfs, so that it does not survive a reboot. First starts a background process that
 * replaces it by the manifest without the flag: two minutes after etcd started, when it is released, or after 15 minutes,
 * even if the connection is lost.
 */
function force(folder: string, live: string, planId: string, forced: string, plain: string): HostScript {
	const script = sh(
		`
set -e
folder=$1 live=$2 passing=$3
draft=\${live%/*}/.quorum-etcd.yaml
umask 077
mkdir -p "$folder" "$passing"
rm -f "$folder/release"
cat >"$folder/both.yaml"
sed '/^%%%%$/,$d' "$folder/both.yaml" >"$passing/etcd.yaml"
sed '1,/^%%%%$/d' "$folder/both.yaml" >"$folder/plain.yaml"
rm "$folder/both.yaml"
cat >"$folder/guard.sh" <<'GUARD'
folder=$1 live=$2
${replaceManifest}
trap '[ ! -L "$live" ] || put "$folder/plain.yaml"' EXIT
trap 'exit 0' HUP INT TERM
n=0 all=0
while [ $n -lt 240 ] && [ $all -lt 1800 ] && [ ! -e "$folder/release" ]; do
	sleep 0.5
	all=$((all + 1))
	! grep -qs -e '--[f]orce-new-cluster' /proc/[0-9]*/cmdline || n=$((n + 1))
done
GUARD
setsid nohup sh "$folder/guard.sh" "$folder" "$live" >/dev/null 2>&1 </dev/null &
rm -f "$draft"
ln -s "$passing/etcd.yaml" "$draft"
mv "$draft" "$live"`,
		folder,
		live,
		`/run/quorum-${planId}`,
	);
	return { ...script, stdin: `${forced}%%%%\n${plain}` };
}

/** Releases the background process, or does its work if it no longer runs. */
function release(folder: string, live: string, plain: string, dataDir: string): HostScript {
	const script = sh(
		`
set -e
folder=$1 live=$2 data=$3
${replaceManifest}
${ownEtcd}
${endAll}
pids() { own "$data" | sed -n 's/ forced$//p'; }
umask 077
mkdir -p "$folder"
cat >"$folder/plain.yaml"
touch "$folder/release"
n=0
while [ $n -lt 50 ] && ! cmp -s "$folder/plain.yaml" "$live"; do sleep 0.1; n=$((n + 1)); done
cmp -s "$folder/plain.yaml" "$live" || put "$folder/plain.yaml"
end_all 5 pids
${refreshKubelet}
end_all 5 pids`,
		folder,
		live,
		dataDir,
	);
	return { ...script, stdin: plain };
}
